package io.macula.gossip.leader;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

import io.macula.gossip.concurrent.OwnedThreads;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs {@link LeaderOnly} methods on the leader and skips them elsewhere. A method that
 * plain Spring would run at every start is made up once when this instance becomes the
 * leader. Thread-safe.
 */
final class LeaderJobs implements MethodInterceptor {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Supplier<Leadership> leadership;

	/**
	 * Finds the scheduler that {@code @Scheduled} uses.
	 */
	private final TaskSchedulerRouter scheduler = new TaskSchedulerRouter();

	private final OwnedThreads threads = new OwnedThreads();

	private final ExecutorService startUpTasks = Executors
		.newSingleThreadExecutor(this.threads.daemons("gossip-leader-start-up-"));

	/**
	 * The jobs that can be made up, by bean and method.
	 */
	private final Map<Object, Map<Method, Job>> jobs = new IdentityHashMap<>();

	private final Map<Method, Optional<FirstRun>> firstRuns = new ConcurrentHashMap<>();

	private final LongAdder skipped = new LongAdder();

	LeaderJobs(BeanFactory beans) {
		this.leadership = SingletonSupplier.of(() -> beans.getBean(Leadership.class));
		this.scheduler.setBeanFactory(beans);
	}

	long skipped() {
		return this.skipped.sum();
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Job job = jobOf(invocation);
		if (!begin()) {
			this.skipped.increment();
			if (job != null && invocation instanceof ProxyMethodInvocation proxied) {
				job.skipped(proxied.invocableClone());
				// The grant may have come meanwhile
				if (this.leadership.get().isLeader()) {
					submit(job);
				}
			}
			return null;
		}
		try {
			if (job == null || job.beginRegularRun()) {
				return invocation.proceed();
			}
			this.skipped.increment();
			return null;
		}
		finally {
			end();
		}
	}

	/**
	 * This instance has become the leader.
	 */
	void granted() {
		List<Job> all;
		synchronized (this.jobs) {
			all = this.jobs.values().stream().flatMap((methods) -> methods.values().stream()).toList();
		}
		all.stream().filter(Job::isDue).forEach(this::submit);
	}

	void close() {
		this.threads.shutDown(this.startUpTasks);
		this.scheduler.destroy();
	}

	private @Nullable Job jobOf(MethodInvocation invocation) {
		Object bean = Objects.requireNonNull(invocation.getThis());
		Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(), bean.getClass());
		FirstRun firstRun = this.firstRuns.computeIfAbsent(method, FirstRun::of).orElse(null);
		if (firstRun == null) {
			return null;
		}
		synchronized (this.jobs) {
			return this.jobs.computeIfAbsent(bean, (key) -> new LinkedHashMap<>())
				.computeIfAbsent(method, (key) -> new Job(method, firstRun));
		}
	}

	private void submit(Job job) {
		try {
			if (job.firstRun.scheduled()) {
				this.scheduler.schedule(job, Instant.now());
			}
			else {
				this.startUpTasks.execute(job);
			}
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Not making up a run, because the application is stopping", ex);
		}
	}

	private boolean begin() {
		Leadership leadership = this.leadership.get();
		return (leadership instanceof GossipLeadership election) ? election.beginJob() : leadership.isLeader();
	}

	private void end() {
		if (this.leadership.get() instanceof GossipLeadership election) {
			election.endJob();
		}
	}

	/**
	 * One method of one bean. Running it makes up the skipped call, if that is still due.
	 */
	private final class Job implements SchedulingAwareRunnable {

		private final Method method;

		private final FirstRun firstRun;

		private @Nullable MethodInvocation due;

		private boolean hasRun;

		private boolean makingUp;

		Job(Method method, FirstRun firstRun) {
			this.method = method;
			this.firstRun = firstRun;
		}

		synchronized void skipped(MethodInvocation invocation) {
			this.due = this.hasRun ? null : invocation;
		}

		synchronized boolean isDue() {
			return this.due != null;
		}

		/**
		 * Return whether a call may proceed. While a run is made up, it stands for the
		 * regular one.
		 */
		synchronized boolean beginRegularRun() {
			this.hasRun = true;
			this.due = null;
			return !this.makingUp;
		}

		@Override
		public @Nullable String getQualifier() {
			return this.firstRun.scheduler();
		}

		@Override
		public void run() {
			if (!begin()) {
				return;
			}
			try {
				MethodInvocation invocation = takeDue();
				if (invocation != null) {
					makeUp(invocation);
				}
			}
			finally {
				end();
			}
		}

		private synchronized @Nullable MethodInvocation takeDue() {
			MethodInvocation invocation = this.due;
			if (invocation != null) {
				beginRegularRun();
				this.makingUp = true;
			}
			return invocation;
		}

		private void makeUp(MethodInvocation invocation) {
			try {
				invocation.proceed();
			}
			catch (Throwable ex) {
				logger.error(
						"The @LeaderOnly method %s failed".formatted(ClassUtils.getQualifiedMethodName(this.method)),
						ex);
			}
			finally {
				synchronized (this) {
					this.makingUp = false;
				}
			}
		}

	}

}
