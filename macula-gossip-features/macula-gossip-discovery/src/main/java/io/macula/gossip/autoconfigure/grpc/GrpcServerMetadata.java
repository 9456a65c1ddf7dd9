package io.macula.gossip.autoconfigure.grpc;

import java.net.InetSocketAddress;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.metadata.ServerMetadata;
import io.macula.gossip.net.IpLiteral;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Publishes the address of the gRPC server, which starts after the node. Thread-safe.
 */
final class GrpcServerMetadata implements ServerMetadata, ApplicationListener<GrpcServerStartedEvent> {

	private final ApplicationContext context;

	private final @Nullable String host;

	private final @Nullable Integer mappedPort;

	private volatile @Nullable InetSocketAddress bound;

	GrpcServerMetadata(ApplicationContext context, GossipProperties properties) {
		this.context = context;
		// Copied, because a refresh rebinds the properties
		this.host = (properties.getDiscovery().getHost() != null) ? properties.getDiscovery().getHost()
				: properties.getAdvertisedHost();
		this.mappedPort = properties.getDiscovery().getPort();
	}

	@Override
	public void onApplicationEvent(GrpcServerStartedEvent event) {
		// An in-process server or a Unix socket has no such address
		event.getServer()
			.getListenSockets()
			.stream()
			.filter(InetSocketAddress.class::isInstance)
			.findFirst()
			.ifPresent((address) -> this.bound = (InetSocketAddress) address);
		this.context.getBeansOfType(GossipClusterService.class, false, false)
			.values()
			.forEach(GossipClusterService::refreshMetadata);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public Map<String, String> entries() {
		InetSocketAddress bound = this.bound;
		String port = (bound != null) ? String.valueOf(bound.getPort()) : servletPort();
		if (port == null) {
			return Map.of();
		}
		String host = this.host;
		if (host == null && bound != null && !bound.getAddress().isAnyLocalAddress()) {
			host = IpLiteral.withoutScope(bound.getAddress().getHostAddress());
		}
		return (host != null) ? Map.of(ServiceMetadata.GRPC_PORT, port, ServiceMetadata.GRPC_HOST, host)
				: Map.of(ServiceMetadata.GRPC_PORT, port);
	}

	private @Nullable String servletPort() {
		// The second name is that of Spring gRPC's starters for Spring Boot 3.5 and 4.0
		if (!this.context.containsBean("grpcServletRegistration") && !this.context.containsBean("grpcServlet")) {
			return null;
		}
		return (this.mappedPort != null) ? this.mappedPort.toString()
				: this.context.getEnvironment().getProperty("local.server.port");
	}

}
