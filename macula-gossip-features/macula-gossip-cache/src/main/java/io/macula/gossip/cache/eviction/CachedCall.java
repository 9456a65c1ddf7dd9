package io.macula.gossip.cache.eviction;

import io.macula.gossip.broadcast.order.DeferredSends;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.CacheOperationInvoker;

/**
 * A call in progress of a method that evicts or puts. Spring does that after the method
 * has returned, which is too late for an event that the method publishes. The publisher
 * therefore finds the calls on its thread here, and makes their evictions early.
 */
public final class CachedCall implements CacheOperationInvoker {

	private static final ThreadLocal<@Nullable CachedCall> current = new ThreadLocal<>();

	private final CacheOperationInvoker invoker;

	private final Runnable earlyEviction;

	private final boolean evictsByResult;

	private @Nullable CachedCall outer;

	private @Nullable DeferredSends deferred;

	/**
	 * Create a call.
	 * @param earlyEviction evicts the entries that the method will change, unless their
	 * keys depend on its result
	 * @param evictsByResult whether any of them does
	 */
	public CachedCall(CacheOperationInvoker invoker, Runnable earlyEviction, boolean evictsByResult) {
		this.invoker = invoker;
		this.earlyEviction = earlyEviction;
		this.evictsByResult = evictsByResult;
	}

	@Override
	public @Nullable Object invoke() {
		this.outer = current.get();
		current.set(this);
		try {
			return this.invoker.invoke();
		}
		finally {
			current.set(this.outer);
		}
	}

	/**
	 * Spring has made the method's evictions.
	 */
	public void ended() {
		if (this.deferred != null) {
			this.deferred.release();
		}
	}

	/**
	 * Evict what the calls on this thread will evict, as far as their keys are known.
	 */
	static void evictEarly() {
		CachedCall first = current.get();
		if (first == null) {
			return;
		}
		// A key's expression may publish too
		current.remove();
		try {
			for (CachedCall call = first; call != null; call = call.outer) {
				call.earlyEviction.run();
			}
		}
		finally {
			current.set(first);
		}
	}

	/**
	 * Return the events that wait for the outermost call whose eviction needs its result.
	 */
	static @Nullable DeferredSends awaitingResult() {
		CachedCall outermost = null;
		for (CachedCall call = current.get(); call != null; call = call.outer) {
			if (call.evictsByResult) {
				outermost = call;
			}
		}
		if (outermost == null) {
			return null;
		}
		if (outermost.deferred == null) {
			outermost.deferred = new DeferredSends();
		}
		return outermost.deferred;
	}

}
