/**
 * The message converter for Jackson 3. It applies the rules of the parent package, so
 * that a value arrives equal: as JSON on a JVM node, or as a <em>tree</em> of maps, lists
 * and scalar values on a BEAM node. Each class except {@code JsonReader} has a twin of
 * the same name in {@code jackson2}, and a change usually belongs in both. Start at
 * {@code JacksonMessageConverter}.
 */
@Internal
@NullMarked
package io.macula.gossip.json.jackson3;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
