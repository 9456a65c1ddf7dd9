package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Makes the catch-up calls of {@code @Scheduled} methods with the scheduler, error
 * handler and observations that Spring uses for them, and finds the schedulers of cron
 * jobs. Thread-safe.
 */
@Internal
public final class JobScheduling
		implements SchedulingConfigurer, ApplicationListener<ContextRefreshedEvent>, DisposableBean {

	private final BeanFactory beans;

	private final Router router = new Router();

	private final SchedulerZones zones = new SchedulerZones(this::schedulerOf);

	private final AtomicBoolean configured = new AtomicBoolean();

	private final AtomicBoolean refreshed = new AtomicBoolean();

	private volatile ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();

	public JobScheduling(BeanFactory beans) {
		this.beans = beans;
		this.router.setBeanFactory(beans);
	}

	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		this.registrar = registrar;
		stepDone(this.configured);
	}

	/**
	 * Spring's own listener schedules the jobs. It is a post-processor, and so comes
	 * before this one.
	 */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		if (event.getApplicationContext() instanceof ConfigurableApplicationContext context
				&& context.getBeanFactory() == this.beans) {
			stepDone(this.refreshed);
		}
	}

	/**
	 * With an asynchronous multicaster, either step can be the last.
	 */
	private void stepDone(AtomicBoolean step) {
		step.set(true);
		if (this.configured.get() && this.refreshed.get()) {
			this.zones.schedulersChosen();
		}
	}

	SchedulerZones zones() {
		return this.zones;
	}

	private TaskScheduler schedulerOf(String qualifier) {
		TaskScheduler scheduler = this.registrar.getScheduler();
		return (scheduler == null || scheduler.getClass() == TaskSchedulerRouter.class)
				? this.router.targetOf(qualifier) : scheduler;
	}

	Runnable observedCall(Object bean, Method method) {
		return new ScheduledMethodRunnable(bean, method, null, this.registrar::getObservationRegistry);
	}

	/**
	 * Run a task behind those that are due on a scheduler.
	 * @param qualifier names the scheduler; empty for the default one
	 * @return its future, which a mocked scheduler does not have
	 */
	@Nullable Future<?> execute(String qualifier, Runnable task) {
		TaskScheduler scheduler = this.registrar.getScheduler();
		return ((scheduler != null) ? scheduler : this.router).schedule(new Qualified(qualifier, task), Instant.now());
	}

	@Override
	public void destroy() {
		this.router.destroy();
	}

	/**
	 * Spring's router does not pass on the clock of its targets.
	 */
	private static final class Router extends TaskSchedulerRouter {

		TaskScheduler targetOf(String qualifier) {
			return determineTargetScheduler(new Qualified(qualifier, () -> {
			}));
		}

	}

	private record Qualified(String qualifier, Runnable task) implements SchedulingAwareRunnable {

		@Override
		public String getQualifier() {
			return this.qualifier;
		}

		@Override
		public void run() {
			this.task.run();
		}

	}

}
