package io.macula.gossip.autoconfigure.metadata;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Internal;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.net.ServiceAddresses;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Describes the running web server as {@link ServiceMetadata}. A node that starts before
 * the servers publishes their ports if those are fixed.
 */
@Internal
public final class WebServerMetadata implements ApplicationListener<ContextRefreshedEvent> {

	private final WebServers servers;

	/** Those of the context with the web server: the owner, or one of its children. */
	private final AtomicReference<ServerSettings> settings;

	private final @Nullable String host;

	private final @Nullable Integer port;

	public WebServerMetadata(ApplicationContext context, @Nullable String host, @Nullable Integer port,
			@Nullable String advertisedHost) {
		this.servers = new WebServers(context);
		this.settings = new AtomicReference<>(new ServerSettings(context));
		this.host = (host != null) ? host : advertisedHost;
		this.port = port;
		if (host != null && !ServiceAddresses.isHost(host)) {
			throw new GossipConfigurationException("discovery.host",
					"'%s' is not a host name or IP address.".formatted(this.host),
					host.contains("_")
							? "Use the host's IP address, or a name without an underscore, such as a Docker network alias."
							: "Use only the host, without scheme, port or path.");
		}
		if (this.port != null && (this.port < 1 || this.port > 65535)) {
			throw new GossipConfigurationException("discovery.port", this.port + " is not a valid TCP port.",
					"Use a port from 1 to 65535, or remove the property.");
		}
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		ApplicationContext context = event.getApplicationContext();
		this.servers.started(context);
		if (this.servers.isPublished(context)) {
			settingsOf(context).started();
			// Read them before a refresh can change them. A publication reports a
			// failure.
			Advisory.check("the settings of the web server", this::get);
		}
	}

	private ServerSettings settingsOf(ApplicationContext context) {
		return this.settings
			.updateAndGet((known) -> (known.context() == context) ? known : new ServerSettings(context));
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	public WebServers servers() {
		return this.servers;
	}

	public Map<String, String> get() {
		ApplicationContext published = this.servers.published();
		if (published == null) {
			return Map.of();
		}
		ServerSettings server = settingsOf(published);
		String serverPort = server.port("local.server.port", "server.port", "8080");
		if (serverPort.isEmpty() && this.port == null) {
			return Map.of();
		}
		Map<String, String> metadata = new HashMap<>();
		String scheme = server.scheme("server.ssl", "http");
		boolean servlet = published.containsBean("servletContext");
		String contextPath = isInContainer(published) ? published.getApplicationName()
				: server.path(servlet ? "server.servlet.context-path" : "spring.webflux.base-path", "");
		// A server that is turned off reports the port -1
		put(metadata, ServiceMetadata.HTTP_PORT, (this.port != null) ? this.port.toString() : serverPort, "-1");
		put(metadata, ServiceMetadata.HTTP_HOST, (this.host != null) ? this.host : server.address("server.address"),
				"");
		put(metadata, ServiceMetadata.HTTP_SCHEME, scheme, "http");
		put(metadata, ServiceMetadata.HTTP_CONTEXT_PATH, contextPath, "");
		String managementPort = server.port("local.management.port", "management.server.port", "");
		String managementPath = contextPath + (servlet ? server.path("spring.mvc.servlet.path", "") : "");
		if (!managementPort.isEmpty() && !managementPort.equals(serverPort)) {
			managementPath = server.path("management.server.base-path", "");
			metadata.put(ServiceMetadata.MANAGEMENT_PORT, managementPort);
			put(metadata, ServiceMetadata.MANAGEMENT_SCHEME, server.scheme("management.server.ssl", scheme), scheme);
			put(metadata, ServiceMetadata.MANAGEMENT_ADDRESS,
					(this.host != null) ? "" : server.address("management.server.address"), "");
		}
		put(metadata, ServiceMetadata.MANAGEMENT_CONTEXT_PATH,
				managementPath + server.path("management.endpoints.web.base-path", "/actuator"), "/actuator");
		put(metadata, ServiceMetadata.HEALTH_PATH,
				server.path("management.endpoints.web.path-mapping.health", "/health").replaceFirst("^/", ""),
				"health");
		put(metadata, ServiceMetadata.PROMETHEUS_PATH,
				server.path("management.endpoints.web.path-mapping.prometheus", "/prometheus").replaceFirst("^/", ""),
				"prometheus");
		return metadata;
	}

	/**
	 * Return whether the application is a WAR in a stand-alone servlet container.
	 */
	public static boolean isInContainer(ApplicationContext context) {
		return context.containsBean("servletContext") && !WebServers.isEmbedded(context)
				&& !context.getEnvironment().containsProperty("local.server.port");
	}

	private static void put(Map<String, String> metadata, String key, String value, String defaultValue) {
		if (!value.equals(defaultValue)) {
			metadata.put(key, value);
		}
	}

}
