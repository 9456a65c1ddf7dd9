/**
 * A simulated cluster without sockets, threads or sleeps.
 */
@NullMarked
package io.macula.gossip.simulation;

import org.jspecify.annotations.NullMarked;
