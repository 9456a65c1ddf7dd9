package io.macula.gossip.leader.job;

import java.lang.reflect.Method;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a {@link Job} recognizes Spring's callbacks, which it knows by name.
 */
class JobTests {

	@ParameterizedTest
	@ValueSource(classes = { Started.class, Ready.class, Runner.class, CommandLine.class, AfterSingletons.class })
	void startUpCallbackShouldBeAStartUpCall(Class<?> bean) {
		assertThat(Triggers.of(methodOf(bean), new DefaultListableBeanFactory()).startUpCall()).isTrue();
	}

	@Test
	void methodOfApplicationListenerShouldBeAListener() {
		assertThat(ListenerMethod.of(methodOf(Listener.class))).isNotNull();
	}

	private static Method methodOf(Class<?> bean) {
		return ReflectionUtils.getUniqueDeclaredMethods(bean, ReflectionUtils.USER_DECLARED_METHODS)[0];
	}

	static class Started {

		@EventListener
		void run(ApplicationStartedEvent event) {
		}

	}

	static class Ready {

		@EventListener
		void run(ApplicationReadyEvent event) {
		}

	}

	static class Runner implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
		}

	}

	static class CommandLine implements CommandLineRunner {

		@Override
		public void run(String... arguments) {
		}

	}

	static class AfterSingletons implements SmartInitializingSingleton {

		@Override
		public void afterSingletonsInstantiated() {
		}

	}

	static class Listener implements ApplicationListener<ApplicationEvent> {

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
		}

	}

}
