package io.macula.gossip.autoconfigure.event;

import java.util.Locale;

import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.feature.FeatureNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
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
	public static void bind(MeterRegistry registry, FeatureNode cluster, String channel, Statistics statistics) {
		if (cluster.name().isEmpty()) {
			return;
		}
		for (Statistics.Result result : Statistics.Result.values()) {
			FunctionCounter.builder("macula.gossip.broadcasts", statistics, (counts) -> counts.get(result))
				.description("Cluster events, cache evictions, bus events and Phoenix broadcasts, by result")
				.tags("cluster", cluster.name().get(), "channel", channel, "result",
						result.name().toLowerCase(Locale.ROOT))
				.register(registry);
		}
	}

	/**
	 * Bind the counters and the backlog of one channel.
	 * @param registry the registry
	 * @param broadcast the channel
	 */
	public static void bind(MeterRegistry registry, Broadcast broadcast) {
		bind(registry, broadcast.node(), broadcast.channel().label(), broadcast.statistics());
		if (broadcast.node().name().isPresent()) {
			Gauge.builder("macula.gossip.broadcasts.waiting", broadcast, Broadcast::waiting)
				.description("Cluster events, cache evictions and bus events that wait for their listeners")
				.tags("cluster", broadcast.cluster().getCluster(), "channel", broadcast.channel().label())
				.register(registry);
		}
	}

}
