package io.macula.gossip.autoconfigure.lifecycle;

import java.util.List;
import java.util.function.Supplier;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Reads a bean only if Spring has finished it. A look-up by type could create beans, or
 * wait for Spring's singleton lock.
 */
final class FinishedSingleton {

	private FinishedSingleton() {
	}

	/**
	 * Return a thread-safe supplier of the only or primary bean of a type, from this
	 * factory or else its parent.
	 * @param otherwise stands for the bean while it does not exist
	 */
	static <T> Supplier<T> of(ConfigurableListableBeanFactory beans, Class<T> type, T otherwise) {
		List<String> names = List.of(beans.getBeanNamesForType(type, true, false));
		if (names.isEmpty() && beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) {
			return of(parent, type, otherwise);
		}
		return () -> names.stream()
			.filter((name) -> beans.containsSingleton(name) && (names.size() == 1 || isPrimary(beans, name)))
			.map(beans::getSingleton)
			.filter(type::isInstance)
			.map(type::cast)
			.findFirst()
			.orElse(otherwise);
	}

	private static boolean isPrimary(ConfigurableListableBeanFactory beans, String name) {
		return beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary();
	}

}
