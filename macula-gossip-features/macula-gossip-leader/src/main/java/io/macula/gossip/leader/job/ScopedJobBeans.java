package io.macula.gossip.leader.job;

import java.util.IdentityHashMap;
import java.util.Map;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Cancels the schedules of a scoped bean when it is destroyed, as after a refresh. Spring
 * schedules the bean's proxy but looks for the bean itself then, so the jobs would keep
 * running. Thread-safe.
 */
public final class ScopedJobBeans {

	private final BeanFactory beans;

	private final Map<Object, Object> proxies = new IdentityHashMap<>();

	public ScopedJobBeans(BeanFactory beans) {
		this.beans = beans;
	}

	public void created(String name, Object proxy) {
		if (this.beans.containsBean(name) && !this.beans.isSingleton(name) && !this.beans.isPrototype(name)) {
			synchronized (this.proxies) {
				this.proxies.put(targetOf(proxy), proxy);
			}
		}
	}

	public void destroyed(String name, Object bean) {
		Object proxy;
		synchronized (this.proxies) {
			proxy = this.proxies.remove(targetOf(bean));
		}
		if (proxy != null && this.beans instanceof AbstractBeanFactory factory) {
			factory.getBeanPostProcessors()
				.stream()
				.filter(ScheduledAnnotationBeanPostProcessor.class::isInstance)
				.map(ScheduledAnnotationBeanPostProcessor.class::cast)
				.forEach((scheduling) -> scheduling.postProcessBeforeDestruction(proxy, name));
		}
	}

	/**
	 * Return a bean without its proxies.
	 */
	public static Object targetOf(Object bean) {
		Object target = AopProxyUtils.getSingletonTarget(bean);
		return (target != null) ? targetOf(target) : bean;
	}

}
