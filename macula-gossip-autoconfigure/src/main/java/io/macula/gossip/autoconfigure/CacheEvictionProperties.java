package io.macula.gossip.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Configuration properties for cache eviction across instances.
 */
public class CacheEvictionProperties {

	/**
	 * Caches whose entries are evicted on all instances of this application, or "*" for
	 * all in-process caches.
	 */
	private List<String> names = new ArrayList<>();

	/**
	 * Whether evictions that code makes directly on a Cache reach the other instances.
	 * This wraps the cache manager beans. If not set, a warning names the beans that may
	 * make such evictions.
	 */
	private @Nullable Boolean directEvictions;

	public List<String> getNames() {
		return this.names;
	}

	public void setNames(List<String> names) {
		this.names = names;
	}

	public @Nullable Boolean getDirectEvictions() {
		return this.directEvictions;
	}

	public void setDirectEvictions(@Nullable Boolean directEvictions) {
		this.directEvictions = directEvictions;
	}

}
