package io.macula.gossip.compatibility;

import java.util.List;

import io.macula.gossip.GossipClusterService;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Hides the trusted nodes from the features on request, so that a node of an open cluster
 * refuses batches on a link that stays up. The bean exists only if a test sets
 * {@code distrust}.
 */
@RestController
@ConditionalOnProperty("distrust")
public class Distrust {

	private static volatile boolean active;

	@Bean
	static BeanPostProcessor trustFilter() {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				if (!(bean instanceof GossipClusterService)) {
					return bean;
				}
				ProxyFactory proxy = new ProxyFactory(bean);
				proxy.addAdvice(
						(MethodInterceptor) (call) -> (active && call.getMethod().getName().equals("getTrustedNodes"))
								? List.of() : call.proceed());
				return proxy.getProxy(bean.getClass().getClassLoader());
			}

		};
	}

	@GetMapping("/distrust")
	void distrust(@RequestParam boolean on) {
		active = on;
	}

}
