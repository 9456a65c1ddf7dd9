package io.macula.gossip.actuate;

import java.util.Locale;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.broadcast.Statistics;
import io.macula.gossip.support.Mocks;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Binds the counters of cluster events, cache evictions and the bus.
 */
public final class BroadcastMetrics {

	private BroadcastMetrics() {
	}

	/**
	 * Bind the counters of one channel.
	 * @param registry the registry
	 * @param cluster the channel's cluster
	 * @param channel the channel's name
	 * @param statistics its counts
	 */
	public static void bind(MeterRegistry registry, GossipClusterService cluster, String channel,
			Statistics statistics) {
		if (Mocks.isUnnamed(cluster)) {
			return;
		}
		for (Statistics.Result result : Statistics.Result.values()) {
			FunctionCounter.builder("macula.gossip.broadcasts", statistics, (counts) -> counts.get(result))
				.description("Cluster events, cache evictions, bus events and Phoenix broadcasts, by result")
				.tags("cluster", cluster.getCluster(), "channel", channel, "result",
						result.name().toLowerCase(Locale.ROOT))
				.register(registry);
		}
	}

}
