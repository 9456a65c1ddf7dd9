/**
 * The converter for Jackson 2.
 */
@Internal
@NullMarked
package io.macula.gossip.json.jackson2;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
