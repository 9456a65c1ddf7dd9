package io.macula.gossip.cloud;

import java.net.InetAddress;
import java.net.URI;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.net.ServiceAddresses;
import io.macula.gossip.routing.NodeAddresses;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.serviceregistry.Registration;

/**
 * This node as a {@link Registration}, whether it is in rotation or not. Asking for its
 * address during start-up starts the node. The port is -1 while it is not known.
 */
public class GossipRegistration implements Registration {

	private final GossipClusterService cluster;

	private final String serviceId;

	private final Runnable startNode;

	/**
	 * Create a registration.
	 * @param cluster the cluster
	 * @param serviceId the application's name
	 * @param catalog the cluster's instances
	 */
	public GossipRegistration(GossipClusterService cluster, String serviceId, ServiceCatalog catalog) {
		this.cluster = cluster;
		this.serviceId = ServiceNames.toServiceId(serviceId);
		this.startNode = catalog::startNode;
	}

	@Override
	public String getServiceId() {
		return this.serviceId;
	}

	@Override
	public @Nullable String getInstanceId() {
		this.startNode.run();
		NodeName name = this.cluster.getNodeName();
		return (name != null) ? name.value() : null;
	}

	/**
	 * Return the host that other nodes call. A node that is not running is reachable only
	 * at its configured host, or on this machine.
	 */
	@Override
	public String getHost() {
		String host = this.cluster.getMetadata().get(ServiceMetadata.HTTP_HOST);
		if (host == null) {
			this.startNode.run();
			host = this.cluster.getTrustedNodes()
				.stream()
				.filter((node) -> node.name().equals(this.cluster.getNodeName()))
				.findFirst()
				.map(NodeAddresses::host)
				.orElseGet(InetAddress.getLoopbackAddress()::getHostAddress);
		}
		return ServiceAddresses.toUriHost(host);
	}

	@Override
	public int getPort() {
		Map<String, String> metadata = this.cluster.getMetadata();
		return Integer.parseInt(metadata.getOrDefault(ServiceMetadata.HTTP_PORT,
				metadata.getOrDefault(ServiceMetadata.HTTP_INACTIVE_PORT, "-1")));
	}

	@Override
	public boolean isSecure() {
		return "https".equals(getScheme());
	}

	@Override
	public String getScheme() {
		return this.cluster.getMetadata().getOrDefault(ServiceMetadata.HTTP_SCHEME, "http");
	}

	@Override
	public URI getUri() {
		int port = getPort();
		return URI.create(getScheme() + "://" + getHost() + ((port != -1) ? ":" + port : ""));
	}

	/**
	 * Return a live view of the metadata. {@code put} and {@code remove} publish the
	 * change.
	 */
	@Override
	public Map<String, String> getMetadata() {
		return new PublishedMetadata();
	}

	private final class PublishedMetadata extends AbstractMap<String, String> {

		@Override
		public Set<Entry<String, String>> entrySet() {
			Map<String, String> metadata = new HashMap<>(GossipRegistration.this.cluster.getMetadata());
			int port = getPort();
			if (port != -1) {
				GossipServiceInstance.addManagementDefaults(metadata, port);
			}
			return Map.copyOf(metadata).entrySet();
		}

		@Override
		public @Nullable String put(String key, String value) {
			String before = get(key);
			GossipRegistration.this.cluster.putMetadata(key, value);
			return before;
		}

		@Override
		public @Nullable String remove(Object key) {
			String before = get(key);
			GossipRegistration.this.cluster.removeMetadata(key.toString());
			return before;
		}

	}

}
