package io.macula.gossip.autoconfigure.bus;

import java.io.IOException;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.bus.GossipBusBridge;
import io.macula.gossip.feature.FeatureNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that runs Spring Cloud Bus over the
 * cluster when no Spring Cloud Stream binder is present. Needs Spring Boot 4.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class,
		beforeName = { "org.springframework.cloud.bus.BusAutoConfiguration",
				"org.springframework.cloud.bus.BusStreamAutoConfiguration" })
@NotScanned
@ConditionalOnClass(value = { BusBridge.class, JsonMapper.class },
		name = "org.springframework.boot.EnvironmentPostProcessor")
@ConditionalOnProperty(name = "spring.cloud.bus.enabled", matchIfMissing = true)
@Conditional(GossipBusAutoConfiguration.OnNoBinder.class)
@ConditionalOnMissingBean(BusBridge.class)
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
@Import(LateBeansRegistrar.class)
public final class GossipBusAutoConfiguration {

	@Bean
	Broadcast gossipBusBroadcast(GossipClusterService cluster, LateBeans lateBeans, GossipProperties properties) {
		return new Broadcast(FeatureNode.of(cluster), new Channel("bus"), ChannelPolicy.forEvents("bus events"),
				lateBeans.converter(), properties.getDistribution().getMaxMessageSize());
	}

	@Bean
	GossipBusBridge gossipBusBridge(@Qualifier("gossipBusBroadcast") Broadcast broadcast,
			ObjectProvider<JsonMapper> mapper, LateBeans lateBeans, ObjectProvider<BusConsumer> consumer,
			ConfigurableListableBeanFactory beans, Environment environment) throws IOException {
		return new GossipBusBridge(broadcast, lateBeans.mapper(() -> mapper.getIfUnique(JsonMapper::shared)),
				BusEventTypes.of(beans), consumer::getObject, environment);
	}

	static class OnNoBinder implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return !context.getResourceLoader().getResource("classpath:META-INF/spring.binders").exists();
		}

	}

}
