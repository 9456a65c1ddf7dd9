package io.macula.gossip.contract.injection;

import java.util.function.Consumer;

import io.macula.gossip.contract.injection.InjectionContractIT.Price;
import jakarta.servlet.Filter;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Registers an application's beans that run some code while Spring creates them.
 */
final class Callers {

	private Callers() {
	}

	static Consumer<GenericApplicationContext> inPostProcessor(Consumer<ConfigurableListableBeanFactory> code) {
		return (context) -> context.registerBean(BeanPostProcessor.class, () -> {
			code.accept(context.getBeanFactory());
			return new BeanPostProcessor() {
			};
		});
	}

	static Consumer<GenericApplicationContext> inBean(Consumer<ConfigurableListableBeanFactory> code) {
		return (context) -> context.registerBean(Price.class, () -> {
			code.accept(context.getBeanFactory());
			return new Price("bean");
		});
	}

	static Consumer<GenericApplicationContext> inFilter(Consumer<ListableBeanFactory> code) {
		return (context) -> context.registerBean(Filter.class, () -> {
			code.accept(context);
			return (request, response, chain) -> chain.doFilter(request, response);
		});
	}

}
