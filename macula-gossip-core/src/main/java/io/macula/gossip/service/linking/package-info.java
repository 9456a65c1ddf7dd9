/**
 * Decides which nodes to dial, challenges them, and exchanges metadata over new links.
 */
@Internal
@NullMarked
package io.macula.gossip.service.linking;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
