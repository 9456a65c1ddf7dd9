package io.macula.gossip.autoconfigure.lifecycle;

import io.macula.gossip.Internal;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Registers the {@link LateBeans} for each auto-configuration that imports it. For a
 * class that they all imported, Spring could evaluate their bean conditions too early.
 */
@Internal
public class LateBeansRegistrar implements ImportBeanDefinitionRegistrar {

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		if (!registry.containsBeanDefinition(LateBeans.BEAN_NAME)) {
			registry.registerBeanDefinition(LateBeans.BEAN_NAME,
					BeanDefinitionBuilder.rootBeanDefinition(LateBeans.class)
						.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR)
						.setRole(BeanDefinition.ROLE_INFRASTRUCTURE)
						.getBeanDefinition());
		}
	}

}
