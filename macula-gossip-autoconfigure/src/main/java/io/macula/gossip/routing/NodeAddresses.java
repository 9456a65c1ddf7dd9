package io.macula.gossip.routing;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.LocalAddresses;
import io.macula.gossip.net.ServiceAddresses;
import org.jspecify.annotations.Nullable;

/**
 * Validates the hosts, ports and paths that a node publishes as {@link ServiceMetadata},
 * and builds its gRPC and Prometheus addresses from them. An invalid value causes an
 * {@link IllegalArgumentException} that names its key. This class must load without
 * Spring Cloud.
 */
public final class NodeAddresses {

	private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");

	private static final Pattern PATH_CHARACTERS = Pattern.compile("[\\p{L}\\p{N}._~+/-]*");

	private NodeAddresses() {
	}

	/**
	 * Return the address of a node's gRPC server, unresolved.
	 */
	public static InetSocketAddress grpc(GossipNode node) {
		checkPorts(node.metadata(), ServiceMetadata.GRPC_PORT);
		checkHosts(node.metadata(), ServiceMetadata.GRPC_HOST);
		return InetSocketAddress.createUnresolved(host(node, node.metadata().get(ServiceMetadata.GRPC_HOST)),
				Integer.parseInt(node.metadata().getOrDefault(ServiceMetadata.GRPC_PORT, "")));
	}

	/**
	 * Return the URI of a node's Prometheus endpoint, also while it is out of rotation,
	 * or {@code null} if it has no server.
	 */
	public static @Nullable URI metrics(GossipNode node) {
		Map<String, String> metadata = node.metadata();
		String port = Stream
			.of(ServiceMetadata.MANAGEMENT_PORT, ServiceMetadata.HTTP_PORT, ServiceMetadata.HTTP_INACTIVE_PORT)
			.filter(metadata::containsKey)
			.findFirst()
			.orElse(null);
		if (port == null) {
			return null;
		}
		checkPorts(metadata, port);
		checkWebAddresses(metadata);
		check(metadata, "a plain path", NodeAddresses::isPath, ServiceMetadata.PROMETHEUS_PATH);
		String webHost = metadata.get(ServiceMetadata.HTTP_HOST);
		// A management server of its own does not inherit server.address
		boolean elsewhere = port.equals(ServiceMetadata.MANAGEMENT_PORT) && webHost != null && isLoopback(webHost);
		String host = host(node, (elsewhere || metadata.containsKey(ServiceMetadata.MANAGEMENT_ADDRESS))
				? metadata.get(ServiceMetadata.MANAGEMENT_ADDRESS) : webHost);
		return URI.create("%s://%s:%s%s/%s".formatted(
				metadata.getOrDefault(ServiceMetadata.MANAGEMENT_SCHEME,
						metadata.getOrDefault(ServiceMetadata.HTTP_SCHEME, "http")),
				ServiceAddresses.toUriHost(host), metadata.get(port),
				metadata.getOrDefault(ServiceMetadata.MANAGEMENT_CONTEXT_PATH, "/actuator"),
				metadata.getOrDefault(ServiceMetadata.PROMETHEUS_PATH, "prometheus")))
			.normalize();
	}

	public static void checkPorts(Map<String, String> metadata, String... keys) {
		check(metadata, "a port from 1 to 65535",
				(port) -> PORT.matcher(port).matches() && Integer.parseInt(port) <= 65535, keys);
	}

	private static void checkHosts(Map<String, String> metadata, String... keys) {
		check(metadata, "a host name or IP address", ServiceAddresses::isHost, keys);
	}

	public static void checkWebAddresses(Map<String, String> metadata) {
		checkHosts(metadata, ServiceMetadata.HTTP_HOST, ServiceMetadata.MANAGEMENT_ADDRESS);
		check(metadata, "http or https", Set.of("http", "https")::contains, ServiceMetadata.HTTP_SCHEME,
				ServiceMetadata.MANAGEMENT_SCHEME);
		check(metadata, "a plain absolute path", (path) -> isPath(path) && (path.isEmpty() || path.startsWith("/")),
				ServiceMetadata.HTTP_CONTEXT_PATH, ServiceMetadata.MANAGEMENT_CONTEXT_PATH);
		check(metadata, "a plain path", NodeAddresses::isPath, ServiceMetadata.HEALTH_PATH);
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

	public static String host(GossipNode node) {
		return host(node, node.metadata().get(ServiceMetadata.HTTP_HOST));
	}

	private static String host(GossipNode node, @Nullable String published) {
		if (published == null) {
			return isProxied(node) ? IpLiteral.withoutScope(node.name().host())
					: IpLiteral.withoutScope(node.address().getHostAddress());
		}
		if (isLoopback(published) && !LocalAddresses.isLocal(node.address())) {
			throw new IllegalArgumentException(
					"its server listens only on the loopback interface of another machine; change server.address there, or set macula.gossip.discovery.host");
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

	private static boolean isLoopback(String host) {
		InetAddress literal = IpLiteral.parse(host.replaceAll("[\\[\\]]", ""));
		return host.equalsIgnoreCase("localhost")
				|| (literal != null && (literal.isLoopbackAddress() || literal.isAnyLocalAddress()));
	}

}
