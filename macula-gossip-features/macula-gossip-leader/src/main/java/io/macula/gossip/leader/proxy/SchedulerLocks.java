package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.util.List;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Refuses {@link LeaderOnly} on a job that ShedLock locks in the scheduler. That happens
 * before the method is called, so a follower can win the lock and then skip the run.
 */
final class SchedulerLocks {

	/** The second exists only in ShedLock 4. */
	private static final List<String> ANNOTATIONS = List.of("net.javacrumbs.shedlock.spring.annotation.SchedulerLock",
			"net.javacrumbs.shedlock.core.SchedulerLock");

	/** ShedLock 4 to 7 have this bean in both modes, with different types. */
	private static final String ADVISOR_BEAN = "proxyScheduledLockAopBeanPostProcessor";

	private static final String SCHEDULER_ADVISOR = "net.javacrumbs.shedlock.spring.aop.SchedulerProxyScheduledLockAdvisor";

	private SchedulerLocks() {
	}

	static void check(String job, Method method, BeanFactory beans) {
		MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
		if (ANNOTATIONS.stream().anyMatch(annotations::isPresent) && annotations.isPresent(Scheduled.class)
				&& proxiesScheduler(beans)) {
			throw new GossipConfigurationException("leader.enabled",
					"The method %s is @LeaderOnly, and ShedLock's mode is PROXY_SCHEDULER, so a follower can take the lock and skip the run."
						.formatted(job),
					"Set interceptMode = PROXY_METHOD in @EnableSchedulerLock, or remove @LeaderOnly or @SchedulerLock from the method.");
		}
	}

	private static boolean proxiesScheduler(BeanFactory beans) {
		Class<?> advisor = beans.containsBean(ADVISOR_BEAN) ? beans.getType(ADVISOR_BEAN, false) : null;
		return advisor != null && advisor.getName().equals(SCHEDULER_ADVISOR);
	}

}
