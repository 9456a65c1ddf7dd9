package io.macula.gossip.autoconfigure.lifecycle;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Calls a context's listeners on the current thread, even if its multicaster has an
 * executor. Spring has no public way to do that, so this uses two protected methods. If
 * they are missing or closed, the multicaster publishes in its ordinary way.
 */
@Internal
public final class DirectDelivery {

	private static final @Nullable Method LISTENERS = method(AbstractApplicationEventMulticaster.class,
			"getApplicationListeners", ApplicationEvent.class, ResolvableType.class);

	private static final @Nullable Method INVOKE = method(SimpleApplicationEventMulticaster.class, "invokeListener",
			ApplicationListener.class, ApplicationEvent.class);

	private DirectDelivery() {
	}

	private static @Nullable Method method(Class<?> type, String name, Class<?>... parameters) {
		Method method = ReflectionUtils.findMethod(type, name, parameters);
		return (method != null && method.trySetAccessible()) ? method : null;
	}

	/**
	 * Return one call for each of a context's own listeners, in their order.
	 */
	static List<Runnable> calls(ApplicationContext context, ApplicationEvent event) {
		Object multicaster = (context instanceof ConfigurableApplicationContext configurable && configurable.isActive())
				? configurable.getBeanFactory()
					.getSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
				: null;
		if (LISTENERS != null && INVOKE != null && multicaster instanceof SimpleApplicationEventMulticaster
				&& ReflectionUtils.invokeMethod(LISTENERS, multicaster, event,
						ResolvableType.forInstance(event)) instanceof Collection<?> listeners) {
			return listeners.stream()
				.<Runnable>map((listener) -> () -> ReflectionUtils.invokeMethod(INVOKE, multicaster, listener, event))
				.toList();
		}
		return (multicaster instanceof ApplicationEventMulticaster custom) ? List.of(new Multicast(custom, event))
				: List.of();
	}

	/**
	 * One call for all listeners of a multicaster that cannot call them separately.
	 */
	record Multicast(ApplicationEventMulticaster multicaster, ApplicationEvent event) implements Runnable {

		@Override
		public void run() {
			this.multicaster.multicastEvent(this.event);
		}

	}

	public static class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			Stream.of(LISTENERS, INVOKE)
				.filter(Objects::nonNull)
				.forEach((method) -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
		}

	}

}
