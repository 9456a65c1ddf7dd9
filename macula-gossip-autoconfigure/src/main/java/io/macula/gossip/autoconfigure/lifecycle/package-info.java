/**
 * Connects the node to the start, the events and the shutdown of its application context.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.lifecycle;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
