/**
 * The sending half of a channel.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.send;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
