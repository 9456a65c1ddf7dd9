/**
 * Application events that reach listeners on other nodes.
 */
@NullMarked
package io.macula.gossip.event;

import org.jspecify.annotations.NullMarked;
