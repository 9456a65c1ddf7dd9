/**
 * Converts the application's objects for messages and events, with Jackson 2 or 3. A
 * value must arrive equal, although nodes can differ in their Jackson version and in
 * mapper settings that were chosen for HTTP. The converters therefore copy the
 * application's mapper, and undo what would change a value. JVM nodes exchange JSON. For
 * BEAM nodes, an object becomes a <em>tree</em> of maps, lists and scalar values, which
 * the core encodes as an Erlang term.
 * <p>
 * This package has the rules that both versions share. {@code jackson2} and
 * {@code jackson3} apply them, in classes with equal names. Start at
 * {@code jackson3.JacksonMessageConverter}.
 */
@Internal
@NullMarked
package io.macula.gossip.json;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
