package io.macula.gossip.autoconfigure;

import java.util.ArrayList;
import java.util.List;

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
	 * This wraps the cache manager beans.
	 */
	private boolean directEvictions = true;

	public List<String> getNames() {
		return this.names;
	}

	public void setNames(List<String> names) {
		this.names = names;
	}

	public boolean isDirectEvictions() {
		return this.directEvictions;
	}

	public void setDirectEvictions(boolean directEvictions) {
		this.directEvictions = directEvictions;
	}

}
