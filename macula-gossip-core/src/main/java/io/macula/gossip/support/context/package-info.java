/**
 * Utilities for Spring's application context and the application's classes, shared by the
 * core and the integrations. {@code OptionalClass}, the most used, detects optional
 * libraries. {@code MethodAnnotations} speeds up the search for annotated methods, and
 * {@code ContextDestruction} runs a clean-up when a context ends. They are independent of
 * each other.
 */
@Internal
@NullMarked
package io.macula.gossip.support.context;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
