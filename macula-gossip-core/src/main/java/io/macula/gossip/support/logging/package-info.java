/**
 * Logging of warnings and of other nodes' text.
 */
@Internal
@NullMarked
package io.macula.gossip.support.logging;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
