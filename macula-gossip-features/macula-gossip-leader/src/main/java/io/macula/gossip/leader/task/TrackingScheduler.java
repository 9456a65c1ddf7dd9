package io.macula.gossip.leader.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Wraps the scheduler of Spring's {@link ScheduledTaskRegistrar}, so that each task runs
 * as a {@link TrackedTask}. Thread-safe.
 */
public final class TrackingScheduler implements TaskScheduler {

	/** What differs between processes in a task's description. */
	private static final Pattern LOCAL = Pattern
		.compile("\\$\\$Lambda[$/][\\w$/.]*|\\$\\$SpringCGLIB\\$\\$\\d+|\\$Proxy\\d+|@\\p{XDigit}+\\b");

	private static final int MAX_DESCRIPTION = 500;

	private final TaskScheduler target;

	private final TrackedTasks tasks;

	private final ConfigurableListableBeanFactory beans;

	/** Its thread is needed only after a failover, and ends by itself. */
	private final Executor submissions = new ThreadPoolExecutor(0, 1, 100, TimeUnit.MILLISECONDS,
			new LinkedBlockingQueue<>(), lateRunThreads());

	private TrackingScheduler(TaskScheduler target, TrackedTasks tasks, ConfigurableListableBeanFactory beans) {
		this.target = target;
		this.tasks = tasks;
		this.beans = beans;
	}

	private static ThreadFactory lateRunThreads() {
		ThreadFactory isolated = IsolatedThreads.platform();
		return (task) -> {
			Thread thread = isolated.newThread(task);
			thread.setName("gossip-late-run");
			thread.setDaemon(true);
			return thread;
		};
	}

	/**
	 * Wrap a registrar's scheduler before the application's configurers, which may
	 * schedule at once, and again after them, because they may replace it. No order comes
	 * after a configurer that has none, but a registered singleton does.
	 */
	public static void install(ConfigurableListableBeanFactory beans, TrackedTasks tasks) {
		SchedulingConfigurer last = (registrar) -> {
			TaskScheduler scheduler = registrar.getScheduler();
			if (scheduler != null && !(scheduler instanceof TrackingScheduler)) {
				registrar.setTaskScheduler(new TrackingScheduler(scheduler, tasks, beans));
			}
		};
		beans.registerSingleton("gossipFirstSchedulingConfigurer", new First(last));
		beans.registerSingleton("gossipLastSchedulingConfigurer", last);
	}

	@Override
	public Clock getClock() {
		return this.target.getClock();
	}

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable body, Trigger trigger) {
		// An application's scheduler can be a decorator around an earlier wrapper
		if (TaskAdapters.isAdapter(body)) {
			return this.target.schedule(body, trigger);
		}
		// A mocked scheduler has none
		Clock clock = Objects.requireNonNullElseGet(getClock(), Clock::systemDefaultZone);
		DueTimes dueTimes = new DueTimes(trigger, clock);
		String when = (trigger instanceof CronTrigger known) ? known.getExpression() : "trigger";
		TrackedTask task = add(body, when, new Schedule(dueTimes, null));
		return submit(task, body, (tracked) -> this.target.schedule(tracked, dueTimes));
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable body, Instant start) {
		// Every new leader would repeat all that the application has ever submitted
		if (!TaskAdapters.isRegistered(body)) {
			return this.target.schedule(body, start);
		}
		return track(body, null, (task) -> this.target.schedule(task, start));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable body, Instant start, Duration period) {
		return track(body, period, (task) -> this.target.scheduleAtFixedRate(task, start, period));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable body, Duration period) {
		return track(body, period, (task) -> this.target.scheduleAtFixedRate(task, period));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable body, Instant start, Duration delay) {
		return track(body, delay, (task) -> this.target.scheduleWithFixedDelay(task, start, delay));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable body, Duration delay) {
		return track(body, delay, (task) -> this.target.scheduleWithFixedDelay(task, delay));
	}

	@SuppressWarnings("NullAway") // Only a mocked scheduler returns null here
	private ScheduledFuture<?> track(Runnable body, @Nullable Duration period,
			Function<Runnable, ScheduledFuture<?>> schedule) {
		if (TaskAdapters.isAdapter(body)) {
			return schedule.apply(body);
		}
		return submit(add(body, Objects.toString(period, "once"), new Schedule(null, period)), body, schedule::apply);
	}

	private TrackedTask add(Runnable body, String when, Schedule schedule) {
		String description = StringUtils.truncate(LOCAL.matcher(body.toString()).replaceAll(""), MAX_DESCRIPTION);
		TaskName name = new TaskName(description + " " + when);
		return this.tasks.add(sharedBean(body).map(name::ofBean).orElse(name), schedule, (run) -> run.execute(body),
				new RegistrationState(this.target, body, this.submissions)::submit);
	}

	/**
	 * Return the bean of a scheduled method that several beans have. Its description
	 * names only the declaring class.
	 */
	private Optional<String> sharedBean(Runnable body) {
		if (!(TaskAdapters.unwrap(body) instanceof ScheduledMethodRunnable method)) {
			return Optional.empty();
		}
		List<String> names = Stream
			.of(this.beans.getBeanNamesForType(method.getMethod().getDeclaringClass(), true, false))
			.filter((name) -> !ScopedProxyUtils.isScopedTarget(name))
			.toList();
		return (names.size() < 2) ? Optional.empty() : names.stream()
			.filter((name) -> this.beans.containsSingleton(name) && this.beans.getSingleton(name) == method.getTarget())
			.findFirst()
			.or(() -> Optional.of(ClassUtils.getUserClass(method.getTarget()).getName()));
	}

	private @Nullable ScheduledFuture<?> submit(TrackedTask task, Runnable body,
			Function<Runnable, @Nullable ScheduledFuture<?>> schedule) {
		ScheduledFuture<?> future = null;
		try {
			future = schedule.apply(TaskAdapters.adapt(body, task::run));
			return (future != null) ? new TaskFuture(future, task) : null;
		}
		finally {
			if (future == null) {
				this.tasks.remove(task);
			}
		}
	}

	private record First(SchedulingConfigurer configurer) implements SchedulingConfigurer, PriorityOrdered {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.configurer.configureTasks(registrar);
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

	}

}
