package io.macula.gossip.autoconfigure.event;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.check.OpenClusterCheck;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.ContextTree;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.autoconfigure.scan.ApplicationMethods;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.event.BroadcastEventPublisher;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import io.macula.gossip.event.ReactiveEventPublisher;
import io.macula.gossip.event.SpringEventSender;
import io.macula.gossip.feature.FeatureNode;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.Environment;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for cluster events.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
@Import(LateBeansRegistrar.class)
public final class GossipEventAutoConfiguration {

	@Bean
	static ListenerTypeCollector gossipListenerTypeCollector() {
		return new ListenerTypeCollector();
	}

	@Bean
	static PayloadListenerFactory gossipPayloadListenerFactory(ListableBeanFactory beans) {
		return new PayloadListenerFactory(beans);
	}

	/**
	 * A child context has no publisher of its own, so only its parent sends an event.
	 */
	@Bean
	static SpringEventSender gossipSpringEventSender(ListableBeanFactory beans) {
		return new SpringEventSender(() -> ownPublisher(beans));
	}

	private static @Nullable BroadcastEventPublisher ownPublisher(ListableBeanFactory beans) {
		String name = "gossipClusterEventPublisher";
		return (beans.containsBeanDefinition(name) && beans.getBean(name) instanceof BroadcastEventPublisher own) ? own
				: null;
	}

	/**
	 * Spring offers a child context's listeners only to the child's own factories.
	 */
	@Bean
	ApplicationListener<ContextRefreshedEvent> gossipChildListenerScanner(ListenerTypeCollector collector,
			ApplicationContext context) {
		return new ApplicationListener<>() {

			@Override
			public void onApplicationEvent(ContextRefreshedEvent event) {
				if (event.getApplicationContext() != context) {
					ApplicationMethods.forEach(event.getApplicationContext(),
							(type, method) -> collector.register(method));
				}
			}

			@Override
			public boolean supportsAsyncExecution() {
				return false;
			}

		};
	}

	@Bean
	Broadcast gossipEventBroadcast(GossipClusterService cluster, LateBeans lateBeans, GossipProperties properties,
			ListenerTypeCollector collector, ConfigurableListableBeanFactory beans) {
		Broadcast broadcast = new Broadcast(FeatureNode.of(cluster), Channel.EVENTS, ChannelPolicy.forEvents("events"),
				lateBeans.converter(), properties.getDistribution().getMaxMessageSize());
		broadcast.startThreadsOnlyIf(() -> !collector.types().names().isEmpty()
				|| Stream.of("gossipClusterEventPublisher", "gossipReactiveClusterEventPublisher")
					.anyMatch((publisher) -> beans.getDependentBeans(publisher).length > 0));
		return broadcast;
	}

	/**
	 * Spring has offered all listeners to the collector by then.
	 */
	@Bean
	SmartInitializingSingleton gossipEventListenerCheck(GossipClusterService cluster, ListenerTypeCollector collector,
			Environment environment) {
		return () -> OpenClusterCheck.add(cluster, environment, "secret", () -> {
			Set<String> names = collector.types().names();
			return names.isEmpty() ? Optional.empty() : Optional
				.of("The listeners of the cluster events %s would miss those of other machines.".formatted(names));
		});
	}

	@Bean
	@ConditionalOnMissingBean(ClusterEventPublisher.class)
	BroadcastEventPublisher gossipClusterEventPublisher(@Qualifier("gossipEventBroadcast") Broadcast broadcast,
			ListenerTypeCollector collector, LateBeans lateBeans, ApplicationContext context,
			ObjectProvider<ObservationRegistry> observations) {
		return new BroadcastEventPublisher(broadcast, collector.types(), lateBeans.converter(),
				ContextTree.publisherOf(context), ApplicationName.of(context.getEnvironment()),
				lateBeans.registry(() -> observations.getIfUnique(() -> ObservationRegistry.NOOP)),
				Transactions.areReactive(context));
	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass({ Mono.class, ReactiveTransactionManager.class })
	@ConditionalOnSingleCandidate(GossipClusterService.class)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean
		ReactiveClusterEventPublisher gossipReactiveClusterEventPublisher(
				ObjectProvider<ClusterEventPublisher> events) {
			return new ReactiveEventPublisher(SingletonSupplier.of(events::getObject));
		}

	}

}
