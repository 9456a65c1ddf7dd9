package io.macula.gossip.membership;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * What a node told of itself over its link. Immutable.
 *
 * @param application name of the application that it runs in; {@code null} if it told
 * none
 * @param metadata the rest
 * @param readiness whether its application accepts traffic
 */
public record PublishedMetadata(@Nullable String application, Map<String, String> metadata, Readiness readiness) {

	/**
	 * That of a node that told nothing.
	 */
	public static final PublishedMetadata NONE = new PublishedMetadata(null, Map.of());

	public PublishedMetadata {
		metadata = Map.copyOf(metadata);
	}

	public PublishedMetadata(@Nullable String application, Map<String, String> metadata) {
		this(application, metadata, Readiness.UNREPORTED);
	}

}
