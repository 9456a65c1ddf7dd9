/**
 * A distribution node that dials and accepts connections and turns them into links.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.node;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
