/**
 * What the core knows of JSON converters.
 */
@Internal
@NullMarked
package io.macula.gossip.support.conversion;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
