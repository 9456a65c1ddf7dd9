package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.concurrent.Future;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Makes the catch-up calls of {@code @Scheduled} methods with the scheduler, error
 * handler and observations that Spring uses for them. Thread-safe.
 */
@Internal
public final class JobScheduling implements SchedulingConfigurer, DisposableBean {

	private final TaskSchedulerRouter router = new TaskSchedulerRouter();

	private volatile ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();

	public JobScheduling(BeanFactory beans) {
		this.router.setBeanFactory(beans);
	}

	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		this.registrar = registrar;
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
