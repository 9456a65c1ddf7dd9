package io.macula.gossip;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Exchanges messages with {@linkplain GossipClusterService#getTrustedNodes() trusted} JVM
 * and BEAM nodes. Any other node counts as having no link.
 * <p>
 * Between JVM nodes, the following values always arrive with the type that they were sent
 * with: strings, {@code byte[]}, {@code Boolean}, {@code Character}, all kinds of
 * numbers, {@code null}, a {@code List}, {@code Set} or {@code Map} of these, and {@code
 * Term} from {@code io.macula.gossip.etf}. Any other value, such as a record or a bean,
 * is serialized to JSON by a {@link GossipMessageConverter}. The receiver specifies the
 * target type; messages never name a class.
 * <p>
 * For BEAM nodes, Java values are converted to and from Erlang terms. A {@code String}
 * becomes a binary, {@code Boolean} and {@code null} become atoms, and a record or bean
 * becomes a map. Integers, {@code Double}, {@code
 * byte[]}, {@code List} and {@code Map} become their Erlang equivalents. A {@code Term}
 * is sent unchanged, which is the way to send atoms and tuples. See the documentation of
 * {@code Term} for the reverse mapping. A {@code Character} becomes an integer, and a
 * {@code Set} a list.
 * <p>
 * Messages to the same node arrive in the order in which they were sent. The outbound
 * queue of each node holds up to 10,000 messages or 32 MiB (twice the maximum message
 * size if that is larger). All queues together are limited to a quarter of the heap. No
 * message may be larger than {@link LinkSettings#getMaxMessageSize()}.
 * <p>
 * Thread-safe. Only {@code send} with a timeout blocks. The other methods report a full
 * queue to the caller instead.
 * <p>
 * A message can have 99,900 values, plus a million in JSON, and a nesting depth of 250. A
 * map or set can have 1,000 keys that are not of one comparable class, and a decimal's
 * scale is limited to 100,000. Unpaired surrogates and a map with both {@code 1} and
 * {@code 1L} as keys cannot be sent. At most 10,000 calls await a response, or 20,000
 * including running callbacks. The starter's own features still work at that limit. An
 * unreadable message, or one beyond the receiver's memory limits, fails without breaking
 * the link.
 * <p>
 * The receiver may declare another type for some lossless conversions, such as
 * {@code int} for a small {@code Long}. Others are refused, such as {@code 2.0} to
 * {@code int}, or text to bytes. A {@code double} may be rounded to a {@code float}.
 * <p>
 * A {@code BigDecimal} or a non-finite number cannot be sent to a BEAM node. Inside a
 * record, a decimal is refused if a float would round it, and bytes travel as Base64
 * text. A message with a native record of OTP 29 cannot be read, and fails alone.
 * <p>
 * The outcome of an observation is {@code success}, {@code cancelled}, {@code refused},
 * {@code error} or the reason of a failed call in lower case. After 100 handler names in
 * either direction, the rest are tagged {@code other}. Trace context is not propagated.
 */
public interface GossipMessenger {

	/**
	 * Timeout for calls that do not specify one.
	 */
	Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Send a message to a process by its registered name. As in Erlang, there is no
	 * confirmation that the message arrived or that the process exists.
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param message the message
	 * @return {@code true} if the message was queued; {@code false} if there is no link
	 * to the node or its outbound queue is full
	 * @throws MessageTooLargeException if the message exceeds the maximum message size
	 * @throws IllegalArgumentException if the message cannot be sent
	 */
	boolean send(NodeName node, String process, @Nullable Object message);

	/**
	 * Send a message to a process by its registered name, blocking while the node's
	 * outbound queue is full. Do not use this method on threads that must not block. A
	 * handler that blocks here delays its own subsequent messages.
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param message the message
	 * @param timeout the maximum time to wait; zero or negative to not wait
	 * @return {@code true} if the message was queued; {@code false} if there is no link
	 * to the node, the link closed while waiting, or the queue stayed full until the
	 * timeout elapsed
	 * @throws MessageTooLargeException if the message exceeds the maximum message size
	 * @throws IllegalArgumentException if the message cannot be sent
	 * @throws InterruptedException if the thread is interrupted while waiting
	 */
	boolean send(NodeName node, String process, @Nullable Object message, Duration timeout) throws InterruptedException;

	/**
	 * Send a message as {@code GenServer.cast} does, without blocking. A handler on a JVM
	 * node receives it like a message from {@link #send(NodeName, String, Object) send}.
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param message the message
	 * @return whether it was queued
	 */
	boolean cast(NodeName node, String process, @Nullable Object message);

	/**
	 * Call a {@code gen_server} by its registered name, or a handler of another JVM node.
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param request the request
	 * @param timeout the maximum time to wait for the response, with no upper limit
	 * @return a future for the response. It fails immediately if there is no link or no
	 * such process, or when the link closes. It is completed by a thread that does not
	 * wait for handlers, so a handler can safely block on it. Cancelling it ends the
	 * call.
	 * @throws MessageTooLargeException if the request exceeds the maximum message size
	 * @throws IllegalArgumentException if the request cannot be sent
	 */
	default CompletableFuture<@Nullable Object> call(NodeName node, String process, @Nullable Object request,
			Duration timeout) {
		return call(node, process, request, Object.class, timeout);
	}

	/**
	 * Call a handler of another JVM node, or a {@code gen_server}, with a timeout of 5
	 * seconds, the same default as {@code gen_server:call}.
	 * @param <T> the response type
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param request the request
	 * @param type the type to convert the response to
	 * @return a future that completes with the response or fails with a
	 * {@link CallException}, as for
	 * {@link #call(NodeName, String, Object, Class, Duration)}
	 * @throws MessageTooLargeException if the request exceeds the maximum message size
	 * @throws IllegalArgumentException if the request cannot be sent
	 */
	default <T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			Class<T> type) {
		return call(node, process, request, type, DEFAULT_TIMEOUT);
	}

	/**
	 * Call a handler with the default timeout, and convert the response to a generic
	 * type.
	 * @param <T> the response type
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param request the request
	 * @param type the type to convert the response to
	 * @return a future that completes with the response or fails with a
	 * {@link CallException}, as for
	 * {@link #call(NodeName, String, Object, Class, Duration)}
	 */
	default <T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			ParameterizedTypeReference<T> type) {
		return call(node, process, request, type, DEFAULT_TIMEOUT);
	}

	/**
	 * Call a handler of another JVM node, or a {@code gen_server}, by its registered
	 * name.
	 * @param <T> the response type
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param request the request
	 * @param type the type to convert the response to; {@code Object} for the value as it
	 * was sent
	 * @param timeout the maximum time to wait for the response, with no upper limit
	 * @return a future that completes with the response or fails with a
	 * {@link CallException} that identifies the failing side. It fails immediately if
	 * there is no link or no such process, or when the link closes. It is completed by a
	 * thread that does not wait for handlers, so a handler can safely block on it.
	 * Cancelling it ends the call.
	 * @throws MessageTooLargeException if the request exceeds the maximum message size
	 * @throws IllegalArgumentException if the request cannot be sent
	 */
	default <T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			Class<T> type, Duration timeout) {
		return call(node, process, request, ParameterizedTypeReference.<T>forType(type), timeout);
	}

	/**
	 * Call a handler of another JVM node whose response has a generic type, such as a
	 * list of records.
	 * @param <T> the response type
	 * @param node the node
	 * @param process the registered name, 1 to 255 characters
	 * @param request the request
	 * @param type the type to convert the response to
	 * @param timeout the maximum time to wait for the response, with no upper limit
	 * @return a future that completes with the response or fails with a
	 * {@link CallException}, as for
	 * {@link #call(NodeName, String, Object, Class, Duration)}
	 * @throws MessageTooLargeException if the request exceeds the maximum message size
	 * @throws IllegalArgumentException if the request cannot be sent
	 */
	<T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			ParameterizedTypeReference<T> type, Duration timeout);

	/**
	 * Register a handler for messages that other nodes send to the given name. The
	 * registration is retained when the service is stopped and restarted. Every trusted
	 * node can call the handler.
	 * @param process the name, 1 to 255 characters; some names, such as {@code
	 * macula_gossip} and {@code net_kernel}, are reserved
	 * @param handler the handler
	 * @throws IllegalArgumentException if the name is reserved or already registered
	 */
	void register(String process, GossipMessageHandler handler);

	/**
	 * Unregister the handler with the given name. Processes that monitor it are notified.
	 * @param process the name
	 */
	void unregister(String process);

}
