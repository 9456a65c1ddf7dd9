package io.macula.gossip.json;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * An object that is built from the application's mapper on first use, because many
 * applications send no JSON. Thread-safe.
 *
 * @param <T> the type of the object
 */
public final class Derived<T> implements Supplier<T> {

	private final Supplier<? extends @Nullable Object> mapper;

	private final SingletonSupplier<T> value;

	/**
	 * Create a supplier.
	 * @param mapper looks the mapper up, and remembers it
	 * @param build builds the object
	 */
	public Derived(Supplier<? extends @Nullable Object> mapper, Supplier<T> build) {
		this.mapper = mapper;
		this.value = SingletonSupplier.of(build);
	}

	@Override
	public T get() {
		// Not under the supplier's lock, because the look-up may need the bean factory's
		this.mapper.get();
		return this.value.obtain();
	}

}
