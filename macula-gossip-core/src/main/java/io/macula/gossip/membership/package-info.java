/**
 * Tracks which nodes are discovered, connected, suspected or gone, in a state machine
 * without I/O, threads or a clock. It takes one input at a time, with the current time,
 * and emits effects.
 */
@Internal
@NullMarked
package io.macula.gossip.membership;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
