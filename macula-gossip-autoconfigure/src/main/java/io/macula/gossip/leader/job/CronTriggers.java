package io.macula.gossip.leader.job;

import java.util.regex.Pattern;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Tells the calls of Spring's cron triggers from the application's own. Spring does not
 * mark them, so it reads the stack.
 */
final class CronTriggers {

	private static final String ATTRIBUTE = CronTriggers.class.getName();

	private static final Pattern TRIGGER = Pattern.compile(
			"org\\.springframework\\.scheduling\\..*\\.(ScheduledMethodRunnable|ScheduledAnnotationReactiveSupport).*");

	/** The classes that pass a call on. */
	private static final Pattern BETWEEN = Pattern.compile(
			"(io\\.macula\\.gossip\\.leader|org\\.springframework|java|jdk|kotlinx?|reactor)\\..*|.*\\$(\\$SpringCGLIB|Proxy\\d).*");

	private CronTriggers() {
	}

	/**
	 * Return whether a trigger made a call. The first answer is kept, because
	 * {@code @Async} continues on another thread.
	 */
	static boolean made(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) == null) {
			call.setUserAttribute(ATTRIBUTE,
					StackWalker.getInstance()
						.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
							.takeWhile(BETWEEN.asMatchPredicate())
							.anyMatch(TRIGGER.asMatchPredicate())));
		}
		return Boolean.TRUE.equals(call.getUserAttribute(ATTRIBUTE));
	}

	static @Nullable Object mark(MethodInvocation call) throws Throwable {
		made((ProxyMethodInvocation) call);
		return call.proceed();
	}

}
