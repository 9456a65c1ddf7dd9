package io.macula.gossip.leader.job;

import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.task.TaskRun;
import io.macula.gossip.support.DeliveredEvent;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Who has called a {@link LeaderOnly} method. It is read once for each call, on the
 * calling thread, because {@code @Async} continues on another.
 *
 * @param kind what has started the calling code
 * @param run the run of a scheduler's task that the call is part of
 * @param event the membership event that the call is for: its argument, or else the one
 * that its thread was delivering
 * @param delivering whether its thread delivers membership events; any other may be an
 * event loop
 * @param inJob whether another job has made it, and so has passed the checks for its
 * event
 * @param inStartUpTask whether that job is a start-up task
 */
public record Caller(Kind kind, @Nullable TaskRun run, @Nullable GossipEvent event, boolean delivering, boolean inJob,
		boolean inStartUpTask) {

	private static final String ATTRIBUTE = Caller.class.getName();

	/** Spring does not mark these calls, so the nearest such frame tells. */
	private static final Map<String, Kind> FRAMES = Map.of(
			"org.springframework.scheduling.support.ScheduledMethodRunnable", Kind.SCHEDULER,
			"org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport", Kind.SCHEDULER,
			"org.springframework.scheduling.config.Task$OutcomeTrackingRunnable", Kind.SCHEDULER,
			"org.springframework.scheduling.support.DelegatingErrorHandlingRunnable", Kind.SCHEDULER,
			"org.springframework.boot.SpringApplication", Kind.START_UP, "io.macula.gossip.event.", Kind.CLUSTER);

	/** What the calls that are made on this thread inherit. */
	private static final ThreadLocal<@Nullable Caller> scope = new ThreadLocal<>();

	/**
	 * Return a caller of a kind that has nothing else to it.
	 */
	public static Caller of(Kind kind, @Nullable TaskRun run) {
		return new Caller(kind, run, null, false, false, false);
	}

	static Caller of(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) instanceof Caller known) {
			return known;
		}
		Caller caller = read(call.getArguments());
		call.setUserAttribute(ATTRIBUTE, caller);
		return caller;
	}

	private static Caller read(@Nullable Object[] arguments) {
		Caller outer = scope.get();
		TaskRun run = (outer != null && outer.run != null) ? outer.run : TaskRun.current();
		GossipEvent delivered = DeliveredEvent.current();
		// An asynchronous multicaster leaves no trace on the thread
		GossipEvent event = Stream.of(arguments)
			.filter(GossipEvent.class::isInstance)
			.map(GossipEvent.class::cast)
			.findFirst()
			.orElse(delivered);
		if (run != null) {
			run.called();
		}
		Kind kind = (event != null) ? Kind.CLUSTER
				: (run != null) ? Kind.TASK : (outer != null) ? outer.kind : readStack();
		return new Caller(kind, run, event, delivered != null, outer != null && outer.inJob,
				outer != null && outer.inStartUpTask);
	}

	private static Kind readStack() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.flatMap((name) -> FRAMES.entrySet().stream().filter((frame) -> name.startsWith(frame.getKey())))
				.findFirst())
			.map(Map.Entry::getValue)
			.orElse(Kind.APPLICATION);
	}

	/**
	 * Return the caller of a subscription. Spring calls a scheduled method once, and
	 * subscribes in each run.
	 */
	Caller subscribing() {
		TaskRun subscriber = TaskRun.current();
		return (subscriber != null)
				? new Caller(Kind.TASK, subscriber, this.event, this.delivering, this.inJob, this.inStartUpTask) : this;
	}

	/**
	 * Return whether the application's own thread waits for the call, rather than a
	 * scheduler or the starter.
	 */
	boolean isDirect() {
		return this.kind != Kind.TASK && this.kind != Kind.SCHEDULER && this.kind != Kind.POSTPONED;
	}

	/**
	 * Return whether the call stands for one that was skipped.
	 */
	boolean isLate() {
		return !this.inJob && (this.kind == Kind.POSTPONED || (this.run != null && this.run.isLate()));
	}

	/**
	 * Return whether the call runs a start-up task or is part of one, which a stop does
	 * not wait for. The method can have a recurring schedule too.
	 */
	boolean startsUp(Job job) {
		Triggers triggers = job.triggers();
		if (this.inStartUpTask) {
			return true;
		}
		if (this.run == null && this.kind == Kind.SCHEDULER) {
			return triggers.once() && !triggers.recurring();
		}
		return (triggers.startUpCall() || triggers.once()) && (this.run == null || this.run.isOnce());
	}

	/**
	 * Proceed with the call, whose own calls then know of it.
	 */
	@Nullable Object proceed(Job job, MethodInvocation call) throws Throwable {
		Caller outer = scope.get();
		scope.set(new Caller(this.kind, this.run, null, false, true, startsUp(job)));
		try {
			return call.proceed();
		}
		finally {
			scope.set(outer);
		}
	}

	/**
	 * Make a call that was postponed, on the starter's own thread.
	 */
	static void runPostponed(Runnable call) {
		scope.set(of(Kind.POSTPONED, null));
		try {
			call.run();
		}
		finally {
			scope.remove();
		}
	}

	/**
	 * Read the caller outside all other advice.
	 */
	public static @Nullable Object mark(MethodInvocation call) throws Throwable {
		of((ProxyMethodInvocation) call);
		return call.proceed();
	}

	/**
	 * What has started the calling code.
	 */
	public enum Kind {

		/** A task of Spring's registrar, which has a {@link TaskRun}. */
		TASK,

		/** Another task on one of Spring's schedulers. */
		SCHEDULER,

		/** The application's start-up, as for a runner. */
		START_UP,

		/** The starter, for a start-up task that was skipped. */
		POSTPONED,

		/** A membership or cluster event, which the leader gets too. */
		CLUSTER,

		/** Anything else, such as a controller. */
		APPLICATION

	}

}
