/**
 * The converter for Jackson 3.
 */
@Internal
@NullMarked
package io.macula.gossip.json.jackson3;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
