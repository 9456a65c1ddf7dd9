/**
 * Registration of {@code @GossipHandler} methods.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.handler;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
