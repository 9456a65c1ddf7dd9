package io.macula.gossip.support.conversion;

import java.lang.reflect.Type;
import java.util.Objects;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a converter that is looked up when a value needs it. Call {@link #resolve}
 * at that point, because there may be none, and the real one may have further interfaces.
 * Thread-safe if its supplier is.
 */
public final class DeferredConverter implements GossipMessageConverter {

	private final Supplier<@Nullable GossipMessageConverter> target;

	public DeferredConverter(Supplier<@Nullable GossipMessageConverter> target) {
		this.target = target;
	}

	/**
	 * Return the converter that a deferred one stands for, and any other as it is.
	 */
	public static @Nullable GossipMessageConverter resolve(@Nullable GossipMessageConverter converter) {
		return (converter instanceof DeferredConverter deferred) ? deferred.target.get() : converter;
	}

	@Override
	public byte[] write(Object value) {
		return required().write(value);
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		return required().read(json, type);
	}

	@Override
	public @Nullable Object readLeniently(byte[] json, Type type) {
		return required().readLeniently(json, type);
	}

	@Override
	public @Nullable Object convert(Object value, Type type) {
		return required().convert(value, type);
	}

	private GossipMessageConverter required() {
		return Objects.requireNonNull(this.target.get(), "No JSON converter is available");
	}

}
