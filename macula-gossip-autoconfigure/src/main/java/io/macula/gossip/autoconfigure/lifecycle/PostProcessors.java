package io.macula.gossip.autoconfigure.lifecycle;

import io.macula.gossip.Internal;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;

/**
 * Reports which post-processors would apply to a bean that is created now.
 */
@Internal
public final class PostProcessors {

	private PostProcessors() {
	}

	/**
	 * Return whether Spring Boot binds {@code @ConfigurationProperties} beans yet.
	 */
	public static boolean bindProperties(BeanFactory beans) {
		return !(beans instanceof AbstractBeanFactory factory) || factory.getBeanPostProcessors()
			.stream()
			.anyMatch(ConfigurationPropertiesBindingPostProcessor.class::isInstance);
	}

}
