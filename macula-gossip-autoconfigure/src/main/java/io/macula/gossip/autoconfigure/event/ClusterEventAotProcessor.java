package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.Set;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.EventTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ReflectionUtils;

/**
 * Registers binding hints for the cluster events that listeners declare, and for those in
 * the application's packages, which it may only publish.
 */
class ClusterEventAotProcessor implements BeanFactoryInitializationAotProcessor {

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beanFactory) {
		Set<Class<?>> types = new LinkedHashSet<>();
		for (String name : beanFactory.getBeanDefinitionNames()) {
			Class<?> bean = beanFactory.getType(name, false);
			if (bean != null && !bean.getName().startsWith("org.springframework.")) {
				ReflectionUtils.doWithMethods(bean, (method) -> EventTypes.declaredBy(method).forEach(types::add));
			}
		}
		if (AutoConfigurationPackages.has(beanFactory)) {
			types.addAll(PackageScan.find(AutoConfigurationPackages.get(beanFactory),
					new AnnotationTypeFilter(ClusterEvent.class), beanFactory.getBeanClassLoader()));
		}
		return types.isEmpty() ? null : (generation, code) -> new BindingReflectionHintsRegistrar()
			.registerReflectionHints(generation.getRuntimeHints().reflection(), types.toArray(Type[]::new));
	}

}
