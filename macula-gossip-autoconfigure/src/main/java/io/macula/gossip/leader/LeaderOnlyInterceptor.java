package io.macula.gossip.leader;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;

/**
 * Passes the calls of one bean's {@link LeaderOnly} methods to {@link LeaderJobs}.
 * Thread-safe.
 */
final class LeaderOnlyInterceptor implements MethodInterceptor {

	private final String bean;

	private final Supplier<LeaderJobs> jobs;

	private final Map<Method, Job> methods = new ConcurrentHashMap<>();

	LeaderOnlyInterceptor(String bean, Supplier<LeaderJobs> jobs) {
		this.bean = bean;
		this.jobs = jobs;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
				Objects.requireNonNull(invocation.getThis()).getClass());
		return this.jobs.get()
			.invoke(this.methods.computeIfAbsent(method, (key) -> new Job(this.bean, method)), invocation);
	}

}
