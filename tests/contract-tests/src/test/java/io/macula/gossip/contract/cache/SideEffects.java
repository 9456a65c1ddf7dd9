package io.macula.gossip.contract.cache;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import javax.cache.expiry.Duration;
import javax.cache.expiry.ExpiryPolicy;

import org.ehcache.spi.loaderwriter.CacheLoaderWriter;

/**
 * Records what a cache does besides holding entries.
 */
public final class SideEffects {

	/**
	 * Takes the calls of the next {@link Table} that Ehcache creates from its XML.
	 */
	static final ThreadLocal<SideEffects> CURRENT = new ThreadLocal<>();

	private final List<String> calls = new CopyOnWriteArrayList<>();

	private final Map<String, Supplier<Object>> actions = new ConcurrentHashMap<>();

	private LongSupplier hits = () -> 0;

	private long earlierHits;

	void countHitsWith(LongSupplier hits) {
		this.hits = hits;
	}

	/**
	 * Run an action inside the next call of that name, and return its result from there.
	 */
	void during(String call, Supplier<Object> action) {
		this.actions.put(call, action);
	}

	@SuppressWarnings("unchecked")
	<T> T record(String call) {
		this.calls.add(call);
		Supplier<Object> action = this.actions.remove(call);
		return (action != null) ? (T) action.get() : null;
	}

	/**
	 * Return what has happened since the last call.
	 */
	List<String> take() {
		List<String> taken = new ArrayList<>(this.calls);
		long hits = this.hits.getAsLong();
		if (hits > this.earlierHits) {
			taken.add("hit");
		}
		this.earlierHits = hits;
		this.calls.clear();
		return taken;
	}

	/**
	 * Implement a store's interface for a loader or a writer. It loads nothing.
	 */
	@SuppressWarnings("unchecked")
	<T> T recorder(Class<? super T> type) {
		return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> (method.getDeclaringClass() == Object.class)
						? method.invoke(this, arguments) : record(method.getName()));
	}

	/**
	 * A store asks this policy whenever it would renew a time to idle.
	 */
	ExpiryPolicy timeToIdle() {
		return new ExpiryPolicy() {

			@Override
			public Duration getExpiryForCreation() {
				return Duration.ONE_HOUR;
			}

			@Override
			public Duration getExpiryForAccess() {
				record("renew");
				return Duration.ONE_HOUR;
			}

			@Override
			public Duration getExpiryForUpdate() {
				return Duration.ONE_HOUR;
			}

		};
	}

	/**
	 * A loader and writer that JCache's configuration does not show.
	 */
	public static final class Table implements CacheLoaderWriter<Object, Object> {

		private final SideEffects effects = CURRENT.get();

		@Override
		public Object load(Object key) {
			return this.effects.record("load");
		}

		@Override
		public void write(Object key, Object value) {
			this.effects.record("write");
		}

		@Override
		public void delete(Object key) {
			this.effects.record("delete");
		}

	}

}
