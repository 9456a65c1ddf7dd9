package io.macula.gossip.contract.injection;

import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.databind.module.SimpleModule;
import io.macula.gossip.contract.injection.InjectionContractIT.Price;
import io.macula.gossip.event.ClusterEventPublisher;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jackson.JacksonComponent;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Registers a bean that the application's mapper needs, for the version of Jackson that
 * Spring Boot uses.
 */
final class Modules {

	private static final boolean JACKSON_3 = ClassUtils.isPresent("tools.jackson.databind.JacksonModule", null);

	private Modules() {
	}

	/**
	 * Register a module that runs some code while it is created.
	 */
	static void register(GenericApplicationContext beans, Runnable code) {
		if (JACKSON_3) {
			Jackson3.register(beans, code);
		}
		else {
			beans.registerBean(SimpleModule.class, () -> {
				code.run();
				return new SimpleModule();
			});
		}
	}

	/**
	 * Register a bean that gets the publisher through a field.
	 */
	static void registerWithField(GenericApplicationContext beans, AtomicInteger built) {
		if (JACKSON_3) {
			beans.registerBean(FieldComponent.class, built);
		}
		else {
			beans.registerBean(FieldModule.class, built);
		}
	}

	/**
	 * Register a module that needs a bean which has the publisher through a provider or a
	 * lazy proxy.
	 */
	static void registerLazily(GenericApplicationContext beans, AtomicInteger built, boolean provider) {
		Class<?> type = provider ? Provided.class : Proxied.class;
		beans.registerBean(type);
		register(beans, () -> {
			built.incrementAndGet();
			beans.getBean(type);
		});
	}

	private static final class Jackson3 {

		static void register(GenericApplicationContext beans, Runnable code) {
			beans.registerBean(JacksonModule.class, () -> {
				code.run();
				return new tools.jackson.databind.module.SimpleModule();
			});
		}

	}

	@JacksonComponent
	static class FieldComponent extends ValueSerializer<Price> {

		@Autowired
		ClusterEventPublisher events;

		FieldComponent(AtomicInteger built) {
			built.incrementAndGet();
		}

		@Override
		public void serialize(Price price, JsonGenerator json, SerializationContext context) {
			json.writeString(price.item());
		}

	}

	@SuppressWarnings("serial")
	static class FieldModule extends SimpleModule {

		@Autowired
		ClusterEventPublisher events;

		FieldModule(AtomicInteger built) {
			built.incrementAndGet();
		}

	}

	record Provided(ObjectProvider<ClusterEventPublisher> events) {
	}

	record Proxied(@Lazy ClusterEventPublisher events) {
	}

}
