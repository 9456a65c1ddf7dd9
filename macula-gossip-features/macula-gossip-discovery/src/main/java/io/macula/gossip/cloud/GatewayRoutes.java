package io.macula.gossip.cloud;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.ApplicationContext;

/**
 * Detects whether the routes of Spring Cloud Gateway may depend on discovered instances,
 * based on the types of its route locator beans.
 * <p>
 * Such a gateway needs each {@code HeartbeatEvent} repeated, because overlapping route
 * refreshes can leave an outdated result. A gateway with static routes must not get the
 * repeats, because every refresh resets the state of its filters.
 */
final class GatewayRoutes {

	private static final String GATEWAY = "org.springframework.cloud.gateway.";

	private GatewayRoutes() {
	}

	/**
	 * Return whether there is a locator other than Gateway's own static ones.
	 */
	static boolean mayDependOnInstances(ApplicationContext context) {
		return Stream.of(CloudLibrary.GATEWAY_DEFINITION_LOCATOR, CloudLibrary.GATEWAY_ROUTE_LOCATOR)
			.flatMap((locator) -> Stream.ofNullable(locator.load(context.getClassLoader())))
			.flatMap((locator) -> Stream.of(context.getBeanNamesForType(locator, true, false)))
			.flatMap((name) -> typeOf(context, name).stream())
			.anyMatch((type) -> !type.startsWith(GATEWAY) || type.startsWith(GATEWAY + "discovery."));
	}

	/**
	 * A proxy's own class says nothing about the locator.
	 */
	private static Optional<String> typeOf(ApplicationContext context, String name) {
		String target = ScopedProxyUtils.getTargetBeanName(name);
		String bean = context.containsBean(target) ? target : name;
		Object singleton = (context.getAutowireCapableBeanFactory() instanceof SingletonBeanRegistry registry)
				? registry.getSingleton(bean) : null;
		Class<?> type = AopUtils.isAopProxy(singleton)
				? AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(singleton)) : context.getType(bean, false);
		return (type != null) ? Optional.of(type.getName()) : Optional.empty();
	}

}
