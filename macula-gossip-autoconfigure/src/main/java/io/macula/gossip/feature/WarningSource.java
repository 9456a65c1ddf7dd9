package io.macula.gossip.feature;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;

/**
 * A bean that reports what its feature cannot cover at present. The endpoint and the
 * dashboard show the warnings; they do not affect health.
 */
public interface WarningSource {

	/**
	 * Return the current warnings. Called on any thread.
	 * @param cluster the cluster that is being described
	 * @return sentences that name the cause and the fix; empty for another cluster
	 */
	List<String> warnings(GossipClusterService cluster);

	/**
	 * Combine sources.
	 * @param sources returns the sources, each time that warnings are read
	 * @return a source of all their warnings
	 */
	static WarningSource of(Supplier<Stream<WarningSource>> sources) {
		return (cluster) -> sources.get()
			.flatMap((source) -> Advisory.find("the warnings of a feature", () -> source.warnings(cluster)).stream())
			.toList();
	}

}
