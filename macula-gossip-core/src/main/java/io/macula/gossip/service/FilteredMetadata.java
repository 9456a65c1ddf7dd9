package io.macula.gossip.service;

import java.util.Map;
import java.util.function.UnaryOperator;

import io.macula.gossip.Internal;

/**
 * Lets the auto-configuration change the metadata after the application's own entries
 * have been applied.
 */
@Internal
public final class FilteredMetadata {

	private FilteredMetadata() {
	}

	/**
	 * Filter the metadata of the services that a builder builds.
	 * @param filter returns an immutable map with no more entries than it was given
	 * @param builder the builder
	 */
	public static void by(UnaryOperator<Map<String, String>> filter, GossipClusterBuilder builder) {
		builder.options.metadataFilter = filter;
	}

}
