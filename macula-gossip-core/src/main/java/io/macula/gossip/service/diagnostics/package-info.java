/**
 * Counters, rate-limited logs and the explanations that operators see.
 */
@Internal
@NullMarked
package io.macula.gossip.service.diagnostics;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
