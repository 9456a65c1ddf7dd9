package io.macula.gossip.leader.job;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Recognizes a call that a task on one of Spring's schedulers makes, unless a cron or
 * another trigger has started it.
 */
final class SchedulerCall {

	private static final String ATTRIBUTE = SchedulerCall.class.getName();

	private static final String TRIGGER = "org.springframework.scheduling.concurrent.ReschedulingRunnable";

	private static final Set<String> TASKS = Set.of(
			"org.springframework.scheduling.config.Task$OutcomeTrackingRunnable",
			"org.springframework.scheduling.support.DelegatingErrorHandlingRunnable");

	private SchedulerCall() {
	}

	/**
	 * The first answer is kept, because {@code @Async} continues on another thread.
	 */
	static boolean is(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) instanceof Boolean known) {
			return known;
		}
		Set<String> classes = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).collect(Collectors.toSet()));
		boolean task = !Collections.disjoint(classes, TASKS) && !classes.contains(TRIGGER)
				&& !classes.contains(CatchUpFrame.class.getName());
		call.setUserAttribute(ATTRIBUTE, task);
		return task;
	}

}
