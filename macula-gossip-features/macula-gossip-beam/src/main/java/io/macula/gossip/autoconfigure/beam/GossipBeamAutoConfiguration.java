package io.macula.gossip.autoconfigure.beam;

import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.ConditionalOnStandaloneWithout;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.event.BroadcastMetrics;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.GossipErlangRpc;
import io.macula.gossip.beam.GossipPhoenixPubSub;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.beam.StandalonePubSub;
import io.macula.gossip.feature.FeatureNode;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Phoenix.PubSub and for calls of
 * Erlang and Elixir functions.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnBean(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
@Import(LateBeansRegistrar.class)
public final class GossipBeamAutoConfiguration {

	@Bean
	@Lazy
	@ConditionalOnSingleCandidate(GossipClusterService.class)
	@ConditionalOnMissingBean
	ErlangRpc gossipErlangRpc(GossipClusterService cluster, GossipProperties properties, LateBeans lateBeans,
			ConfigurableListableBeanFactory beans) {
		return new GossipErlangRpc(FeatureNode.of(cluster),
				!properties.getErlangNodes().isEmpty() && !FeatureNode.of(cluster).isStandalone(),
				lateBeans.converter(), beans.getBeanClassLoader());
	}

	@Bean
	@ConditionalOnFeature(of = BeamSwitches.class, setting = BeamSwitches.PHOENIX)
	@ConditionalOnSingleCandidate(GossipClusterService.class)
	@ConditionalOnMissingBean(value = PhoenixPubSub.class, ignored = StandalonePubSub.class)
	GossipPhoenixPubSub gossipPhoenixPubSub(GossipClusterService cluster, GossipProperties properties,
			LateBeans lateBeans) {
		properties.requireLinks("phoenix.pubsub");
		return new GossipPhoenixPubSub(FeatureNode.of(cluster),
				Objects.requireNonNullElse(properties.getPhoenix().getPubsub(), ""),
				!properties.getErlangNodes().isEmpty(), lateBeans.converter());
	}

	@Bean
	@Fallback
	@ConditionalOnStandaloneWithout(of = BeamSwitches.class, setting = BeamSwitches.PHOENIX)
	@ConditionalOnMissingBean(PhoenixPubSub.class)
	StandalonePubSub gossipStandalonePubSub() {
		return new StandalonePubSub();
	}

	@Bean
	static PhoenixListenerRegistrar gossipPhoenixListenerRegistrar(ConfigurableListableBeanFactory beans) {
		return new PhoenixListenerRegistrar(beans);
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnFeature(of = BeamSwitches.class, setting = BeamSwitches.PHOENIX)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		MeterBinder gossipPhoenixMetrics(ObjectProvider<GossipPhoenixPubSub> pubSub) {
			return (registry) -> pubSub.ifAvailable((found) -> BroadcastMetrics.bind(registry,
					FeatureNode.of(found.cluster()), "phoenix", found.statistics()));
		}

	}

}
