package io.macula.gossip.autoconfigure;

import java.util.Collection;

import io.macula.gossip.autoconfigure.binding.PropertyChecks;
import io.macula.gossip.autoconfigure.lifecycle.PostProcessors;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySources;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Binds the {@link GossipProperties} if they are created before Spring Boot can, as for a
 * post-processor that needs the service. As a registrar, it precedes all of those. It is
 * a bean too, because no registrar runs after AOT processing.
 */
class EarlyBinding implements ImportBeanDefinitionRegistrar, BeanDefinitionRegistryPostProcessor, Ordered {

	private final Environment environment;

	EarlyBinding(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		postProcessBeanDefinitionRegistry(registry);
	}

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		if (registry instanceof DefaultListableBeanFactory beans
				&& beans.getBeanPostProcessors().stream().noneMatch(Binding.class::isInstance)) {
			beans.addBeanPostProcessor(new Binding(beans, this.environment));
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	private record Binding(ConfigurableListableBeanFactory beans,
			Environment environment) implements BeanPostProcessor {

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean instanceof GossipProperties properties && !PostProcessors.bindProperties(this.beans)) {
				binder().bind("macula.gossip", Bindable.ofInstance(properties),
						new PropertyChecks(GossipProperties.class, this.environment)
							.apply(new IgnoreTopLevelConverterNotFoundBindHandler()));
			}
			return bean;
		}

		/**
		 * Use the sources of the application's placeholder configurer, as Spring Boot
		 * does.
		 */
		private Binder binder() {
			Collection<PropertySourcesPlaceholderConfigurer> configurers = this.beans
				.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false)
				.values();
			try {
				if (configurers.size() == 1) {
					PropertySources sources = configurers.iterator().next().getAppliedPropertySources();
					return new Binder(ConfigurationPropertySources.from(sources),
							new PropertySourcesPlaceholdersResolver(sources));
				}
			}
			catch (IllegalStateException ex) {
				// It has not run yet
			}
			return Binder.get(this.environment);
		}

	}

}
