/**
 * The service that the discovery tests call.
 */
@NullMarked
package io.macula.gossip.discovery;

import org.jspecify.annotations.NullMarked;
