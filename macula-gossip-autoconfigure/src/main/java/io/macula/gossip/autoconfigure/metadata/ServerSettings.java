package io.macula.gossip.autoconfigure.metadata;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.feature.OptionalClass;
import io.macula.gossip.net.IpLiteral;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.context.ApplicationContext;

/**
 * Reads the settings of one context's web servers. Once the context has started, each
 * keeps its value, because Spring Cloud's refresh changes the environment but not a
 * running server. Thread-safe.
 */
final class ServerSettings {

	private final ApplicationContext context;

	private final Map<String, String> values = new ConcurrentHashMap<>();

	private volatile boolean started;

	ServerSettings(ApplicationContext context) {
		this.context = context;
	}

	ApplicationContext context() {
		return this.context;
	}

	/**
	 * Keep the values that are read from now on.
	 */
	void started() {
		this.started = true;
	}

	/**
	 * Return the port that a server has bound, or else the fixed one that it will bind,
	 * or an empty text. A random port changes when the server restarts.
	 */
	String port(String boundProperty, String property, String defaultPort) {
		String port = WebServers.isEmbedded(this.context) ? property(property, defaultPort) : "";
		return this.context.getEnvironment().getProperty(boundProperty, port.matches("[1-9]\\d*") ? port : "").strip();
	}

	/**
	 * As in Spring Boot, any SSL property that it binds turns SSL on unless
	 * {@code enabled} is false.
	 */
	String scheme(String sslPrefix, String defaultScheme) {
		return read(sslPrefix, () -> {
			Binder binder = Binder.get(this.context.getEnvironment());
			return binder.bind(sslPrefix + ".enabled", Boolean.class)
				.map((enabled) -> enabled ? "https" : "http")
				.orElseGet(() -> hasSslProperty(binder, sslPrefix) ? "https" : defaultScheme);
		});
	}

	/**
	 * A WAR can lack Spring Boot's class. Without a web server, nothing else checks the
	 * values.
	 */
	private boolean hasSslProperty(Binder binder, String prefix) {
		Class<?> ssl = OptionalClass.SERVER_SSL.load(this.context.getClassLoader());
		Bindable<?> target = (ssl != null) ? Bindable.of(ssl) : Bindable.mapOf(String.class, Object.class);
		return binder.bind(prefix, target, new IgnoreErrorsBindHandler()).isBound();
	}

	/**
	 * Return the address that a server is bound to, or an empty text for all addresses.
	 */
	String address(String property) {
		String address = property(property, "");
		InetAddress literal = IpLiteral.parse(address.replaceAll("[\\[\\]]", ""));
		return (literal != null && literal.isAnyLocalAddress()) ? "" : IpLiteral.withoutScope(address);
	}

	/**
	 * Return a path with a leading slash and without a trailing one.
	 */
	String path(String property, String defaultPath) {
		String path = property(property, defaultPath).replaceAll("^/+|/+$", "");
		return path.isEmpty() ? "" : "/" + path;
	}

	private String property(String name, String defaultValue) {
		return read(name, () -> this.context.getEnvironment().getProperty(name, defaultValue).strip());
	}

	private String read(String name, Supplier<String> current) {
		return this.started ? this.values.computeIfAbsent(name, (key) -> current.get()) : current.get();
	}

}
