/**
 * Tolerates or reports common mistakes while the configuration properties are bound.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.binding;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
