package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.Set;

import io.macula.gossip.autoconfigure.scan.ApplicationMethods;
import io.macula.gossip.autoconfigure.scan.PackageScan;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.EventTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.type.filter.AnnotationTypeFilter;

/**
 * Registers binding hints for the cluster events that listeners declare, and for those in
 * the application's packages, which it may only publish.
 */
class ClusterEventAotProcessor implements BeanFactoryInitializationAotProcessor {

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beanFactory) {
		Set<Type> types = new LinkedHashSet<>();
		Set<Class<?>> sealed = new LinkedHashSet<>();
		ApplicationMethods.forEach(beanFactory, (bean, method) -> {
			EventTypes.declaredBy(method).forEach((type) -> types.add(type.getType()));
			EventTypes.sealedTypesOf(method).forEach(sealed::add);
		});
		if (AutoConfigurationPackages.has(beanFactory)) {
			types.addAll(PackageScan.find(AutoConfigurationPackages.get(beanFactory),
					new AnnotationTypeFilter(ClusterEvent.class), beanFactory.getBeanClassLoader()));
		}
		return types.isEmpty() ? null : (generation, code) -> {
			ReflectionHints hints = generation.getRuntimeHints().reflection();
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints, types.toArray(Type[]::new));
			// An image knows the permitted subclasses only of a type that has a hint
			sealed.forEach(hints::registerType);
		};
	}

}
