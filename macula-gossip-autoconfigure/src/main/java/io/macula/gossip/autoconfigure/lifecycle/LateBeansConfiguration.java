package io.macula.gossip.autoconfigure.lifecycle;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

/**
 * Provides the {@link LateBeans} to each auto-configuration that imports it.
 */
@Internal
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
public class LateBeansConfiguration {

	/**
	 * Among several converters, Spring chooses by the parameter's name.
	 */
	@Bean(LateBeans.BEAN_NAME)
	LateBeans gossipLateBeans(ConfigurableListableBeanFactory beans, ObjectProvider<GossipMessageConverter> converter,
			ObjectProvider<GossipMessageConverter> messageConverter) {
		return new LateBeans(beans, converter, messageConverter);
	}

}
