/**
 * Established links, and the table that keeps one for each node.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.link;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
