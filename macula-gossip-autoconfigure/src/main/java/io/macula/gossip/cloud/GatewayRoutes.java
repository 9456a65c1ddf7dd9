package io.macula.gossip.cloud;

import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.support.OptionalClass;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ApplicationContext;

/**
 * Finds out from the types of its locators whether Spring Cloud Gateway needs repeated
 * heartbeats. Other gateways must not get them, because each resets the state of the
 * filters.
 */
final class GatewayRoutes {

	private static final String GATEWAY = "org.springframework.cloud.gateway.";

	private GatewayRoutes() {
	}

	/**
	 * Return whether there is a locator other than Gateway's own static ones.
	 */
	static boolean mayDependOnInstances(ApplicationContext context) {
		return Stream.of(OptionalClass.GATEWAY_DEFINITION_LOCATOR, OptionalClass.GATEWAY_ROUTE_LOCATOR)
			.flatMap((locator) -> Stream.ofNullable(locator.load(context.getClassLoader())))
			.flatMap((locator) -> Stream.of(context.getBeanNamesForType(locator, true, false)))
			.flatMap((name) -> typeOf(context, name).stream())
			.anyMatch((type) -> !type.startsWith(GATEWAY) || type.startsWith(GATEWAY + "discovery."));
	}

	/**
	 * A scoped proxy's own class says nothing about the locator.
	 */
	private static Optional<String> typeOf(ApplicationContext context, String name) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		Class<?> type = context.getType(context.containsBean(target) ? target : name, false);
		return (type != null) ? Optional.of(type.getName()) : Optional.empty();
	}

}
