package io.macula.gossip.concurrent;

import java.lang.reflect.Method;
import java.util.concurrent.ThreadFactory;

import org.jspecify.annotations.Nullable;

/**
 * Factories for threads that inherit nothing from the thread that starts them. A pool
 * starts its threads on a caller's, whose identity they would otherwise keep.
 * <p>
 * By default, the threads get the context class loader under which their factory was
 * created, so create it while the application starts.
 */
public final class IsolatedThreads {

	private IsolatedThreads() {
	}

	public static ThreadFactory platform() {
		return platform(Thread.currentThread().getContextClassLoader());
	}

	public static ThreadFactory platform(@Nullable ClassLoader loader) {
		return withClassLoader(loader, (task) -> new Thread(null, task, "gossip", 0, false));
	}

	/**
	 * Return a factory of virtual threads, on Java 21 or later. Spring's factory cannot
	 * turn inheritance off, and this library is compiled for Java 17.
	 */
	public static ThreadFactory virtual(String namePrefix) {
		try {
			Method ofVirtual = Thread.class.getMethod("ofVirtual");
			Class<?> type = ofVirtual.getReturnType();
			Object builder = ofVirtual.invoke(null);
			type.getMethod("name", String.class, long.class).invoke(builder, namePrefix, 1L);
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			return withClassLoader(Thread.currentThread().getContextClassLoader(),
					(ThreadFactory) type.getMethod("factory").invoke(builder));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(
					"This JVM cannot create virtual threads. Set spring.threads.virtual.enabled=false.", ex);
		}
	}

	private static ThreadFactory withClassLoader(@Nullable ClassLoader loader, ThreadFactory factory) {
		return (task) -> {
			Thread thread = factory.newThread(task);
			thread.setContextClassLoader(loader);
			thread.setPriority(Thread.NORM_PRIORITY);
			return thread;
		};
	}

}
