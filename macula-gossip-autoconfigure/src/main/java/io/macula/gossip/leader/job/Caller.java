package io.macula.gossip.leader.job;

import java.util.Iterator;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.support.DeliveredEvent;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Who has called a {@link LeaderOnly} method. Spring does not mark its calls, so that is
 * read from the stack.
 */
public enum Caller {

	/** The trigger of the method's own {@code @Scheduled}. */
	TRIGGER,

	/** The starter, for a catch-up run. */
	CATCH_UP,

	/**
	 * Code inside one of those two. It may be another job, or only an application's proxy
	 * around this one.
	 */
	NESTED,

	/** A listener of a membership or cluster event, which the leader gets too. */
	CLUSTER,

	/** Anything else, such as a controller. */
	APPLICATION;

	private static final String ATTRIBUTE = Caller.class.getName();

	private static final String EVENT_ATTRIBUTE = DeliveredEvent.class.getName();

	private static final Map<String, Caller> ORIGINS = Map.of(
			"org.springframework.scheduling.support.ScheduledMethodRunnable", TRIGGER,
			"org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport", TRIGGER,
			CatchUpFrame.class.getName(), CATCH_UP, DeliveredEvent.class.getName(), CLUSTER,
			ClusterEvent.class.getPackageName() + ".", CLUSTER);

	/** The classes that pass a call on. */
	private static final Pattern BETWEEN = Pattern.compile("(" + Pattern.quote(LeaderOnly.class.getPackageName()) + "|"
			+ Pattern.quote(ReactiveMethod.class.getPackageName())
			+ "|org\\.springframework|java|jdk|kotlinx?|reactor)\\..*|.*\\$(\\$SpringCGLIB|Proxy\\d).*");

	/**
	 * Return whether the call is plainly neither a regular run nor a catch-up run.
	 */
	boolean isDirect() {
		return this == CLUSTER || this == APPLICATION;
	}

	/**
	 * Return who made a call. The first answer is kept, because {@code @Async} continues
	 * on another thread.
	 */
	static Caller of(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) instanceof Caller known) {
			return known;
		}
		// An asynchronous multicaster leaves no trace on the stack
		Caller caller = Stream.of(call.getArguments()).anyMatch(GossipEvent.class::isInstance) ? CLUSTER
				: StackWalker.getInstance().walk((frames) -> read(frames.iterator()));
		call.setUserAttribute(ATTRIBUTE, caller);
		if (caller == CLUSTER) {
			call.setUserAttribute(EVENT_ATTRIBUTE, DeliveredEvent.current());
		}
		return caller;
	}

	/**
	 * Return whether a call was made on the thread that delivers membership events. Any
	 * other thread may be an event loop.
	 */
	static boolean isMembershipListener(ProxyMethodInvocation call) {
		return of(call) == CLUSTER && call.getUserAttribute(EVENT_ATTRIBUTE) != null;
	}

	/**
	 * Return the membership event that a call is for: its argument, or else the one that
	 * its thread was delivering.
	 */
	static @Nullable GossipEvent eventOf(ProxyMethodInvocation call) {
		for (Object argument : call.getArguments()) {
			if (argument instanceof GossipEvent event) {
				return event;
			}
		}
		return isMembershipListener(call) ? (GossipEvent) call.getUserAttribute(EVENT_ATTRIBUTE) : null;
	}

	private static Caller read(Iterator<StackWalker.StackFrame> frames) {
		boolean passedOn = true;
		while (frames.hasNext()) {
			StackWalker.StackFrame frame = frames.next();
			Caller origin = originOf(frame);
			if (origin != null) {
				return (passedOn || origin == CLUSTER) ? origin : NESTED;
			}
			passedOn = passedOn && BETWEEN.matcher(frame.getClassName()).matches();
		}
		return APPLICATION;
	}

	private static @Nullable Caller originOf(StackWalker.StackFrame frame) {
		for (Map.Entry<String, Caller> origin : ORIGINS.entrySet()) {
			if (frame.getClassName().startsWith(origin.getKey())) {
				return origin.getValue();
			}
		}
		return null;
	}

	static @Nullable Object mark(MethodInvocation call) throws Throwable {
		of((ProxyMethodInvocation) call);
		StartUpScope.includes((ProxyMethodInvocation) call);
		SchedulerCall.is((ProxyMethodInvocation) call);
		return call.proceed();
	}

}
