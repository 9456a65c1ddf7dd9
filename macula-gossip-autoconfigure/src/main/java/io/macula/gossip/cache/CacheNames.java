package io.macula.gossip.cache;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Applies {@code macula.gossip.cache.names}.
 *
 * @param names the names of the caches, or {@code *} for all that are in this JVM
 */
record CacheNames(Set<String> names) {

	boolean includes(String name) {
		return lists(name) || lists("*");
	}

	boolean lists(String name) {
		return this.names.contains(name);
	}

	/**
	 * A shared store must not be cleared when a link is lost, so an unknown one is
	 * covered only by its name.
	 */
	@Nullable String whySkipped(Cache cache) {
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
