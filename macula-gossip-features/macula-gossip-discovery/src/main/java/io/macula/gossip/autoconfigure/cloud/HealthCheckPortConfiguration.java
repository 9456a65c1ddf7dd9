package io.macula.gossip.autoconfigure.cloud;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cloud.GossipDiscoveryClient;
import io.macula.gossip.cloud.GossipReactiveDiscoveryClient;
import io.macula.gossip.cloud.HealthCheckedInstance;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Primary;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.function.SingletonSupplier;

/**
 * Part of LoadBalancer's context for each service with a {@code health-check.port}. Only
 * there do the discovery clients return a {@link HealthCheckedInstance}. It has no
 * {@code @Configuration}, so that no component scan finds it. It is public for the code
 * that AOT processing generates.
 */
@Conditional(HealthCheckPortConfiguration.OnHealthCheckPort.class)
public class HealthCheckPortConfiguration {

	@Bean
	@Primary
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	@ConditionalOnBean(GossipDiscoveryClient.class)
	DiscoveryClient gossipHealthCheckedClient(ApplicationContext context) {
		return new BlockingClient(() -> Objects.requireNonNull(context.getParent()).getBean(DiscoveryClient.class));
	}

	@Bean
	@Primary
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	@ConditionalOnBean(GossipReactiveDiscoveryClient.class)
	ReactiveDiscoveryClient gossipHealthCheckedReactiveClient(ApplicationContext context) {
		return new ReactiveClient(
				() -> Objects.requireNonNull(context.getParent()).getBean(ReactiveDiscoveryClient.class));
	}

	static class OnHealthCheckPort implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			String service = LoadBalancerClientFactory.getName(context.getEnvironment());
			Binder binder = Binder.get(context.getEnvironment());
			return Stream.of("", "clients." + service + ".")
				.map((client) -> ConfigurationPropertyName
					.adapt("spring.cloud.loadbalancer." + client + "health-check.port", '.'))
				.anyMatch((name) -> binder.bind(name, Bindable.of(Integer.class)).isBound());
		}

	}

	private static final class BlockingClient implements DiscoveryClient {

		private final Supplier<DiscoveryClient> delegate;

		BlockingClient(Supplier<DiscoveryClient> delegate) {
			this.delegate = SingletonSupplier.of(delegate);
		}

		@Override
		public String description() {
			return this.delegate.get().description();
		}

		@Override
		public List<ServiceInstance> getInstances(String serviceId) {
			return this.delegate.get().getInstances(serviceId).stream().map(HealthCheckedInstance::of).toList();
		}

		@Override
		public List<String> getServices() {
			return this.delegate.get().getServices();
		}

	}

	private static final class ReactiveClient implements ReactiveDiscoveryClient {

		private final Supplier<ReactiveDiscoveryClient> delegate;

		ReactiveClient(Supplier<ReactiveDiscoveryClient> delegate) {
			this.delegate = SingletonSupplier.of(delegate);
		}

		@Override
		public String description() {
			return this.delegate.get().description();
		}

		@Override
		public Flux<ServiceInstance> getInstances(String serviceId) {
			return this.delegate.get().getInstances(serviceId).map(HealthCheckedInstance::of);
		}

		@Override
		public Flux<String> getServices() {
			return this.delegate.get().getServices();
		}

	}

}
