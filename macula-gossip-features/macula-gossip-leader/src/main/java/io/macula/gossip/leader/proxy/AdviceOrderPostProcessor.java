package io.macula.gossip.leader.proxy;

import io.macula.gossip.Internal;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.job.Caller;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;

/**
 * Moves the {@link LeaderOnly} advice outside Spring's {@code @Retryable} and
 * {@code @ConcurrencyLimit}, so that a job counts as running between its attempts. It
 * stays inside {@code @Async}. No order value lies between those of their
 * post-processors. The origin of a call is noted outside all advice.
 */
@Internal
public final class AdviceOrderPostProcessor implements BeanPostProcessor, Ordered {

	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof Advised advised && !advised.isFrozen()) {
			int resilience = -1;
			Advisor[] advisors = advised.getAdvisors();
			for (int i = 0; i < advisors.length; i++) {
				Object advice = advisors[i].getAdvice();
				if (resilience < 0 && advice.getClass().getName().startsWith("org.springframework.resilience.")) {
					resilience = i;
				}
				if (resilience >= 0 && advice instanceof LeaderOnlyInterceptor) {
					advised.removeAdvisor(i);
					advised.addAdvisor(resilience, advisors[i]);
				}
				if (i > 0 && advice instanceof LeaderOnlyInterceptor && advisors[i] instanceof PointcutAdvisor jobs) {
					advised.addAdvisor(0,
							new DefaultPointcutAdvisor(jobs.getPointcut(), (MethodInterceptor) Caller::mark));
				}
			}
		}
		return bean;
	}

}
