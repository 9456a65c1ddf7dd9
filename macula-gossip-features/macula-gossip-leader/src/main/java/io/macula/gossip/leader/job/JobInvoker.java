package io.macula.gossip.leader.job;

import java.util.Objects;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.task.TaskRun;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Carries out what {@link CallAdmission} decides for an intercepted call of a
 * {@link LeaderOnly} method: it proceeds, skips the call, or makes it later. It owns the
 * threads for postponed and held calls. Thread-safe.
 */
public final class JobInvoker {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final OwnedThreads threads = new OwnedThreads();

	private final ThreadPoolExecutor startUp = this.threads.single("gossip-leader-start-up-");

	private final ThreadPoolExecutor listeners = this.threads.elastic("gossip-leader-listeners-", Integer.MAX_VALUE);

	private final CallsInProgress running;

	private final CallAdmission jobs;

	private final NodeOffHint nodeOffHint = new NodeOffHint();

	private final KeepAlive keepAlive;

	private final ConfigurableApplicationContext context;

	private final JobStatistics statistics;

	public JobInvoker(ConfigurableApplicationContext context, JobStatistics statistics, CallsInProgress running,
			ToIntFunction<Throwable> exitCodes) {
		this.running = running;
		this.statistics = statistics;
		BeanFactory beans = context.getBeanFactory();
		this.context = context;
		this.jobs = new CallAdmission((afterStep) -> JobGate.of(beans.getBean(Leadership.class), afterStep),
				this.startUp, this.listeners, System::nanoTime, logger);
		running.awaitTasksWhile(this.jobs.tasks()::arePartwayThroughAJob);

		// Only SpringApplication makes a context ready, without which it never leads
		boolean application = context.containsLocalBean("springApplicationArguments");
		this.keepAlive = new KeepAlive(() -> application && this.jobs.owesStartUpTasks(), exitCodes);
		// Calls that remain at shutdown are reported
		this.listeners.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		this.startUp.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
	}

	public CallAdmission jobs() {
		return this.jobs;
	}

	public void declareOther(String method) {
		if (this.context.getBeanProvider(Leadership.class).getIfUnique() instanceof JobGate.Source) {
			this.jobs.declareOther(method);
		}
	}

	public @Nullable Object invoke(Job job, ProxyMethodInvocation call) throws Throwable {
		Caller caller = Caller.of(call);
		if (isForNoLoss(job, caller, call)) {
			return invoke(job, caller, call, (subscriber) -> {
				this.jobs.skipForNoLoss(job);
				return false;
			});
		}
		NodeDown down = departureToHoldFor(job, caller, call);
		if (down != null) {
			return invoke(job, caller, call, (subscriber) -> this.jobs.begin(job, down, job.listener() != null,
					() -> resume(job, caller, call)));
		}
		if (job.reactive() == null && caller.delivering()) {
			this.jobs.awaitLostLeader();
		}
		return invoke(job, caller, call, (subscriber) -> begin(job, subscriber, call));
	}

	/**
	 * Return whether a call is for a {@code NodeDownEvent} that no instance should act
	 * on. With {@code STOPPED} the other node is alive, and the election may not know yet
	 * that this one has left. An untrusted node can have any name and metadata.
	 */
	private boolean isForNoLoss(Job job, Caller caller, ProxyMethodInvocation call) {
		return caller.event() instanceof NodeDownEvent event
				&& (event.getReason() == NodeDownReason.STOPPED
						|| (event.getSource() != null && FeatureNode.of(event.getSource())
							.departureOf(event)
							.trust() == Departure.Trust.UNTRUSTED_MACHINE))
				&& (listenedDeparture(job, caller, call) != null || this.jobs.isElectedIn(event.getCluster()));
	}

	/**
	 * Return the departure for which a call may be held. A listener's call is held for
	 * any departure, and any other call only for a silent node.
	 */
	private @Nullable NodeDown departureToHoldFor(Job job, Caller caller, ProxyMethodInvocation call) {
		NodeDown listened = listenedDeparture(job, caller, call);
		if (caller.event() instanceof NodeDownEvent event && event.getReason() == NodeDownReason.UNRESPONSIVE
				&& (listened != null || (this.jobs.isElectedIn(event.getCluster()) && !caller.inJob()))) {
			return this.jobs.unlessCutOff(job, event);
		}
		return listened;
	}

	private static @Nullable NodeDown listenedDeparture(Job job, Caller caller, ProxyMethodInvocation call) {
		ListenerMethod listener = job.listener();
		return (listener != null && caller.kind() == Caller.Kind.CLUSTER) ? listener.departureIn(call.getArguments())
				: null;
	}

	private boolean begin(Job job, Caller caller, ProxyMethodInvocation call) {
		TaskRun run = caller.run();
		if (run != null && run.belongsTo(this.jobs.tasks())) {
			return this.jobs.beginInRun(job, run, ReachChecks.mayBlock(), () -> holdForRun(job, caller));
		}
		boolean begun = this.jobs.begin(job, caller, ReachChecks.mayBlock(),
				ScopedJobBeans.targetOf(Objects.requireNonNull(call.getThis())),
				() -> Caller.runPostponed(() -> this.keepAlive.runTask(() -> callAgain(job, call))));
		if (job.triggers().startUpCall()) {
			if (!begun) {
				OwnedThreads.keep(this.startUp);
			}
			this.keepAlive.taskCalled(begun);
		}
		return begun;
	}

