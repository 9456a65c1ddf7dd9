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

	/**
	 * Return whether direct evictions are sent.
	 * @return the value, or {@code null} if it is not set
	 * @since 0.4.0
	 */
	public @Nullable Boolean getDirectEvictions() {
		return this.directEvictions;
	}

	/**
	 * Set whether direct evictions are sent.
	 * @param directEvictions the value
	 * @since 0.4.0
	 */
	public void setDirectEvictions(@Nullable Boolean directEvictions) {
		this.directEvictions = directEvictions;
	}

}
