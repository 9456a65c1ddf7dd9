package io.macula.gossip.actuate;

import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.Statistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Binds the counters of cluster events, cache evictions and the bus.
 */
public class BroadcastMetrics implements MeterBinder {

	private final Supplier<Stream<Broadcast>> broadcasts;

	public BroadcastMetrics(Supplier<Stream<Broadcast>> broadcasts) {
		this.broadcasts = broadcasts;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.broadcasts.get().filter((broadcast) -> !Mocks.isUntold(broadcast.cluster())).forEach((broadcast) -> {
			for (Statistics.Result result : Statistics.Result.values()) {
				FunctionCounter
					.builder("macula.gossip.broadcasts", broadcast.statistics(), (statistics) -> statistics.get(result))
					.description("Cluster events, cache evictions and bus events, by result")
					.tags("cluster", broadcast.cluster().getCluster(), "channel", broadcast.channel().label(), "result",
							result.name().toLowerCase(Locale.ROOT))
					.register(registry);
			}
		});
	}

}
