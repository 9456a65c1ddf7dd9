package io.macula.gossip.autoconfigure.handler;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.autoconfigure.scan.AnnotatedMethods;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.SimpleAutowireCandidateResolver;

/**
 * Registers {@link GossipHandler} methods after all singletons are created and before a
 * service starts. Proxies, scopes and lazy beans are treated as for Spring's
 * {@code @EventListener}.
 */
public class GossipHandlers implements SmartInitializingSingleton, DisposableBean {

	private final ConfigurableListableBeanFactory beans;

	/**
	 * Actions that unregister the handlers. Without them, a service in a parent context
	 * would keep the handlers of a closed child context.
	 */
	private final List<Runnable> unregisterActions = new ArrayList<>();

	public GossipHandlers(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<Handler> handlers = new ArrayList<>();
		for (AnnotatedMethods.Found<GossipHandler> found : new AnnotatedMethods(this.beans).with(GossipHandler.class)) {
			handlers.add(new Handler(resolve(found.annotation().value()), resolve(found.annotation().cluster()),
					HandlerMethod.of(this.beans, found.bean(), found.type(), invocable(found.bean(), found.method()))));
		}
		if (!handlers.isEmpty()) {
			register(handlers);
		}
	}

	private Method invocable(String bean, Method method) {
		try {
			Class<?> type = this.beans.getType(bean);
			return (type != null) ? AopUtils.selectInvocableMethod(method, type) : method;
		}
		catch (IllegalStateException ex) {
			throw new InvalidGossipHandlerException(
					"The method '%s' cannot be a @GossipHandler: it cannot be called on the proxy of the bean '%s'."
						.formatted(method.toGenericString(), bean),
					"Make the method public and not final. If the bean has interfaces, declare the method in one of "
							+ "them or use a class-based proxy.");
		}
	}

	private String resolve(String value) {
		String resolved = this.beans.resolveEmbeddedValue(value);
		return (resolved != null) ? resolved : "";
	}

	private void register(List<Handler> handlers) {
		Collection<GossipClusterService> services = SimpleAutowireCandidateResolver
			.resolveAutowireCandidates(this.beans, GossipClusterService.class)
			.values();
		Map<GossipClusterService, Map<String, HandlerMethod>> taken = new HashMap<>();
		// An unstubbed mock has no cluster name, so any handler may refer to it
		boolean unnamed = services.stream().anyMatch((service) -> FeatureNode.of(service).name().isEmpty());
		for (Handler handler : handlers) {
			GossipClusterService service = service(handler, services);
			if (service == null && unnamed) {
				continue;
			}
			if (service == null) {
				throw unknownCluster(handler, services);
			}
			HandlerMethod other = taken.computeIfAbsent(service, (key) -> new HashMap<>())
				.put(handler.name(), handler.method());
			if (other != null) {
				throw new InvalidGossipHandlerException("Two methods handle messages to '%s': %s and %s."
					.formatted(handler.name(), other, handler.method()),
						"Change the name or the cluster of one @GossipHandler.");
			}
			register(service, handler);
		}
	}

	private void register(GossipClusterService service, Handler handler) {
		String name = handler.name();
		if (name.isEmpty() || name.codePointCount(0, name.length()) > AtomTerm.MAX_LENGTH) {
			throw new InvalidGossipHandlerException(
					"The method %s has the invalid handler name '%s'.".formatted(handler.method(), name),
					"Use a name of 1 to %d characters.".formatted(AtomTerm.MAX_LENGTH));
		}
		FeatureNode.of(service).messenger().ifPresent((messenger) -> register(messenger, handler));
	}

	private void register(GossipMessenger messenger, Handler handler) {
		String name = handler.name();
		try {
			messenger.register(name, handler.method());
			this.unregisterActions.add(() -> messenger.unregister(name));
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidGossipHandlerException("The method %s cannot handle messages to '%s': %s."
				.formatted(handler.method(), name, ex.getMessage()), "Use a different handler name.");
		}
	}

	private @Nullable GossipClusterService service(Handler handler, Collection<GossipClusterService> services) {
		if (handler.cluster().isEmpty()) {
			return this.beans.getBeanProvider(GossipClusterService.class).getIfUnique();
		}
		return services.stream()
			.filter((candidate) -> handler.cluster().equals(candidate.getCluster()))
			.findFirst()
			.orElse(null);
	}

	private static InvalidGossipHandlerException unknownCluster(Handler handler,
			Collection<GossipClusterService> services) {
		List<String> names = services.stream().map(GossipClusterService::getCluster).sorted().toList();
		return new InvalidGossipHandlerException(
				"The method %s handles messages of the cluster '%s', but this application's clusters are %s."
					.formatted(handler.method(), handler.cluster(), names),
				"Set the cluster of the @GossipHandler to one of these.");
	}

	@Override
	public void destroy() {
		this.unregisterActions.forEach(Runnable::run);
	}

	/**
	 * A handler method with its registered name and cluster.
	 */
	private record Handler(String name, String cluster, HandlerMethod method) {

	}

}
