/**
 * Phoenix.PubSub, and calls of Erlang and Elixir functions.
 */
@NullMarked
package io.macula.gossip.beam;

import org.jspecify.annotations.NullMarked;
