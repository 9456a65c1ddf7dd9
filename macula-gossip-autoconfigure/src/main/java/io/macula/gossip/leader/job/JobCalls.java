package io.macula.gossip.leader.job;

import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.support.LogText;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Makes, skips and repeats Spring's calls of {@link LeaderOnly} methods, as
 * {@link LeaderJobs} decides. Thread-safe.
 */
public final class JobCalls {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Supplier<JobScheduling> scheduling;

	private final JobScheduling defaultScheduling;

	private final CatchUpExecutor catchUps;

	private final OwnedThreads listenerThreads = new OwnedThreads();

	private final ThreadPoolExecutor listeners = this.listenerThreads.elastic("gossip-leader-listeners-",
			Integer.MAX_VALUE);

	private final RunningJobs running;

	private final LeaderJobs jobs;

	private final NodeOffHint nodeOffHint = new NodeOffHint();

	private final KeepAlive keepAlive;

	private final ConfigurableApplicationContext context;

	private final JobStatistics statistics;

	JobCalls(ConfigurableApplicationContext context, JobStatistics statistics, RunningJobs running,
			ToIntFunction<Throwable> exitCodes) {
		this.running = running;
		this.statistics = statistics;
		BeanFactory beans = context.getBeanFactory();
		this.context = context;
		this.defaultScheduling = new JobScheduling(beans);
		this.scheduling = SingletonSupplier
			.of(() -> beans.getBeanProvider(JobScheduling.class).getIfUnique(() -> this.defaultScheduling));
		this.catchUps = new CatchUpExecutor(this.scheduling);
		this.jobs = new LeaderJobs((catchUp) -> JobGate.of(beans.getBean(Leadership.class), () -> {
			this.catchUps.keepLostTasks();
			catchUp.run();
		}), this.catchUps::execute, new RetryingExecutor(this.listeners), logger);
		// Only SpringApplication makes a context ready, without which it never leads
		boolean application = context.containsLocalBean("springApplicationArguments");
		this.keepAlive = new KeepAlive(() -> application && this.jobs.owesStartUpTasks(), exitCodes);
		// Calls that remain at shutdown are reported
		this.listeners.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
	}

	LeaderJobs jobs() {
		return this.jobs;
	}

	void declare(DeclaredJob job) {
		if (!Standalone.isRequested(this.context.getEnvironment())
				&& job.schedules().stream().anyMatch((schedule) -> schedule.scheduler() != null)) {
			this.scheduling.get().zones().apply(job, this.jobs::declare);
		}
		else {
			this.jobs.declare(job);
		}
	}

	void declareOther(String method) {
		if (this.context.getBeanProvider(Leadership.class).getIfUnique() instanceof JobGate.Source) {
			this.jobs.declareOther(method);
		}
	}

	@Nullable Object invoke(Job job, ProxyMethodInvocation call) throws Throwable {
		Caller caller = Caller.of(call);
		ListenerMethod listener = job.listener();
		NodeDown down = (listener != null && caller == Caller.CLUSTER) ? listener.departureIn(call.getArguments())
				: null;
		if (Caller.eventOf(call) instanceof NodeDownEvent event && isNoLoss(event)
				&& (down != null || this.jobs.isElectedIn(event.getCluster()))) {
			return invoke(job, caller, call, () -> {
				this.jobs.skipForNoLoss(job);
				return false;
			});
		}
		if (Caller.eventOf(call) instanceof NodeDownEvent event && event.getReason() == NodeDownReason.UNRESPONSIVE
				&& (down != null || (this.jobs.isElectedIn(event.getCluster()) && !JobFrame.isActive()))) {
			return invokeOrHold(job, caller, call, this.jobs.unlessCutOff(job, event));
		}
		if (down != null) {
			return invokeOrHold(job, caller, call, down);
		}
		if (job.reactive() == null && Caller.isMembershipListener(call)) {
			this.jobs.awaitLostLeader();
		}
		return invoke(job, caller, call, () -> begin(job, caller, call));
	}

	private boolean begin(Job job, Caller caller, ProxyMethodInvocation call) {
		Runnable repeat = () -> CatchUpFrame.run(() -> repeat(job, call));
		if (job.firstRun() == null && caller == Caller.APPLICATION
				&& this.jobs.skipsTask(job, () -> SchedulerCall.is(call), Arrays.asList(call.getArguments()), repeat)) {
			return false;
		}
		boolean begun = this.jobs.begin(job, caller, ScopedJobBeans.targetOf(Objects.requireNonNull(call.getThis())),
				repeat);
		if (begun && job.isStartUpTask()) {
			this.keepAlive.taskBegun();
		}
		else if (job.isStartUpTask()) {
			this.keepAlive.check();
		}
		return begun;
	}

	KeepAlive keepAlive() {
		return this.keepAlive;
	}

	private @Nullable Object invokeOrHold(Job job, Caller caller, ProxyMethodInvocation call, NodeDown down)
			throws Throwable {
		return invoke(job, caller, call,
				() -> this.jobs.begin(job, down, job.listener() != null, () -> resume(job, caller, call)));
	}

	/**
	 * With {@code STOPPED} the other node is alive, and the election may not know yet
	 * that this one has left. An untrusted node can have any name and metadata.
	 */
	private static boolean isNoLoss(NodeDownEvent event) {
		return event.getReason() == NodeDownReason.STOPPED
				|| (event.getSource() != null && ServiceInternals.of(event.getSource()).wasOnUntrustedMachine(event));
	}

