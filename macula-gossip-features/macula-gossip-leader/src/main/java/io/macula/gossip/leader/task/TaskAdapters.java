package io.macula.gossip.leader.task;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.concurrent.ConcurrentTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Makes what the starter schedules look like the application's own task. Tracing agents
 * and ShedLock read a task's method, and a {@link TaskDecorator} captures the state of
 * the thread that schedules it. Spring has no accessors for these, so they are read by
 * reflection.
 */
public final class TaskAdapters {

	private static final Class<?> SPRINGS_WRAPPER = new Task(() -> {
	}).getRunnable().getClass();

	private static final String ROUTE = "determineTargetScheduler";

	private TaskAdapters() {
	}

	/**
	 * Return a task without the wrapper in which Spring records its outcome.
	 */
	static Runnable unwrap(Runnable task) {
		return (isRegistered(task) && read(task, "runnable") instanceof Runnable inner) ? inner : task;
	}

	static boolean isRegistered(Runnable task) {
		return task.getClass() == SPRINGS_WRAPPER;
	}

	static boolean isAdapter(Runnable task) {
		return unwrap(task) instanceof Adapter;
	}

	/**
	 * Return what runs an action in place of a task.
	 */
	static Runnable adapt(Runnable task, Runnable action) {
		Runnable own = unwrap(task);
		Adapter adapter = (own instanceof ScheduledMethodRunnable method)
				? new Adapter(method.getTarget(), method.getMethod(), task, action)
				: new Adapter(own, Objects.requireNonNullElseGet(ClassUtils.getMethodIfAvailable(own.getClass(), "run"),
						() -> ClassUtils.getMethod(Runnable.class, "run")), task, action);
		return isRegistered(task) ? new Task(adapter).getRunnable() : adapter;
	}

	/**
	 * Decorate an action as a scheduler would if this thread gave it a task.
	 */
	static Runnable decorate(Object scheduler, Runnable task, Runnable action) {
		Method route = ReflectionUtils.findMethod(scheduler.getClass(), ROUTE, Runnable.class);
		Object target = (route != null && route.trySetAccessible())
				? ReflectionUtils.invokeMethod(route, scheduler, task) : AopProxyUtils.getSingletonTarget(scheduler);
		if (target != null) {
			return decorate(target, task, action);
		}
		return (read(scheduler, "taskDecorator") instanceof TaskDecorator decorator) ? decorator.decorate(action)
				: action;
	}

	private static @Nullable Object read(Object target, String name) {
		Field field = ReflectionUtils.findField(target.getClass(), name);
		return (field != null && field.trySetAccessible()) ? ReflectionUtils.getField(field, target) : null;
	}

	private static final class Adapter extends ScheduledMethodRunnable {

		private final Runnable task;

		private final Runnable action;

		Adapter(Object target, Method method, Runnable task, Runnable action) {
			super(target, method);
			this.task = task;
			this.action = action;
		}

		@Override
		public void run() {
			this.action.run();
		}

		@Override
		public @Nullable String getQualifier() {
			return (this.task instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
		}

		@Override
		public boolean isLongLived() {
			return this.task instanceof SchedulingAwareRunnable aware && aware.isLongLived();
		}

		@Override
		public String toString() {
			return this.task.toString();
		}

	}

	/**
	 * Lets a native image make the same look-ups.
	 */
	public static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
			hints.reflection()
				.registerType(SPRINGS_WRAPPER, (type) -> type.withField("runnable"))
				.registerType(Runnable.class, (type) -> type.withMethod("run", List.of(), ExecutableMode.INVOKE))
				.registerType(TaskSchedulerRouter.class,
						(type) -> type.withMethod(ROUTE, TypeReference.listOf(Runnable.class), ExecutableMode.INVOKE));
			Stream
				.<Class<?>>of(ThreadPoolTaskScheduler.class, SimpleAsyncTaskExecutor.class,
						ConcurrentTaskExecutor.class)
				.forEach((scheduler) -> hints.reflection()
					.registerType(scheduler, (type) -> type.withField("taskDecorator")));
		}

	}

}
