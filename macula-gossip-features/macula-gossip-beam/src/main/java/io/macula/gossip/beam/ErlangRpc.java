package io.macula.gossip.beam;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Calls functions on Erlang and Elixir nodes. Module and function names become atoms on
 * the other node, so do not take them from a user's input. Cancelling or completing a
 * returned future ends its call, but a function that has been sent keeps running.
 * Thread-safe.
 * <p>
 * During start-up, a call waits for the link to its node within its timeout. Later, a
 * call to a missing node fails at once. A module name that starts with a capital is an
 * Elixir module.
 * <p>
 * An association that is not loaded is read as {@code null}, and a {@code NaiveDateTime}
 * that is declared as {@code Instant} is read as UTC. A charlist can be read as a string,
 * and a {@code MapSet} as a set. A field {@code addressLine1} is read from
 * {@code address_line_1} or {@code address_line1}, and written as the latter. Use
 * {@code JsonProperty} to change that, or to give an enum constant the value of an
 * {@code Ecto.Enum}. With your own message converter, every component of a record is
 * sent. Broadcasts convert their values in the same way.
 */
public interface ErlangRpc {

	/**
	 * Call a function.
	 * @param <T> the result type
	 * @param node a trusted Erlang or Elixir node
	 * @param module an Elixir module such as {@code MyApp.Pricing}, or an Erlang module
	 * such as {@code lists}
	 * @param function the function's name
	 * @param arguments the arguments, which may contain {@code null}, an
	 * {@link ElixirStruct}, or a list of {@code Map.entry} as keyword options
	 * @param type the result type
	 * @param timeout the maximum time to wait
	 * @return a future that fails with an {@link RpcException}
	 * @throws IllegalArgumentException if an argument cannot be converted to a term
	 */
	default <T> CompletableFuture<@Nullable T> call(NodeName node, String module, String function, List<?> arguments,
			Class<T> type, Duration timeout) {
		return call(node, module, function, arguments, ParameterizedTypeReference.<T>forType(type), timeout);
	}

	/**
	 * Call a function whose result has a generic type.
	 * @param <T> the result type
	 * @param node a trusted Erlang or Elixir node
	 * @param module an Elixir module such as {@code MyApp.Pricing}, or an Erlang module
	 * such as {@code lists}
	 * @param function the function's name
	 * @param arguments the arguments, which may contain {@code null}, an
	 * {@link ElixirStruct}, or a list of {@code Map.entry} as keyword options
	 * @param type the result type
	 * @param timeout the maximum time to wait
	 * @return a future that fails with an {@link RpcException}
	 * @throws IllegalArgumentException if an argument cannot be converted to a term
	 */
	<T> CompletableFuture<@Nullable T> call(NodeName node, String module, String function, List<?> arguments,
			ParameterizedTypeReference<T> type, Duration timeout);

	/**
	 * Call a function that returns <code>{:ok, value}</code>, {@code :ok},
	 * <code>{:error, reason}</code> (also with further elements) or {@code :error}. The
	 * future has the value, or {@code null} for {@code :ok}.
	 * @param <T> the result type
	 * @param node a trusted Erlang or Elixir node
	 * @param module an Elixir module such as {@code MyApp.Pricing}, or an Erlang module
	 * such as {@code lists}
	 * @param function the function's name
	 * @param arguments the arguments, which may contain {@code null}, an
	 * {@link ElixirStruct}, or a list of {@code Map.entry} as keyword options
	 * @param type the result type
	 * @param timeout the maximum time to wait
	 * @return a future that fails with an {@link RpcException}
	 * @throws IllegalArgumentException if an argument cannot be converted to a term
	 */
	default <T> CompletableFuture<@Nullable T> callOk(NodeName node, String module, String function, List<?> arguments,
			Class<T> type, Duration timeout) {
		return callOk(node, module, function, arguments, ParameterizedTypeReference.<T>forType(type), timeout);
	}

	/**
	 * Call a function that returns <code>{:ok, value}</code> with a value of a generic
	 * type.
	 * @param <T> the result type
	 * @param node a trusted Erlang or Elixir node
	 * @param module an Elixir module such as {@code MyApp.Pricing}, or an Erlang module
	 * such as {@code lists}
	 * @param function the function's name
	 * @param arguments the arguments, which may contain {@code null}, an
	 * {@link ElixirStruct}, or a list of {@code Map.entry} as keyword options
	 * @param type the result type
	 * @param timeout the maximum time to wait
	 * @return a future that fails with an {@link RpcException}
	 * @throws IllegalArgumentException if an argument cannot be converted to a term
	 */
	<T> CompletableFuture<@Nullable T> callOk(NodeName node, String module, String function, List<?> arguments,
			ParameterizedTypeReference<T> type, Duration timeout);

}
