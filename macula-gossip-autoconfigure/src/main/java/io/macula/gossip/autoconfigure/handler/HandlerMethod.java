package io.macula.gossip.autoconfigure.handler;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ReflectionUtils;

/**
 * Adapts a bean method to a message handler. The bean is looked up for each message, so
 * it may be lazy or have any scope.
 */
final class HandlerMethod implements GossipMessageHandler {

	private final BeanFactory beans;

	private final String bean;

	private final Method method;

	private final Type[] parameters;

	private final @Nullable ReactiveMethod reactive;

	HandlerMethod(BeanFactory beans, String bean, Method method, Type[] parameters, @Nullable ReactiveMethod reactive) {
		this.beans = beans;
		this.bean = bean;
		this.method = method;
		this.parameters = parameters;
		this.reactive = reactive;
	}

	/**
	 * Create a handler for a method.
	 * @param beans the bean factory
	 * @param bean the name of the bean
	 * @param type the bean's class, used to resolve the method's type variables
	 * @param method the method, in a form that can be invoked on the bean
	 * @return the handler
	 * @throws InvalidGossipHandlerException if the method is not a valid handler
	 */
	static HandlerMethod of(BeanFactory beans, String bean, Class<?> type, Method method) {
		Type[] parameters = Arrays.copyOf(method.getGenericParameterTypes(), ReactiveMethod.parameterCount(method));
		int payloads = 0;
		int senders = 0;
		for (int index = 0; index < parameters.length; index++) {
			parameters[index] = GenericTypeResolver.resolveType(parameters[index], type);
			if (parameters[index] == NodeName.class) {
				senders++;
			}
			else {
				payloads++;
			}
		}
		boolean fits = payloads <= 1 && senders <= 1;
		if (!fits || Modifier.isStatic(method.getModifiers())) {
			throw new InvalidGossipHandlerException(
					"The method '%s' of the bean '%s' cannot be a @GossipHandler: it %s."
						.formatted(method.toGenericString(), bean, (fits) ? "is static" : "has too many parameters"),
					"Use an instance method with at most one payload parameter and, optionally, a NodeName parameter for the sender.");
		}
		ReactiveMethod reactive = ReactiveMethod.of(method).orElse(null);
		checkResult(bean, method, reactive);
		ReflectionUtils.makeAccessible(method);
		return new HandlerMethod(beans, bean, method, parameters, reactive);
	}

	private static void checkResult(String bean, Method method, @Nullable ReactiveMethod reactive) {
		String problem = "The method '%s' of the bean '%s' cannot be a @GossipHandler: "
			.formatted(method.toGenericString(), bean);
		Class<?> returned = method.getReturnType();
		if (reactive != null && reactive.isMultiValue()) {
			throw new InvalidGossipHandlerException(problem + "it returns a stream, and a call has one response.",
					"Return one value, for example from Flux.collectList() or Flow.toList().");
		}
		if (reactive == null && KotlinDetector.isSuspendingFunction(method)) {
			throw new InvalidGossipHandlerException(problem + "a suspend function needs further libraries.",
					ReactiveMethod.SUSPEND_ADVICE);
		}
		if (reactive == null && !CompletionStage.class.isAssignableFrom(returned)
				&& ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned) != null) {
			throw new InvalidGossipHandlerException(problem + "its return type is not supported.",
					"Return the value directly (the method may block), a CompletionStage or a Mono.");
		}
	}

	@Override
	public @Nullable Object handle(GossipMessage message) throws Exception {
		@Nullable Object[] arguments = new @Nullable Object[this.parameters.length];
		for (int index = 0; index < arguments.length; index++) {
			arguments[index] = argument(message, this.parameters[index]);
		}
		try {
			Object target = this.beans.getBean(this.bean);
			return (this.reactive != null) ? this.reactive.start(target, arguments)
					: this.method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof Exception cause) ? cause : ex;
		}
	}

	private static @Nullable Object argument(GossipMessage message, Type type) {
		if (type == NodeName.class) {
			return message.node();
		}
		return (type == GossipMessage.class) ? message : message.body(type);
	}

	@Override
	public String toString() {
		return "'%s' of the bean '%s'".formatted(this.method.toGenericString(), this.bean);
	}

}
