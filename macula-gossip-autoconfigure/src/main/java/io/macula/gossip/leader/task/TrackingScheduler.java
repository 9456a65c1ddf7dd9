package io.macula.gossip.leader.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronTrigger;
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

	private final Predicate<Runnable> exempt;

	private TrackingScheduler(TaskScheduler target, TrackedTasks tasks, Predicate<Runnable> exempt) {
		this.target = target;
		this.tasks = tasks;
		this.exempt = exempt;
	}

	/**
	 * Wrap a registrar's scheduler before the application's configurers, which may
	 * schedule at once, and again after them, because they may replace it. No order comes
	 * after a configurer that has none, but a registered singleton does.
	 * @param exempt tests for a task that must reach the scheduler as it is
	 */
	public static void install(SingletonBeanRegistry beans, TrackedTasks tasks, Predicate<Runnable> exempt) {
		SchedulingConfigurer last = (registrar) -> {
			TaskScheduler scheduler = registrar.getScheduler();
			if (scheduler != null && !(scheduler instanceof TrackingScheduler)) {
				registrar.setTaskScheduler(new TrackingScheduler(scheduler, tasks, exempt));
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
		if (isLeftAlone(body)) {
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
		if (body.getClass().getEnclosingClass() != Task.class) {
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
		if (isLeftAlone(body)) {
			return schedule.apply(body);
		}
		return submit(add(body, Objects.toString(period, "once"), new Schedule(null, period)), body, schedule::apply);
	}

	/**
	 * An application's scheduler can be a decorator around an earlier wrapper.
	 */
	private boolean isLeftAlone(Runnable body) {
		return body instanceof Adapter || this.exempt.test(body);
	}

	private TrackedTask add(Runnable body, String when, Schedule schedule) {
		String description = StringUtils.truncate(LOCAL.matcher(body.toString()).replaceAll(""), MAX_DESCRIPTION);
		return this.tasks.add(new TaskName(description + " " + when), schedule, (run) -> run.execute(body),
				(late) -> this.target.schedule(new Adapter(body, late), Instant.EPOCH));
	}

	private @Nullable ScheduledFuture<?> submit(TrackedTask task, Runnable body,
			Function<Runnable, @Nullable ScheduledFuture<?>> schedule) {
		ScheduledFuture<?> future = null;
		try {
			future = schedule.apply(new Adapter(body, task::run));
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

	/**
	 * Shows a scheduler what it would see of the task itself.
	 *
	 * @param body the task
	 * @param action runs in its place
	 */
	private record Adapter(Runnable body, Runnable action) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			this.action.run();
		}

		@Override
		public @Nullable String getQualifier() {
			return (this.body instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
		}

		@Override
		public boolean isLongLived() {
			return this.body instanceof SchedulingAwareRunnable aware && aware.isLongLived();
		}

		@Override
		public String toString() {
			return this.body.toString();
		}

	}

}
