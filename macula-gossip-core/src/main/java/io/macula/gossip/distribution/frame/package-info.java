/**
 * Reads, writes and queues the frames of a link within memory limits.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.frame;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
