package io.macula.gossip.autoconfigure;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.ServiceAddresses;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Describes the running web server as {@link ServiceMetadata}. A node that starts before
 * the servers publishes their ports if those are fixed.
 */
final class WebServerMetadata implements ApplicationListener<ContextRefreshedEvent> {

	private final WebServers servers;

	/** The context with the web server: the owner, or one of its children. */
	private volatile ApplicationContext context;

	private final @Nullable String host;

	private final @Nullable Integer port;

	WebServerMetadata(ApplicationContext context, GossipProperties.Discovery properties,
			@Nullable String advertisedHost) {
		this.servers = new WebServers(context);
		this.context = context;
		this.host = (properties.getHost() != null) ? properties.getHost() : advertisedHost;
		this.port = properties.getPort();
		if (properties.getHost() != null && !ServiceAddresses.isHost(properties.getHost())) {
			throw new GossipConfigurationException("discovery.host",
					"'%s' is not a host name or IP address.".formatted(this.host),
					"Use only the host, without scheme, port or path.");
		}
		if (this.port != null && (this.port < 1 || this.port > 65535)) {
			throw new GossipConfigurationException("discovery.port", this.port + " is not a valid TCP port.",
					"Use a port from 1 to 65535, or remove the property.");
		}
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		this.servers.started(event.getApplicationContext());
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	WebServers servers() {
		return this.servers;
	}

	Map<String, String> get() {
		ApplicationContext published = this.servers.published();
		if (published == null) {
			return Map.of();
		}
		this.context = published;
		String serverPort = property("local.server.port",
				WebServers.isEmbedded(this.context) ? fixedPort("server.port", "8080") : "");
		if (serverPort.isEmpty() && this.port == null) {
			return Map.of();
		}
		Map<String, String> metadata = new HashMap<>();
		String scheme = scheme("server.ssl", "http");
		boolean servlet = this.context.containsBean("servletContext");
		String contextPath = isInContainer(this.context) ? this.context.getApplicationName()
				: path(servlet ? "server.servlet.context-path" : "spring.webflux.base-path", "");
		// A server that is turned off reports the port -1
		put(metadata, ServiceMetadata.HTTP_PORT, (this.port != null) ? this.port.toString() : serverPort, "-1");
		put(metadata, ServiceMetadata.HTTP_HOST, (this.host != null) ? this.host : address("server.address"), "");
		put(metadata, ServiceMetadata.HTTP_SCHEME, scheme, "http");
		put(metadata, ServiceMetadata.HTTP_CONTEXT_PATH, contextPath, "");
		String managementPort = property("local.management.port",
				WebServers.isEmbedded(this.context) ? fixedPort("management.server.port", "") : "");
		String managementPath = contextPath + (servlet ? path("spring.mvc.servlet.path", "") : "");
		if (!managementPort.isEmpty() && !managementPort.equals(serverPort)) {
			managementPath = path("management.server.base-path", "");
			metadata.put(ServiceMetadata.MANAGEMENT_PORT, managementPort);
			put(metadata, ServiceMetadata.MANAGEMENT_SCHEME, scheme("management.server.ssl", scheme), scheme);
			put(metadata, ServiceMetadata.MANAGEMENT_ADDRESS,
					(this.host != null) ? "" : address("management.server.address"), "");
		}
		put(metadata, ServiceMetadata.MANAGEMENT_CONTEXT_PATH,
				managementPath + path("management.endpoints.web.base-path", "/actuator"), "/actuator");
		put(metadata, ServiceMetadata.HEALTH_PATH,
				path("management.endpoints.web.path-mapping.health", "/health").replaceFirst("^/", ""), "health");
		put(metadata, ServiceMetadata.PROMETHEUS_PATH,
				path("management.endpoints.web.path-mapping.prometheus", "/prometheus").replaceFirst("^/", ""),
				"prometheus");
		return metadata;
	}

	/**
	 * Return whether the application is a WAR in a stand-alone servlet container.
	 */
	static boolean isInContainer(ApplicationContext context) {
		return context.containsBean("servletContext") && !WebServers.isEmbedded(context)
				&& !context.getEnvironment().containsProperty("local.server.port");
	}

	private String fixedPort(String name, String defaultPort) {
		String port = property(name, defaultPort);
		return port.matches("[1-9]\\d*") ? port : "";
	}

	private static void put(Map<String, String> metadata, String key, String value, String defaultValue) {
		if (!value.equals(defaultValue)) {
			metadata.put(key, value);
		}
	}

	/**
	 * As in Spring Boot, any SSL property turns SSL on unless {@code enabled} is false.
	 */
	private String scheme(String sslPrefix, String defaultScheme) {
		Binder binder = Binder.get(this.context.getEnvironment());
		if (!binder.bind(sslPrefix, Bindable.mapOf(String.class, Object.class)).isBound()) {
			return defaultScheme;
		}
		return binder.bind(sslPrefix + ".enabled", Boolean.class).orElseGet(() -> true) ? "https" : "http";
	}

	/**
	 * Return the address that a server is bound to, or an empty text for all addresses.
	 */
	private String address(String property) {
		String address = property(property, "");
		InetAddress literal = IpLiteral.parse(address.replaceAll("[\\[\\]]", ""));
		return (literal != null && literal.isAnyLocalAddress()) ? "" : IpLiteral.withoutScope(address);
	}

	/**
	 * Return a path with a leading slash and without a trailing one.
	 */
	private String path(String property, String defaultPath) {
		String path = property(property, defaultPath).replaceAll("^/+|/+$", "");
		return path.isEmpty() ? "" : "/" + path;
	}

	private String property(String name, String defaultValue) {
		return this.context.getEnvironment().getProperty(name, defaultValue).strip();
	}

}
