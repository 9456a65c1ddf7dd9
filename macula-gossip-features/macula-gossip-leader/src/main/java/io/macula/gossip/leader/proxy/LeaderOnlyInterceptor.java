package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.job.Job;
import io.macula.gossip.leader.job.JobInvoker;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;

/**
 * Passes the calls of one bean's {@link LeaderOnly} methods to {@link JobInvoker}.
 * Thread-safe.
 */
final class LeaderOnlyInterceptor implements MethodInterceptor {

	private final Function<Method, Job> otherJobs;

	private final Supplier<JobInvoker> calls;

	private final Map<Method, Job> methods;

	/**
	 * Create an instance.
	 * @param jobs the jobs whose placeholders were resolved when Spring scheduled them
	 * @param otherJobs describes a method that is not among them, such as a proxy's
	 * @param calls makes the calls
	 */
	LeaderOnlyInterceptor(Map<Method, Job> jobs, Function<Method, Job> otherJobs, Supplier<JobInvoker> calls) {
		this.methods = new ConcurrentHashMap<>(jobs);
		this.otherJobs = otherJobs;
		this.calls = calls;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
				Objects.requireNonNull(invocation.getThis()).getClass());
		return this.calls.get()
			.invoke(this.methods.computeIfAbsent(method, this.otherJobs), (ProxyMethodInvocation) invocation);
	}

}
