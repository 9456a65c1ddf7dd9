package io.macula.gossip.cloud;

import java.net.InetAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.LocalAddresses;
import io.macula.gossip.net.ServiceAddresses;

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

	private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");

	private static final Pattern PATH_CHARACTERS = Pattern.compile("[\\p{L}\\p{N}._~+/-]*");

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
		check(metadata, "a port from 1 to 65535",
				(port) -> PORT.matcher(port).matches() && Integer.parseInt(port) <= 65535, ServiceMetadata.HTTP_PORT,
				ServiceMetadata.MANAGEMENT_PORT);
		check(metadata, "a host name or IP address", ServiceAddresses::isHost, ServiceMetadata.HTTP_HOST,
				ServiceMetadata.MANAGEMENT_ADDRESS);
		check(metadata, "http or https", Set.of("http", "https")::contains, ServiceMetadata.HTTP_SCHEME,
				ServiceMetadata.MANAGEMENT_SCHEME);
		check(metadata, "a plain absolute path", (path) -> isPath(path) && (path.isEmpty() || path.startsWith("/")),
				ServiceMetadata.HTTP_CONTEXT_PATH, ServiceMetadata.MANAGEMENT_CONTEXT_PATH);
		check(metadata, "a plain path", GossipServiceInstance::isPath, ServiceMetadata.HEALTH_PATH);
		String port = metadata.get(ServiceMetadata.HTTP_PORT);
		URI uri = URI.create(metadata.getOrDefault(ServiceMetadata.HTTP_SCHEME, "http") + "://"
				+ ServiceAddresses.toUriHost(host(node)) + ":" + port);
		metadata.computeIfPresent(ServiceMetadata.MANAGEMENT_ADDRESS, (key, host) -> ServiceAddresses.toUriHost(host));
		addManagementDefaults(metadata, uri.getPort());
		// Gateway copies the metadata to its routes, and fails on all if this is text
		metadata.remove("cors");
		return new GossipServiceInstance(node.name().value(), toServiceId(serviceId), uri, Map.copyOf(metadata));
	}

	static void addManagementDefaults(Map<String, String> metadata, int port) {
		metadata.putIfAbsent(ServiceMetadata.MANAGEMENT_PORT, String.valueOf(port));
		metadata.putIfAbsent(ServiceMetadata.MANAGEMENT_CONTEXT_PATH, "/actuator");
		metadata.putIfAbsent(ServiceMetadata.HEALTH_PATH, "health");
	}

	/**
	 * Clients put the service id into a URI. Gateway loses all routes if one is invalid.
	 */
	static String toServiceId(String application) {
		return application.replace(' ', '-');
	}

	private static void check(Map<String, String> metadata, String expected, Predicate<String> valid, String... keys) {
		for (String key : keys) {
			String value = metadata.get(key);
			if (value != null && !valid.test(value)) {
				throw new IllegalArgumentException("its metadata '%s' is not %s".formatted(key, expected));
			}
		}
	}

	private static boolean isPath(String path) {
		return PATH_CHARACTERS.matcher(path).matches() && !path.contains("//") && !path.contains("..");
	}

	static String host(GossipNode node) {
		String published = node.metadata().get(ServiceMetadata.HTTP_HOST);
		if (published == null) {
			return isProxied(node) ? IpLiteral.withoutScope(node.name().host())
					: IpLiteral.withoutScope(node.address().getHostAddress());
		}
		InetAddress literal = IpLiteral.parse(published.replaceAll("[\\[\\]]", ""));
		boolean loopback = published.equalsIgnoreCase("localhost")
				|| (literal != null && (literal.isLoopbackAddress() || literal.isAnyLocalAddress()));
		if (loopback && !LocalAddresses.isLocal(node.address())) {
			throw new IllegalArgumentException(
					"its web server listens only on the loopback interface of another machine; change server.address there, or set macula.gossip.discovery.host");
		}
		return published;
	}

	/**
	 * A link through a local proxy has a loopback address, but the name has the real
	 * host. A host name need not resolve, so it is used only if the address is a proxy's
	 * own, such as Envoy's 127.0.0.6.
	 */
	private static boolean isProxied(GossipNode node) {
		String host = IpLiteral.withoutScope(node.name().host());
		String address = node.address().getHostAddress();
		return node.address().isLoopbackAddress() && (IpLiteral.parse(host) != null
				|| (ServiceAddresses.isHost(host) && address.startsWith("127.") && !address.equals("127.0.0.1")));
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

}
