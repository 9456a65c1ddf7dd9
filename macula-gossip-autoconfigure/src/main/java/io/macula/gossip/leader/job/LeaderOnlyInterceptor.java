package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.leader.LeaderOnly;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;

/**
 * Passes the calls of one bean's {@link LeaderOnly} methods to {@link JobCalls}.
 * Thread-safe.
 */
final class LeaderOnlyInterceptor implements MethodInterceptor {

	private final String bean;

	private final Supplier<JobCalls> calls;

	private final Map<Method, Job> methods = new ConcurrentHashMap<>();

	LeaderOnlyInterceptor(String bean, Supplier<JobCalls> calls) {
		this.bean = bean;
		this.calls = calls;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
				Objects.requireNonNull(invocation.getThis()).getClass());
		return this.calls.get()
			.invoke(this.methods.computeIfAbsent(method, (key) -> new Job(this.bean, method)),
					(ProxyMethodInvocation) invocation);
	}

}
