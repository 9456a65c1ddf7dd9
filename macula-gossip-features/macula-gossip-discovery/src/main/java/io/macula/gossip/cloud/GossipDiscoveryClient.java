package io.macula.gossip.cloud;

import java.util.List;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * {@link DiscoveryClient} for the instances of a cluster.
 */
public class GossipDiscoveryClient implements DiscoveryClient {

	private final ServiceCatalog catalog;

	private final int order;

	/**
	 * Create a client.
	 * @param catalog the instances
	 * @param order the position among the application's discovery clients
	 */
	public GossipDiscoveryClient(ServiceCatalog catalog, int order) {
		this.catalog = catalog;
		this.order = order;
	}

	@Override
	public String description() {
		return "Gossip Discovery Client";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		return this.catalog.await(() -> this.catalog.instances(serviceId));
	}

	@Override
	public List<String> getServices() {
		return this.catalog.await(this.catalog::services);
	}

	@Override
	public int getOrder() {
		return this.order;
	}

}
