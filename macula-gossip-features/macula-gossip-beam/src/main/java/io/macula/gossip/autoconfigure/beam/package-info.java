/**
 * Auto-configuration for Phoenix.PubSub and calls of Erlang and Elixir functions.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.beam;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
