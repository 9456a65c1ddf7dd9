/**
 * The message converter for Jackson 2. It applies the rules of the parent package, so
 * that a value arrives equal: as JSON on a JVM node, or as a <em>tree</em> of maps, lists
 * and scalar values on a BEAM node. Each class has a twin of the same name in
 * {@code jackson3}, and a change usually belongs in both. Start at
 * {@code JacksonMessageConverter}.
 */
@Internal
@NullMarked
package io.macula.gossip.json.jackson2;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
