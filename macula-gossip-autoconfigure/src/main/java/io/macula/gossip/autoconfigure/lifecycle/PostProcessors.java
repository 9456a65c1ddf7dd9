package io.macula.gossip.autoconfigure.lifecycle;

import java.util.stream.Stream;

import io.macula.gossip.Internal;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.context.support.AbstractApplicationContext;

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

	/**
	 * Spring registers the last post-processors as soon as all exist. It then creates the
	 * message source and the multicaster, which may need the starter's beans too.
	 */
	static boolean areComplete(ConfigurableListableBeanFactory beans) {
		return beans.containsSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
				|| Stream.of(beans.getBeanNamesForType(BeanPostProcessor.class, true, false))
					.allMatch(beans::containsSingleton);
	}

}