	/**
	 * Make a shutdown wait for the rest of a run, and not only for the call in progress.
	 * @return ends that wait
	 */
	private Runnable holdForRun(Job job, Caller caller) {
		Consumer<Boolean> end = (job.reactive() == null) ? this.running.begin(job, caller) : (cancelled) -> {
		};
		return () -> end.accept(false);
	}

	/**
	 * Wait until the postponed start-up tasks have run, or this instance is known not to
	 * lead.
	 */
	public void awaitStartUpTasks() {
		this.keepAlive.awaitBeforeExit();
	}

	public int startUpExitCode() {
		return this.keepAlive.exitCode();
	}

	/**
	 * Make a call, or return the publisher that does so for each subscription.
	 * @param begin decides whether it runs
	 */
	private @Nullable Object invoke(Job job, Caller caller, ProxyMethodInvocation call, Predicate<Caller> begin)
			throws Throwable {
		ReactiveMethod reactive = job.reactive();
		if (reactive == null) {
			return JobFrame.run(() -> admit(job, caller, begin) ? proceed(job, caller, call) : null);
		}
		return reactive.guard(() -> {
			Caller subscriber = caller.subscribing();
			return admit(job, subscriber, begin) ? new ReactiveMethod.Subscription(track(job, subscriber),
					() -> subscriber.proceed(job, call.invocableClone())) : null;
		}, (success) -> completed(job, success));
	}

	private boolean admit(Job job, Caller caller, Predicate<Caller> begin) {
		boolean begun = begin.test(caller);
		if (!begun && this.jobs.isNodeOff()) {
			this.nodeOffHint.skipped(job, caller.isDirect() && caller.kind() != Caller.Kind.START_UP);
		}
		return begun;
	}

	private @Nullable Object proceed(Job job, Caller caller, ProxyMethodInvocation call) throws Throwable {
		boolean success = false;
		Consumer<Boolean> end = track(job, caller);
		try {
			Object result = caller.proceed(job, call);
			success = true;
			return result;
		}
		catch (Exception ex) {
			if (caller.isLate() && caller.startsUp(job) && isCutOff(job, ex)) {
				return null;
			}
			throw ex;
		}
		finally {
			completed(job, success);
			end.accept(false);
		}
	}

	private void completed(Job job, boolean success) {
		this.statistics.of(job).completed(success);
		this.jobs.completed(job, success);
	}

	/**
	 * Note a call that has begun.
	 * @return ends it, and takes whether it was cancelled
	 */
	private Consumer<Boolean> track(Job job, Caller caller) {
		Consumer<Boolean> untrack = this.running.begin(job, caller);
		TaskRun run = caller.run();
		if (run != null) {
			run.entered();
		}
		RunCounters runs = this.statistics.of(job);
		runs.begun();
		return (cancelled) -> {
			untrack.accept(cancelled);
			runs.ended();
			this.jobs.end(job);
		};
	}

	/**
	 * Return whether a thread has started the shutdown inside a job. One that has only
	 * subscribed to a job is outside it.
	 */
	public static boolean isClosingInAJob(@Nullable Thread thread) {
		return thread != null && OwnedThreads.isClosing(thread) && JobFrame.isOn(thread);
	}

	/**
	 * Continue a held call from this point of its advice chain. A second pass through
	 * {@code @Async} would lose the order.
	 */
	private void resume(Job job, Caller caller, ProxyMethodInvocation call) {
		try {
			Object result = invoke(job, caller, (ProxyMethodInvocation) call.invocableClone(), (subscriber) -> true);
			if (job.reactive() != null) {
				ReactiveMethod.subscribe(result).whenComplete((value, failure) -> failed(job, failure));
			}
		}
		catch (Throwable ex) {
			failed(job, ex);
		}
	}

	/**
	 * Repeat a call through the bean's proxy, so that all its advice applies, and log its
	 * failure.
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
			this.jobs.startUpFailed(job);
			return failure;
		}
	}

	private void failed(Job job, @Nullable Throwable failure) {
		if (failure != null && !(job.triggers().startUpCall() && isCutOff(job, failure))) {
			logger.error("The @LeaderOnly method %s failed".formatted(job.name()),
					(job.listener() != null) ? LogText.sanitizeMessages(failure) : failure);
		}
	}

	/**
	 * Report a start-up task that has failed in the shutdown, which interrupts it and
	 * destroys the beans that it uses.
	 */
	private boolean isCutOff(Job job, Throwable failure) {
		boolean cutOff = this.context.isClosed() && !this.context.isRunning();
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

	public void close() {
		this.keepAlive.close();
		this.jobs.close();
		// Both, before the wait for their threads
		this.listeners.shutdownNow();
		this.threads.shutDown(this.startUp);
	}

}
