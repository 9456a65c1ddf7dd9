package io.macula.gossip.autoconfigure.event;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.DefaultEventListenerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that listeners get the same calls with a {@link PayloadListenerFactory} as
 * without.
 */
class PayloadListenerFactoryTests {

	private static final List<Object> EVENTS = List.of(new Priced(1), new Priced(100), new Dropped("book"),
			new Changed<>("name"));

	private final ApplicationContextRunner plainSpring = new ApplicationContextRunner().withBean(Listeners.class);

	private final ApplicationContextRunner contextRunner = this.plainSpring
		.withUserConfiguration(FactoryConfiguration.class);

	@Test
	void eachKindOfListenerShouldGetWhatSpringGivesIt() {
		List<String> expected = calls(this.plainSpring);
		assertThat(expected).contains("record Priced[cents=1]", "sealed Dropped[item=book]", "envelope true",
				"generic name", "object Priced", "condition Priced[cents=100]", "classes", "reply book");
		assertThat(calls(this.contextRunner)).isEqualTo(expected);
	}

	@Test
	void shouldTakeOnlyMethodsWhoseParameterIsAPlainClusterEvent() {
		this.contextRunner.run((context) -> assertThat(Listeners.class.getDeclaredMethods())
			.filteredOn(context.getBean(PayloadListenerFactory.class)::supportsMethod)
			.extracting(Method::getName)
			.containsExactlyInAnyOrder("record", "sealed", "condition", "reply"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "own", AnnotationConfigUtils.EVENT_LISTENER_FACTORY_BEAN_NAME })
	void whenTheApplicationHasAFactoryShouldLeaveTheListenersToIt(String bean) {
		DefaultEventListenerFactory deaf = new DefaultEventListenerFactory() {

			@Override
			public ApplicationListener<?> createApplicationListener(String name, Class<?> type, Method method) {
				return (event) -> {
				};
			}

		};
		deaf.setOrder(bean.equals("own") ? Ordered.LOWEST_PRECEDENCE - 1 : Ordered.LOWEST_PRECEDENCE);
		assertThat(calls(this.plainSpring.withAllowBeanDefinitionOverriding(true)
			.withBean(bean, EventListenerFactory.class, () -> deaf)
			.withUserConfiguration(FactoryConfiguration.class))).isEmpty();
		assertThat(calls(this.plainSpring.withInitializer((context) -> {
			GenericApplicationContext beans = (GenericApplicationContext) context;
			beans.setAllowBeanDefinitionOverriding(true);
			beans.registerBean(PayloadListenerFactory.class, () -> new PayloadListenerFactory(beans));
			beans.registerBean(bean, EventListenerFactory.class, () -> deaf);
		}))).as("with the application's factory defined last").isEmpty();
	}

	private static List<String> calls(ApplicationContextRunner runner) {
		List<String> calls = new ArrayList<>();
		runner.run((context) -> {
			for (Object event : EVENTS) {
				context.publishEvent(new ClusterEventEnvelope<>(runner, event, null, true));
				context.publishEvent(event);
			}
			calls.addAll(context.getBean(Listeners.class).calls);
		});
		return calls;
	}

	sealed interface Change {

	}

	@ClusterEvent("priced")
	record Priced(int cents) implements Change {

	}

	@ClusterEvent("dropped")
	record Dropped(String item) implements Change {

	}

	@ClusterEvent("changed")
	record Changed<T>(T value) implements ResolvableTypeProvider {

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(Changed.class, this.value.getClass());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class FactoryConfiguration {

		@Bean
		static PayloadListenerFactory payloadListenerFactory(ListableBeanFactory beans) {
			return new PayloadListenerFactory(beans);
		}

	}

	static class Listeners {

		private final List<String> calls = new ArrayList<>();

		@Order(1)
		@EventListener
		void record(Priced event) {
			this.calls.add("record " + event);
		}

		@Order(2)
		@EventListener
		void sealed(Change event) {
			this.calls.add("sealed " + event);
		}

		@Order(3)
		@EventListener
		void envelope(ClusterEventEnvelope<Priced> event) {
			this.calls.add("envelope " + event.isLocal());
		}

		@Order(4)
		@EventListener
		void generic(Changed<String> event) {
			this.calls.add("generic " + event.value());
		}

		@Order(5)
		@EventListener
		void otherGeneric(Changed<Integer> event) {
			this.calls.add("other generic " + event.value());
		}

		@Order(6)
		@EventListener(condition = "#root.event instanceof T(io.macula.gossip.event.ClusterEventEnvelope)")
		void object(Object event) {
			this.calls.add("object " + event.getClass().getSimpleName());
		}

		@Order(7)
		@EventListener(condition = "#event.cents() > 10")
		void condition(Priced event) {
			this.calls.add("condition " + event);
		}

		@Order(8)
		@EventListener(Dropped.class)
		void classes(Change event) {
			this.calls.add("classes");
		}

		@Order(9)
		@EventListener
		String reply(Dropped event) {
			return event.item();
		}

		@EventListener
		void replied(String item) {
			this.calls.add("reply " + item);
		}

	}

}
