package io.macula.gossip.leader.job;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Knows the calls that a start-up task makes, which a shutdown does not wait for either.
 */
final class StartUpScope {

	private static final String ATTRIBUTE = StartUpScope.class.getName();

	private static final ThreadLocal<@Nullable Boolean> current = new ThreadLocal<>();

	private StartUpScope() {
	}

	/**
	 * Return whether a start-up task has made a call. The first answer is kept, because
	 * {@code @Async} or a subscription continues on another thread.
	 */
	static boolean includes(ProxyMethodInvocation call) {
		if (call.getUserAttribute(ATTRIBUTE) instanceof Boolean known) {
			return known;
		}
		boolean included = current.get() != null;
		call.setUserAttribute(ATTRIBUTE, included);
		return included;
	}

	/**
	 * Proceed with a call.
	 * @param startUp whether it is a start-up task, or part of one
	 */
	static @Nullable Object proceed(MethodInvocation call, boolean startUp) throws Throwable {
		if (!startUp || current.get() != null) {
			return call.proceed();
		}
		current.set(true);
		try {
			return call.proceed();
		}
		finally {
			current.remove();
		}
	}

}
