/**
 * The receiving half of a channel.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.receive;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
