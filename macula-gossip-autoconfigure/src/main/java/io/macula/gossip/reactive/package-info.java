/**
 * Support for reactive and Kotlin {@code suspend} methods. It is inert without Reactor.
 */
@Internal
@NullMarked
package io.macula.gossip.reactive;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
