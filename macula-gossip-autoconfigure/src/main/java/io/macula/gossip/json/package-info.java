/**
 * Message conversion with Jackson 2 and 3.
 */
@Internal
@NullMarked
package io.macula.gossip.json;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
