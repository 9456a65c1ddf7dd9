package io.macula.gossip.cache.coverage;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.cache.store.CacheStore;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Decides by {@code macula.gossip.cache.names} and a cache's store whether the cache is
 * covered. Thread-safe.
 */
public final class CacheNames {

	private final Set<String> configured;

	/**
	 * The listed name of each cache that its manager calls otherwise, as for a tenant.
	 */
	private final Map<String, String> requested = new ConcurrentHashMap<>();

	/**
	 * Create the rule.
	 * @param configured the names of the caches, or {@code *} for all that are in this
	 * JVM
	 */
	public CacheNames(Set<String> configured) {
		this.configured = configured;
	}

	Set<String> configured() {
		return this.configured;
	}

	/**
	 * Note the cache that a manager or resolver has returned for a name.
	 */
	public void returnedFor(String name, Cache cache) {
		if (this.configured.contains(name) && cache.getName() != null && !lists(cache.getName())) {
			this.requested.put(cache.getName(), name);
		}
	}

	/**
	 * Return the name under which the application asks for a cache.
	 */
	String requested(String name) {
		return this.requested.getOrDefault(name, name);
	}

	public boolean includes(String name) {
		return lists(name) || lists("*");
	}

	boolean lists(String name) {
		return this.configured.contains(name) || this.requested.containsKey(name);
	}

	/**
	 * A shared store must not be cleared when a link is lost, so an unknown one is
	 * covered only by its name.
	 */
	public @Nullable String whySkipped(Cache cache) {
		if (!includes(cache.getName())) {
			return "macula.gossip.cache.names does not include it.";
		}
		return switch (CacheStore.of(cache)) {
			case LOCAL -> null;
			case SHARED -> "The instances share its store, so it needs no eviction.";
			case UNKNOWN -> lists(cache.getName()) ? null
					: "Its store, %s, may be shared. If it is local, add the cache's name to macula.gossip.cache.names."
						.formatted(cache.getNativeCache().getClass().getName());
		};
	}

}
