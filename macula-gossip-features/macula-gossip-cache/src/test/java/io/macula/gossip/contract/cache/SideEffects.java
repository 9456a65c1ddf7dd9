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
 * Records the side effects of a cache: loader and writer calls, expiry renewals and hits.
 */
public final class SideEffects {

	/**
	 * Passes a {@code SideEffects} instance to the next {@link Table} that is created. A
	 * constructor argument cannot be used, because Ehcache instantiates {@code Table}
	 * from an XML file.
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
	 * Register an action to run during the next call of a loader or writer method. That
	 * method then returns the action's result.
	 * @param call the name of the method, such as {@code load}
	 * @param action the action to run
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
	 * Return the side effects recorded so far, and reset them.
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
	 * Create a proxy that implements a cache provider's loader or writer interface and
	 * records each call. By default, the proxy loads no values.
	 */
	@SuppressWarnings("unchecked")
	<T> T recorder(Class<? super T> type) {
		return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> (method.getDeclaringClass() == Object.class)
						? method.invoke(this, arguments) : record(method.getName()));
	}

	/**
	 * Return an expiry policy that records each renewal of an entry's time to idle.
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
	 * A cache loader and writer that stands in for a database table. It is configured in
	 * Ehcache's XML file, so it cannot be detected through the JCache API.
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
