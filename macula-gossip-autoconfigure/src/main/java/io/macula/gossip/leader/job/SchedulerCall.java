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

	private static final String START_UP = "org.springframework.boot.SpringApplication";

	private static final Set<String> TASKS = Set.of(
			"org.springframework.scheduling.config.Task$OutcomeTrackingRunnable",
			"org.springframework.scheduling.support.DelegatingErrorHandlingRunnable");

	private SchedulerCall() {
	}

	static boolean is(ProxyMethodInvocation call) {
		return originOf(call) == Origin.TASK;
	}

	/**
	 * Return whether neither a scheduler nor the application's start-up has made a call.
	 */
	static boolean isByCode(ProxyMethodInvocation call) {
		return originOf(call) == Origin.CODE;
	}

	/**
	 * The first answer is kept, because {@code @Async} continues on another thread.
	 */
	private static Origin originOf(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) instanceof Origin known) {
			return known;
		}
		Set<String> classes = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).collect(Collectors.toSet()));
		Origin origin = Origin.CODE;
		if (classes.contains(TRIGGER) || classes.contains(START_UP) || classes.contains(CatchUpFrame.class.getName())) {
			origin = Origin.OTHER;
		}
		else if (!Collections.disjoint(classes, TASKS)) {
			origin = Origin.TASK;
		}
		call.setUserAttribute(ATTRIBUTE, origin);
		return origin;
	}

	private enum Origin {

		TASK, CODE, OTHER

	}

}
