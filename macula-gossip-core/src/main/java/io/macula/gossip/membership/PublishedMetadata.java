package io.macula.gossip.membership;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The metadata that a node sent over its link. Immutable.
 *
 * @param application the name of its application; {@code null} if it sent none
 * @param metadata its other metadata entries
 * @param readiness whether its application accepts traffic
 */
public record PublishedMetadata(@Nullable String application, Map<String, String> metadata, Readiness readiness) {

	/**
	 * The value for a node that has sent no metadata.
	 */
	public static final PublishedMetadata NONE = new PublishedMetadata(null, Map.of());

	public PublishedMetadata {
		metadata = Map.copyOf(metadata);
	}

	public PublishedMetadata(@Nullable String application, Map<String, String> metadata) {
		this(application, metadata, Readiness.UNREPORTED);
	}

}