	private @Nullable Object invoke(Job job, Caller caller, ProxyMethodInvocation call, BooleanSupplier begin)
			throws Throwable {
		return JobFrame.run(() -> proceed(job, caller, call, () -> {
			boolean begun = begin.getAsBoolean();
			if (!begun && this.jobs.isNodeOff()) {
				this.nodeOffHint.skipped(job, caller.isDirect() && SchedulerCall.isByCode(call));
			}
			return begun;
		}));
	}

	private @Nullable Object proceed(Job job, Caller caller, ProxyMethodInvocation call, BooleanSupplier begin)
			throws Throwable {
		JobRuns runs = this.statistics.of(job);
		boolean startUp = job.isStartUpRun(caller) || StartUpScope.includes(call);
		Supplier<Consumer<Boolean>> start = () -> {
			Consumer<Boolean> untrack = this.running.begin(job, caller, startUp);
			runs.begun();
			return (cancelled) -> {
				untrack.accept(cancelled);
				runs.ended();
				this.jobs.end(job, caller);
			};
		};
		ReactiveMethod reactive = job.reactive();
		if (reactive != null) {
			// Spring calls a scheduled method once, and subscribes for each run
			return reactive.guard(begin, start, () -> StartUpScope.proceed(call.invocableClone(), startUp),
					runs::completed);
		}
		if (!begin.getAsBoolean()) {
			return null;
		}
		boolean success = false;
		Consumer<Boolean> end = start.get();
		try {
			Object result = StartUpScope.proceed(call, startUp);
			success = true;
			return result;
		}
		catch (Exception ex) {
			if (caller.isDirect() || !job.isCatchingUp() || !isCutOff(job, ex)) {
				throw ex;
			}
			return null;
		}
		finally {
			runs.completed(success);
			end.accept(false);
		}
	}

	/**
	 * Return whether a thread has started the shutdown inside a job. One that has only
	 * subscribed to a job is outside it.
	 */
	public static boolean isClosingInAJob(@Nullable Thread thread) {
		return thread != null && OwnedThreads.isClosing(thread) && Stream.of(thread.getStackTrace())
			.anyMatch((frame) -> frame.getClassName().equals(JobFrame.class.getName()));
	}

	/**
	 * Continue a held call with the advice inside this one. A second pass through
	 * {@code @Async} would lose the order.
	 */
	private void resume(Job job, Caller caller, ProxyMethodInvocation call) {
		try {
			Object result = invoke(job, caller, (ProxyMethodInvocation) call.invocableClone(), () -> true);
			if (job.reactive() != null) {
				ReactiveMethod.subscribe(result).whenComplete((value, failure) -> failed(job, failure));
			}
		}
		catch (Throwable ex) {
			failed(job, ex);
		}
	}

	/**
	 * Repeat a call through the bean's proxy, so that all its advice applies.
	 */
	private void repeat(Job job, ProxyMethodInvocation call) {
		FirstRun firstRun = job.firstRun();
		if (job.reactive() == null && firstRun != null && firstRun.scheduled()) {
			this.scheduling.get().observedCall(call.getProxy(), call.getMethod()).run();
		}
		else if (firstRun != null && !firstRun.scheduled()) {
			this.keepAlive.runTask(() -> callAgain(job, call));
		}
		else {
			callAgain(job, call);
		}
	}

	/**
	 * Make a call, and log its failure.
	 * @return what it has thrown, or {@code null}
	 */
	private @Nullable Throwable callAgain(Job job, ProxyMethodInvocation call) {
		try {
			ReflectionUtils.makeAccessible(call.getMethod());
			ReactiveMethod reactive = ReactiveMethod.of(call.getMethod()).orElse(null);
			if (reactive != null) {
				reactive.start(call.getProxy(), call.getArguments())
					.whenComplete((result, failure) -> failed(job, failure));
			}
			else {
				call.getMethod().invoke(call.getProxy(), call.getArguments());
			}
			return null;
		}
		catch (ReflectiveOperationException ex) {
			Throwable failure = Objects.requireNonNullElse(ex.getCause(), ex);
			failed(job, failure);
			return failure;
		}
	}

	private void failed(Job job, @Nullable Throwable failure) {
		if (failure != null && !isCutOff(job, failure)) {
			logger.error("The @LeaderOnly method %s failed".formatted(job.name()),
					(job.listener() != null) ? LogText.sanitizeMessages(failure) : failure);
		}
	}

	/**
	 * Report a start-up task that has failed in the shutdown, which interrupts it and
	 * destroys the beans that it uses.
	 */
	private boolean isCutOff(Job job, Throwable failure) {
		boolean cutOff = job.isStartUpTask() && this.context.isClosed() && !this.context.isRunning();
		if (cutOff) {
			logger.warn(
					"This instance stopped before the @LeaderOnly start-up task %s had finished (%s). The next instance that comes to lead runs it from the start."
						.formatted(job.name(),
								NestedExceptionUtils.getMostSpecificCause(failure)
									.toString()
									.lines()
									.findFirst()
									.orElse("")));
		}
		return cutOff;
	}

	void close() {
		this.keepAlive.close();
		this.jobs.close();
		this.listenerThreads.shutDown(this.listeners);
		this.catchUps.close();
		this.defaultScheduling.destroy();
	}

}
