package io.macula.gossip.autoconfigure.leader;

import java.util.Map;
import java.util.function.ToDoubleFunction;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipMetricsAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.job.RunCounters;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;
import io.macula.gossip.leader.runner.GossipLeadership;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the leader's meters.
 */
@AutoConfiguration(after = GossipMetricsAutoConfiguration.class)
@NotScanned
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(GossipMetricsAutoConfiguration.class)
public final class GossipLeaderMetricsAutoConfiguration {

	@Bean
	MeterBinder gossipLeaderMetrics(ObjectProvider<Leadership> leadership,
			ObjectProvider<GossipClusterService> cluster) {
		return (registry) -> leadership.ifUnique((found) -> cluster
			.ifUnique((service) -> Gauge.builder("macula.gossip.leader", found, (leader) -> leader.isLeader() ? 1 : 0)
				.description("Whether this instance is the leader of its application")
				.tag("cluster", String.valueOf(service.getCluster()))
				.register(registry)));
	}

	@Bean
	MeterBinder gossipLeaderJobMetrics(ObjectProvider<Leadership> leadership,
			ObjectProvider<LeaderOnlyPostProcessor> jobs, ObjectProvider<GossipClusterService> cluster) {
		return (registry) -> leadership
			.ifUnique((enabled) -> jobs.ifUnique((found) -> cluster.ifUnique((service) -> FunctionCounter
				.builder("macula.gossip.leader.skipped", found, LeaderOnlyPostProcessor::skippedRuns)
				.description("Calls of @LeaderOnly methods that this instance skipped")
				.tag("cluster", String.valueOf(service.getCluster()))
				.register(registry))));
	}

	@Bean
	MeterBinder gossipLeaderRunMetrics(ObjectProvider<LeaderOnlyPostProcessor> jobs,
			ObjectProvider<GossipClusterService> cluster) {
		Map<String, ToDoubleFunction<RunCounters>> outcomes = Map.of("success", RunCounters::successes, "failure",
				RunCounters::failures);
		return (registry) -> jobs.ifUnique((found) -> cluster.ifUnique((service) -> found.observeRuns((runs) -> outcomes
			.forEach((outcome, count) -> FunctionCounter.builder("macula.gossip.leader.runs", runs, count)
				.description("Runs of @LeaderOnly methods on this instance")
				.tags("cluster", String.valueOf(service.getCluster()), "method", runs.job(), "outcome", outcome)
				.register(registry)))));
	}

	@Bean
	MeterBinder gossipMissedRunMetrics(ObjectProvider<GossipLeadership> leadership,
			ObjectProvider<GossipClusterService> cluster) {
		return (registry) -> leadership.ifUnique((found) -> cluster.ifUnique(
				(service) -> FunctionCounter.builder("macula.gossip.leader.missed", found, GossipLeadership::missedRuns)
					.description("Cron runs that were, or may have been, missed")
					.tag("cluster", String.valueOf(service.getCluster()))
					.register(registry)));
	}

}
