package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.support.logging.Advisory;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses {@link LeaderOnly} on a job that ShedLock locks in the scheduler. That happens
 * before the method is called, so a follower can win the lock and then skip the run.
 * ShedLock finds such a job by its task, which therefore must not be wrapped.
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

	/**
	 * Return a test for the tasks that ShedLock locks in the scheduler. Spring's wrapper
	 * shows only their description.
	 */
	static Predicate<Runnable> lockedTasks(ConfigurableListableBeanFactory beans) {
		if (!proxiesScheduler(beans)) {
			return (task) -> false;
		}
		Set<String> locked = new HashSet<>();
		for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
			Object bean = beans.getSingleton(name);
			Class<?> type = (bean != null) ? AopProxyUtils.ultimateTargetClass(bean) : beans.getType(name, false);
			if (type != null && !type.getName().startsWith("org.springframework.")) {
				Advisory.check("the locks of the bean '%s'".formatted(name), () -> addLocked(type, locked));
			}
		}
		return (task) -> locked.contains(task.toString());
	}

	private static void addLocked(Class<?> type, Set<String> descriptions) {
		// Spring may describe a method by any type that declares it
		List<Class<?>> owners = Stream
			.concat(Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass),
					ClassUtils.getAllInterfacesForClassAsSet(type).stream())
			.toList();
		ReflectionUtils.doWithMethods(type,
				(method) -> owners.forEach((owner) -> descriptions.add(owner.getName() + "." + method.getName())),
				(method) -> ANNOTATIONS.stream()
					.anyMatch(MergedAnnotations.from(method,
							MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)::isPresent));
	}

	private static boolean proxiesScheduler(BeanFactory beans) {
		Class<?> advisor = beans.containsBean(ADVISOR_BEAN) ? beans.getType(ADVISOR_BEAN, false) : null;
		return advisor != null && advisor.getName().equals(SCHEDULER_ADVISOR);
	}

}
