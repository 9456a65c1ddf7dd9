package io.macula.gossip.autoconfigure.beam;

import java.lang.reflect.Method;
import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.scan.AnnotatedMethods;
import io.macula.gossip.beam.GossipPhoenixPubSub;
import io.macula.gossip.beam.PhoenixListener;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.message.AsyncResults;
import io.macula.gossip.reactive.ReactiveMethod;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Subscribes the {@link PhoenixListener} methods, and warns about those that it cannot.
 */
class PhoenixListenerRegistrar implements SmartInitializingSingleton, ApplicationListener<ContextRefreshedEvent> {

	private static final Log logger = LogFactory.getLog(PhoenixListener.class);

	private final ConfigurableListableBeanFactory beans;

	PhoenixListenerRegistrar(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (AnnotatedMethods.Found<PhoenixListener> found : new AnnotatedMethods(this.beans)
			.with(PhoenixListener.class)) {
			GossipPhoenixPubSub pubSub = this.beans.getBeanProvider(GossipPhoenixPubSub.class).getIfAvailable();
			if (pubSub != null) {
				subscribe(pubSub, found);
			}
			else {
				warn(found, missingPubSubAdvice());
			}
		}
	}

	/**
	 * A child context's refresh is also published in its parent.
	 */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext child
				&& child.getBeanNamesForType(PhoenixListenerRegistrar.class, false, false).length == 0) {
			Advisory.check("a child context's listeners", () -> new AnnotatedMethods(child.getBeanFactory())
				.with(PhoenixListener.class)
				.forEach((found) -> warn(found, "It is in a child context; move the bean to the parent context.")));
		}
	}

	private String missingPubSubAdvice() {
		return (this.beans.getBeanProvider(GossipClusterService.class).getIfUnique() != null)
				? "Set macula.gossip.phoenix.pubsub, for example to MyApp.PubSub."
				: "Mark one GossipClusterService bean as @Primary, and set macula.gossip.phoenix.pubsub.";
	}

	private static void warn(AnnotatedMethods.Found<PhoenixListener> found, String advice) {
		logger.warn("The @PhoenixListener '%s' of the bean '%s' receives nothing. %s"
			.formatted(found.method().getName(), found.bean(), advice));
	}

	private void subscribe(GossipPhoenixPubSub pubSub, AnnotatedMethods.Found<PhoenixListener> found) {
		Method declared = found.method();
		String topic = resolve(found.annotation().value());
		Assert.state(
				ReactiveMethod.parameterCount(declared) == 1
						&& (declared.getReturnType() == void.class || ReactiveMethod.of(declared).isPresent()),
				() -> "The @PhoenixListener %s must have one parameter and return void or a Mono. To get the topic too, declare a PhoenixMessage."
					.formatted(declared));
		Assert.state(topic.matches("(?s)[^*]+\\*?|\\*"),
				() -> "The @PhoenixListener %s has the topic '%s'. Use a topic, or its beginning followed by *."
					.formatted(declared, topic));
		Method method = AopUtils.selectInvocableMethod(declared, this.beans.getType(found.bean()));
		ReflectionUtils.makeAccessible(method);
		ReactiveMethod reactive = ReactiveMethod.of(method).orElse(null);
		pubSub.subscribe(topic, resolve(found.annotation().event()),
				ResolvableType
					.forType(GenericTypeResolver.resolveType(declared.getGenericParameterTypes()[0], found.type())),
				(argument) -> invoke(method, reactive, this.beans.getBean(found.bean()), argument));
	}

	/**
	 * Waits for a reactive listener, which keeps its messages in order.
	 */
	@SuppressWarnings("NullAway") // JDK 17 does not read a jar's type annotations
	private static void invoke(Method method, @Nullable ReactiveMethod reactive, Object bean,
			@Nullable Object argument) {
		try {
			@Nullable Object[] arguments = { argument };
			AsyncResults.await((reactive != null) ? reactive.start(bean, arguments) : method.invoke(bean, arguments));
		}
		catch (Exception ex) {
			ReflectionUtils.handleReflectionException(ex);
		}
	}

	private String resolve(String value) {
		return Objects.requireNonNullElse(this.beans.resolveEmbeddedValue(value), "");
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
