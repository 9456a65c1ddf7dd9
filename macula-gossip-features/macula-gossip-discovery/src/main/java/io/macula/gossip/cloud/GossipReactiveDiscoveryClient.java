package io.macula.gossip.cloud;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.macula.gossip.feature.JoinProgress;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link ReactiveDiscoveryClient} for the instances of a cluster.
 * <p>
 * Spring Cloud's composite client takes the fastest non-empty answer, which would always
 * be this one. To keep its place in the order, this client returns nothing for a service
 * that an earlier client knows.
 */
public class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {

	private final ServiceCatalog catalog;

	private final int order;

	private final SingletonSupplier<List<ReactiveDiscoveryClient>> earlier;

	/**
	 * Create a client.
	 * @param catalog the instances
	 * @param order the position among the application's discovery clients
	 * @param clients all reactive clients of the application
	 */
	public GossipReactiveDiscoveryClient(ServiceCatalog catalog, int order,
			ObjectProvider<ReactiveDiscoveryClient> clients) {
		this.catalog = catalog;
		this.order = order;
		this.earlier = SingletonSupplier.of(() -> clients.stream()
			.filter((client) -> !(client instanceof ReactiveCompositeDiscoveryClient) && client.getOrder() < order)
			.toList());
	}

	@Override
	public String description() {
		return "Gossip Reactive Discovery Client";
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return Flux.defer(() -> (this.catalog.instances(serviceId).isEmpty() && !this.catalog.isStarting())
				? Flux.empty() : isKnownEarlier(serviceId)
					.flatMapMany((known) -> known ? Flux.empty() : await(() -> this.catalog.instances(serviceId))));
	}

	private <T> Flux<T> await(Supplier<List<T>> lookUp) {
		return Mono
			.fromFuture(() -> JoinProgress.when(() -> this.catalog.isAnswered(lookUp),
					(task, nanos) -> Schedulers.parallel().schedule(task, nanos, TimeUnit.NANOSECONDS)))
			.flatMapIterable((answered) -> lookUp.get());
	}

	private Mono<Boolean> isKnownEarlier(String serviceId) {
		return Flux.fromIterable(this.earlier.obtain())
			.flatMap((client) -> client.getInstances(serviceId).onErrorComplete())
			.hasElements();
	}

	@Override
	public Flux<String> getServices() {
		// Gateway asks during every start, and asks again when the instances change
		return Flux.defer(() -> Flux.fromIterable(this.catalog.services()));
	}

	@Override
	public int getOrder() {
		return this.order;
	}

}
