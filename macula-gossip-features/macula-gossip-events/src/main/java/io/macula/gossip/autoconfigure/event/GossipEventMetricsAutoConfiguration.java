package io.macula.gossip.autoconfigure.event;

import io.macula.gossip.autoconfigure.GossipMetricsAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.broadcast.Broadcast;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the meters of the channels.
 */
@AutoConfiguration(after = GossipMetricsAutoConfiguration.class)
@NotScanned
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(GossipMetricsAutoConfiguration.class)
public final class GossipEventMetricsAutoConfiguration {

	@Bean
	MeterBinder gossipBroadcastMetrics(ObjectProvider<Broadcast> broadcasts) {
		return (registry) -> broadcasts.stream().forEach((broadcast) -> BroadcastMetrics.bind(registry, broadcast));
	}

}
