package io.macula.gossip.cloud;

import io.macula.gossip.feature.NamedClass;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * The optional libraries that service discovery knows.
 */
public enum CloudLibrary implements NamedClass {

	CONSUL("org.springframework.cloud.consul.discovery.ConsulDiscoveryProperties"),

	GATEWAY_DEFINITION_LOCATOR("org.springframework.cloud.gateway.route.RouteDefinitionLocator"),

	GATEWAY_ROUTE_LOCATOR("org.springframework.cloud.gateway.route.RouteLocator");

	private final String className;

	CloudLibrary(String className) {
		this.className = className;
	}

	@Override
	public String className() {
		return this.className;
	}

	static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			NamedClass.registerHints(values(), hints, loader);
		}

	}

}
