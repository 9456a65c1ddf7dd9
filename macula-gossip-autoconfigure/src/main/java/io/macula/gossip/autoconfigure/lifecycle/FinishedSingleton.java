package io.macula.gossip.autoconfigure.lifecycle;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;

/**
 * Reads a bean only if Spring has finished it. A look-up by type could create beans, or
 * wait for Spring's singleton lock.
 */
final class FinishedSingleton {

	private FinishedSingleton() {
	}

	/**
	 * Return a thread-safe supplier of the only, primary or default bean of a type, from
	 * this factory or else its parent.
	 * @param otherwise stands for the bean while it does not exist
	 */
	static <T> Supplier<T> of(ConfigurableListableBeanFactory beans, Class<T> type, T otherwise) {
		List<String> names = List.of(beans.getBeanNamesForType(type, true, false));
		if (names.isEmpty() && beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) {
			return of(parent, type, otherwise);
		}
		List<String> chosen = (names.size() == 1) ? names : choose(beans, names);
		return () -> {
			Object bean = (chosen.size() == 1 && beans.containsSingleton(chosen.get(0)))
					? beans.getSingleton(chosen.get(0)) : null;
			return type.isInstance(bean) ? type.cast(bean) : otherwise;
		};
	}

	private static List<String> choose(ConfigurableListableBeanFactory beans, List<String> names) {
		List<String> primary = names.stream().filter((name) -> is(beans, name, BeanDefinition::isPrimary)).toList();
		return !primary.isEmpty() ? primary
				: names.stream()
					.filter((name) -> !is(beans, name,
							(bean) -> bean.isFallback() || !bean.isAutowireCandidate() || !bean.isDefaultCandidate()))
					.toList();
	}

	private static boolean is(ConfigurableListableBeanFactory beans, String name,
			Predicate<AbstractBeanDefinition> test) {
		return beans.containsBeanDefinition(name)
				&& beans.getBeanDefinition(name) instanceof AbstractBeanDefinition definition && test.test(definition);
	}

}
