package io.macula.gossip.message;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Keys;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.conversion.DeferredConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Converts Java values to message terms and back. Immutable.
 * <p>
 * A node that supports typed values receives <code>{'$java', &lt;&lt;Kinds&gt;&gt;,
 * Term}</code>. The term is the one that any other node would receive, except that
 * records are JSON and a BigDecimal is a tuple. The binary gives the kind of each value
 * in the term, so that no type is guessed from the data. Messages never contain class
 * names.
 */
public final class MessageCodec {

	private final @Nullable GossipMessageConverter converter;

	private final Conversion conversion;

	/**
	 * Create a codec.
	 * @param converter converts values that have no term representation to JSON, or
	 * {@code null} to reject them
	 */
	public MessageCodec(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
		this.conversion = new Conversion(converter);
	}

	/**
	 * Encode a value as a message.
	 * @param value the value
	 * @param typed whether the receiving node supports typed values
	 * @return the message
	 * @throws IllegalArgumentException if the value cannot be encoded
	 */
	public Term write(@Nullable Object value, boolean typed) {
		return (typed) ? new TypedWriter(this.converter, CheckingConverter::check).message(value) : plain(value);
	}

	/**
	 * Encode a response. Its type is checked only for a silent loss.
	 */
	public Term writeResponse(@Nullable Object value, boolean typed) {
		return (typed) ? new TypedWriter(this.converter, CheckingConverter::checkResponse).message(value)
				: plain(value);
	}

	private Term plain(@Nullable Object value) {
		if (value instanceof List<?> || value instanceof Set<?>) {
			Collection<?> values = (Collection<?>) value;
			List<Term> elements = new ArrayList<>(values.size());
			values.forEach((element) -> elements.add(plain(element)));
			return ListTerm.of(elements);
		}
		if (value instanceof Map<?, ?> map) {
			return Keys.toTerm(map, this::plain);
		}
		if (value instanceof Character || value instanceof byte[]) {
			return Kind.of(value).write(value);
		}
		if (value != null && this.converter != null && Kind.of(value) == Kind.JSON) {
			GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
			if (converter != null) {
				return Term.of(converter.read(TypedWriter.json(converter, value), Object.class));
			}
		}
		return Term.of(value);
	}

	/**
	 * Wrap a received term for its handler, which chooses the type to read it as.
	 * @param node the sending node
	 * @param call whether the sender awaits a response
	 * @param body the received term
	 * @return the message
	 */
	public GossipMessage received(NodeName node, boolean call, Term body) {
		return new GossipMessage(node, call, (type) -> read(body, type));
	}

	/**
	 * Decode a message. The receiver chooses the type; nothing in the message can select
	 * another class.
	 * @param message the message
	 * @param type the target type; {@code Object} for the value as it was sent
	 * @return the value
	 * @throws io.macula.gossip.UnreadableMessageException if the message is malformed or
	 * cannot be converted to the type
	 */
	public @Nullable Object read(Term message, Type type) {
		ResolvableType resolved = Conversion.orObject(ResolvableType.forType(type));
		return TypedReader.isTyped(message) ? TypedReader.read(message, resolved, this.conversion)
				: this.conversion.term(message, false, resolved);
	}

}
