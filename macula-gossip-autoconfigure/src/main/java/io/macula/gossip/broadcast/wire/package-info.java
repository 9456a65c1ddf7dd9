/**
 * The wire format of batches and their confirmations.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.wire;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
