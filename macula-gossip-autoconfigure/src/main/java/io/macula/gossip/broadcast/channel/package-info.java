/**
 * What both ends of a channel share.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.channel;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
