package io.macula.gossip.cloud;

import java.net.URI;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.ServiceMetadata;

import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * This node as a {@link Registration}, whether it is ready or not. Until the node has
 * joined, its address is not known, and it has the host {@code localhost} and the port 0.
 */
public class GossipRegistration implements Registration {

	private final GossipClusterService cluster;

	private final String serviceId;

	/**
	 * Create a registration.
	 * @param cluster the cluster
	 * @param serviceId the application's name
	 */
	public GossipRegistration(GossipClusterService cluster, String serviceId) {
		this.cluster = cluster;
		this.serviceId = serviceId;
	}

	private GossipServiceInstance instance() {
		return this.cluster.getTrustedNodes()
			.stream()
			.filter((node) -> node.name().equals(this.cluster.getNodeName())
					&& node.metadata().containsKey(ServiceMetadata.HTTP_PORT))
			.findFirst()
			.map((node) -> GossipServiceInstance.of(node, this.serviceId))
			.orElseGet(() -> new GossipServiceInstance(this.serviceId, this.serviceId, URI.create("http://localhost:0"),
					Map.of()));
	}

	@Override
	public String getServiceId() {
		return this.serviceId;
	}

	@Override
	public String getInstanceId() {
		return instance().getInstanceId();
	}

	@Override
	public String getHost() {
		return instance().getHost();
	}

	@Override
	public int getPort() {
		return instance().getPort();
	}

	@Override
	public boolean isSecure() {
		return instance().isSecure();
	}

	@Override
	public String getScheme() {
		return instance().getScheme();
	}

	@Override
	public URI getUri() {
		return instance().getUri();
	}

	@Override
	public Map<String, String> getMetadata() {
		return instance().getMetadata();
	}

}
