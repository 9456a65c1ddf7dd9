package io.macula.gossip.autoconfigure.cache;

import java.lang.reflect.Proxy;

import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link DirectUseCheck} recognizes the harmless types of other libraries,
 * which it knows by name.
 */
class DirectUseCheckIT {

	@ParameterizedTest
	@ValueSource(classes = { HibernatePropertiesCustomizer.class, EntityManagerFactory.class, MeterBinder.class,
			HealthIndicator.class })
	void beanThatSetsUpOrObservesAManagerShouldCountAsConfiguration(Class<?> type) {
		Object bean = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> null);
		assertThat(ReflectionTestUtils.<Boolean>invokeMethod(DirectUseCheck.class, "isConfiguration", bean.getClass()))
			.isTrue();
	}

	@Test
	void listenerOfSpringsOwnEventsShouldNotCountAsLocal() {
		assertThat(LocalListeners.areIn(SpringListener.class)).isFalse();
	}

	static class SpringListener {

		@EventListener({ ContextClosedEvent.class, ApplicationReadyEvent.class, EnvironmentChangeEvent.class })
		void clear() {
		}

	}

}
