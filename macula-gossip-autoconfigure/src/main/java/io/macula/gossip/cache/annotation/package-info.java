/**
 * Observes the reads and changes of Spring's cache annotations. Start at {@code
 * NotifyingCacheInterceptor}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.annotation;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
