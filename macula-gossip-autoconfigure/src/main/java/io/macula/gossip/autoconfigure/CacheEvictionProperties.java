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

	public List<String> getNames() {
		return this.names;
	}

	public void setNames(List<String> names) {
		this.names = names;
	}

}
