package io.macula.gossip.leader;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.reactive.ReactiveMethod;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs {@link LeaderOnly} methods on the leader and skips them elsewhere. A method that
 * plain Spring would run at every start is made up when this instance leads, unless it is
 * a recurring job that a leader has started since this instance joined. Thread-safe.
 */
final class LeaderJobs {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Supplier<JobGate> gate;

	private final Supplier<JobScheduling> scheduling;

	private final JobScheduling defaultScheduling;

	private final OwnedThreads threads = new OwnedThreads();

	private final ExecutorService startUpTasks = Executors
		.newSingleThreadExecutor(this.threads.daemons("gossip-leader-start-up-"));

	/**
	 * The skipped first runs, in the order in which Spring made the calls.
	 */
	private final Map<Job, SkippedCall> owed = new LinkedHashMap<>();

	private final Set<String> startedHere = ConcurrentHashMap.newKeySet();

	private final LongAdder skipped = new LongAdder();

	LeaderJobs(BeanFactory beans) {
		this.gate = SingletonSupplier.of(() -> JobGate.of(beans.getBean(Leadership.class), this::makeUp));
		this.defaultScheduling = new JobScheduling(beans);
		this.scheduling = SingletonSupplier
			.of(() -> beans.getBeanProvider(JobScheduling.class).getIfUnique(() -> this.defaultScheduling));
	}

	void declare(DeclaredJob job) {
		this.gate.get().declare(job);
	}

	long skipped() {
		return this.skipped.sum();
	}

	@Nullable Object invoke(Job job, MethodInvocation invocation) throws Throwable {
		ReactiveMethod reactive = job.reactive();
		if (reactive != null && invocation instanceof ProxyMethodInvocation proxied) {
			// Spring calls a scheduled method once, and subscribes for each run
			return reactive.guard(() -> begin(job, invocation), () -> proxied.invocableClone().proceed(),
					() -> end(job));
		}
		if (!begin(job, invocation)) {
			return null;
		}
		try {
			return invocation.proceed();
		}
		finally {
			end(job);
		}
	}

	private boolean begin(Job job, MethodInvocation invocation) {
		if (!job.admit()) {
			this.skipped.increment();
			return false;
		}
		if (!this.gate.get().begin(job.name())) {
			job.endMakingUp();
			owe(job, invocation);
			this.skipped.increment();
			return false;
		}
		this.startedHere.add(job.name());
		take(job);
		return true;
	}

	private void end(Job job) {
		this.gate.get().end(job.name());
		if (job.isMakingUp()) {
			// Behind the regular calls that became due meanwhile, which are skipped
			submit(job, job::endMakingUp, Runnable::run);
		}
	}

	private void owe(Job job, MethodInvocation invocation) {
		if (job.firstRun() != null && !isSettled(job) && invocation instanceof ProxyMethodInvocation proxied) {
			synchronized (this.owed) {
				this.owed.put(job, new SkippedCall(Objects.requireNonNull(invocation.getThis()), proxied.getProxy(),
						invocation.getMethod(), invocation.getArguments(), new AtomicBoolean()));
			}
			// Leadership may have come meanwhile
			makeUp();
		}
	}

	private boolean isSettled(Job job) {
		return this.startedHere.contains(job.name())
				|| (!job.isStartUpTask() && this.gate.get().wasStartedElsewhere(job.name()));
	}

	/**
	 * Submit the owed runs that this instance may start now.
	 */
	void makeUp() {
		Map<Job, SkippedCall> calls;
		synchronized (this.owed) {
			calls = new LinkedHashMap<>(this.owed);
		}
		boolean startUpTaskWaits = false;
		for (Map.Entry<Job, SkippedCall> call : calls.entrySet()) {
			Job job = call.getKey();
			if (isSettled(job)) {
				take(job);
			}
			else if (!this.gate.get().mayBegin(job.name())) {
				// The predecessor still runs it, and start-up tasks keep their order
				startUpTaskWaits |= job.isStartUpTask();
			}
			else if (!(startUpTaskWaits && job.isStartUpTask())
					&& call.getValue().submitted().compareAndSet(false, true)) {
				submit(job, () -> makeUp(job), this.startUpTasks);
			}
		}
	}

	private @Nullable SkippedCall take(Job job) {
		synchronized (this.owed) {
			return this.owed.remove(job);
		}
	}

	/**
	 * Repeat a call through the bean's proxy, so that all its advice applies.
	 */
	private void makeUp(Job job) {
		SkippedCall call = take(job);
		if (call == null || isSettled(job)) {
			return;
		}
		job.beginMakingUp();
		if (job.reactive() == null && Objects.requireNonNull(job.firstRun()).scheduled()) {
			this.scheduling.get().observedCall(call.proxy(), call.method()).run();
			return;
		}
		try {
			ReflectionUtils.makeAccessible(call.method());
			ReactiveMethod reactive = ReactiveMethod.of(call.method()).orElse(null);
			if (reactive != null) {
				reactive.start(call.proxy(), call.arguments()).whenComplete((result, failure) -> failed(job, failure));
			}
			else {
				call.method().invoke(call.proxy(), call.arguments());
			}
		}
		catch (ReflectiveOperationException ex) {
			failed(job, Objects.requireNonNullElse(ex.getCause(), ex));
		}
	}

	private static void failed(Job job, @Nullable Throwable failure) {
		if (failure != null) {
			logger.error("The @LeaderOnly method %s failed".formatted(job.name()), failure);
		}
	}

	/**
	 * Run a task on a job's scheduler, or on another executor if it is not scheduled.
	 */
	private void submit(Job job, Runnable task, Executor otherwise) {
		FirstRun firstRun = Objects.requireNonNull(job.firstRun());
		try {
			if (firstRun.scheduled()) {
				this.scheduling.get().execute(firstRun.scheduler(), task);
			}
			else {
				otherwise.execute(task);
			}
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Not making up a run, because the application is stopping", ex);
		}
	}

	/**
	 * A bean is being destroyed, so its runs are no longer owed.
	 */
	void forget(Object bean) {
		Object target = ScopedJobBeans.targetOf(bean);
		synchronized (this.owed) {
			this.owed.values().removeIf((call) -> ScopedJobBeans.targetOf(call.bean()) == target);
		}
	}

	void close() {
		this.threads.shutDown(this.startUpTasks);
		this.defaultScheduling.destroy();
	}

	private record SkippedCall(Object bean, Object proxy, Method method, @Nullable Object[] arguments,
			AtomicBoolean submitted) {
	}

}
