package io.macula.gossip;

import java.lang.reflect.Type;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * A message from another node. Two messages are equal if their senders, bodies and
 * {@link #call()} flags are equal. Immutable.
 */
public final class GossipMessage {

	private final NodeName node;

	private final boolean call;

	private final Function<Type, @Nullable Object> body;

	/**
	 * Create a message. Intended for code that delivers messages to handlers.
	 * @param node the sender
	 * @param call whether the sender expects a response
	 * @param body a function that converts the payload to a given type
	 */
	public GossipMessage(NodeName node, boolean call, Function<Type, @Nullable Object> body) {
		this.node = node;
		this.call = call;
		this.body = body;
	}

	/**
	 * Create a message that expects no response. Intended for testing handlers.
	 * @param node the sender
	 * @param body the payload
	 * @return the message
	 */
	public static GossipMessage of(NodeName node, @Nullable Object body) {
		return new GossipMessage(node, false, (type) -> cast(body, type));
	}

	/**
	 * Create a message that expects a response. Intended for testing handlers.
	 * @param node the sender
	 * @param body the payload
	 * @return the message
	 */
	public static GossipMessage call(NodeName node, @Nullable Object body) {
		return new GossipMessage(node, true, (type) -> cast(body, type));
	}

	private static @Nullable Object cast(@Nullable Object body, Type type) {
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(ResolvableType.forType(type).resolve(Object.class));
		if (body != null && !raw.isInstance(body)) {
			throw new UnreadableMessageException(
					"The message body is a %s, not a %s".formatted(body.getClass().getTypeName(), type.getTypeName()));
		}
		return body;
	}

	/**
	 * Return the node that sent this message.
	 * @return the name of the node
	 */
	public NodeName node() {
		return this.node;
	}

	/**
	 * Return whether the sender expects a response, as with {@code gen_server:call}.
	 * @return whether a response is expected
	 */
	public boolean call() {
		return this.call;
	}

	/**
	 * Return the payload, converted as described in {@link GossipMessenger}. A payload
	 * from a JVM node keeps its original type, except that records and beans are returned
	 * as a {@code Map}.
	 * @return the payload; a new value on each invocation
	 * @throws UnreadableMessageException if the payload is malformed
	 */
	public @Nullable Object body() {
		return body((Type) Object.class);
	}

	/**
	 * Return the payload converted to the given type.
	 * @param <T> the target type
	 * @param type the target type
	 * @return the payload; a new value on each invocation
	 * @throws UnreadableMessageException if the payload is malformed or cannot be
	 * converted to the type
	 */
	@SuppressWarnings("unchecked")
	public <T> @Nullable T body(Class<T> type) {
		return (T) body((Type) type);
	}

	/**
	 * Return the payload converted to the given type, which may be generic, such as
	 * {@code List<Quote>}.
	 * @param type the target type
	 * @return the payload; a new value on each invocation
	 * @throws UnreadableMessageException if the payload is malformed or cannot be
	 * converted to the type
	 */
	public @Nullable Object body(Type type) {
		return this.body.apply(type);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof GossipMessage message && this.call == message.call && this.node.equals(message.node)
				&& Objects.deepEquals(body(), message.body());
	}

	@Override
	public int hashCode() {
		return this.node.hashCode();
	}

	@Override
	public String toString() {
		return "GossipMessage[node=%s, call=%s]".formatted(this.node, this.call);
	}

}
