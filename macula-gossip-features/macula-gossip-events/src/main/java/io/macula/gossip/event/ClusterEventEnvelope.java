package io.macula.gossip.event;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/**
 * A cluster event and its sender. A listener declares
 * {@code ClusterEventEnvelope<PriceChanged>} instead of {@code PriceChanged} to learn
 * where the event came from.
 *
 * @param <T> the type of the event
 */
public final class ClusterEventEnvelope<T> extends PayloadApplicationEvent<T> {

	/**
	 * Spring asks for an event's type for each listener, and resolving it anew is a large
	 * part of the cost.
	 */
	private static final ClassValue<ResolvableType> TYPES = new ClassValue<>() {

		@Override
		protected ResolvableType computeValue(Class<?> type) {
			return ResolvableType.forClassWithGenerics(ClusterEventEnvelope.class, type);
		}

	};

	private final @Nullable NodeName sender;

	private final boolean local;

	/**
	 * Create an envelope.
	 * @param source the object that publishes it in this application
	 * @param event the event
	 * @param sender the node that published it
	 * @param local whether that is this node
	 */
	public ClusterEventEnvelope(Object source, T event, @Nullable NodeName sender, boolean local) {
		super(source, event);
		this.sender = sender;
		this.local = local;
	}

	/**
	 * Return the node that published the event.
	 * @return its name; {@code null} only if it is this node and has never started
	 */
	public @Nullable NodeName getSender() {
		return this.sender;
	}

	/**
	 * Return whether this node published the event.
	 * @return whether it is local
	 */
	public boolean isLocal() {
		return this.local;
	}

	@Override
	public ResolvableType getResolvableType() {
		if (getPayload() instanceof ResolvableTypeProvider) {
			return super.getResolvableType();
		}
		return TYPES.get(getPayload().getClass());
	}

}
