package io.macula.gossip.cloud;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

import io.macula.gossip.GossipNode;
import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.net.ServiceAddresses;
import io.macula.gossip.routing.NodeAddresses;

import org.springframework.cloud.client.ServiceInstance;

/**
 * A node's web server as a {@link ServiceInstance}. Immutable.
 *
 * @param instanceId the node's name
 * @param serviceId the node's application name
 * @param uri scheme, host and port; an IPv6 host is in brackets
 * @param metadata the node's metadata, with defaults for the management port and paths
 */
public record GossipServiceInstance(String instanceId, String serviceId, URI uri,
		Map<String, String> metadata) implements ServiceInstance {

	private static final Pattern SERVICE_ID = Pattern.compile("[\\p{L}\\p{N}._ -]+");

	/**
	 * Describe a node that has an application name and a port.
	 * @throws IllegalArgumentException if its metadata is invalid. The message names the
	 * key and not the value, which is remote input
	 */
	static GossipServiceInstance of(GossipNode node, String serviceId) {
		if (!SERVICE_ID.matcher(serviceId).matches()) {
			throw new IllegalArgumentException(
					"its application name has characters other than letters, digits, spaces and . _ -");
		}
		Map<String, String> metadata = new HashMap<>(node.metadata());
		NodeAddresses.checkPorts(metadata, ServiceMetadata.HTTP_PORT, ServiceMetadata.MANAGEMENT_PORT);
		NodeAddresses.checkWebAddresses(metadata);
		String port = metadata.get(ServiceMetadata.HTTP_PORT);
		URI uri = URI.create(metadata.getOrDefault(ServiceMetadata.HTTP_SCHEME, "http") + "://"
				+ ServiceAddresses.toUriHost(NodeAddresses.host(node)) + ":" + port);
		metadata.computeIfPresent(ServiceMetadata.MANAGEMENT_ADDRESS, (key, host) -> ServiceAddresses.toUriHost(host));
		addManagementDefaults(metadata, uri.getPort());
		// Gateway copies the metadata to its routes, and fails on all if this is text
		metadata.remove("cors");
		return new GossipServiceInstance(node.name().value(), ServiceNames.toServiceId(serviceId), uri,
				Map.copyOf(metadata));
	}

	static void addManagementDefaults(Map<String, String> metadata, int port) {
		metadata.putIfAbsent(ServiceMetadata.MANAGEMENT_PORT, String.valueOf(port));
		metadata.putIfAbsent(ServiceMetadata.MANAGEMENT_CONTEXT_PATH, "/actuator");
		metadata.putIfAbsent(ServiceMetadata.HEALTH_PATH, "health");
	}

	@Override
	public String getInstanceId() {
		return this.instanceId;
	}

	@Override
	public String getServiceId() {
		return this.serviceId;
	}

	@Override
	public String getHost() {
		return this.uri.getHost();
	}

	@Override
	public int getPort() {
		return this.uri.getPort();
	}

	@Override
	public boolean isSecure() {
		return "https".equals(getScheme());
	}

	@Override
	public String getScheme() {
		return this.uri.getScheme();
	}

	@Override
	public URI getUri() {
		return this.uri;
	}

	@Override
	public Map<String, String> getMetadata() {
		return this.metadata;
	}

	/**
	 * Describe this instance, with the credentials in its metadata masked.
	 */
	@Override
	public String toString() {
		return "GossipServiceInstance[instanceId=%s, serviceId=%s, uri=%s, metadata=%s]".formatted(this.instanceId,
				this.serviceId, this.uri, MaskedMetadata.of(this.metadata));
	}

}
