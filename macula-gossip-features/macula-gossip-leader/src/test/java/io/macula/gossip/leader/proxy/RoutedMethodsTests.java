package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;

import io.macula.gossip.GossipConfigurationException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that {@link RoutedMethods} recognizes the listeners of JMS. The other libraries
 * are in {@code RefusedJobContractIT}.
 */
class RoutedMethodsTests {

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, SessionAware.class, Annotated.class })
	void jmsListenerShouldBeRefused(Class<?> listener) {
		Method method = ReflectionUtils.getUniqueDeclaredMethods(listener, ReflectionUtils.USER_DECLARED_METHODS)[0];
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> RoutedMethods.check("orders", method))
			.withMessageContaining("consumes its messages");
	}

	static class Plain implements MessageListener {

		@Override
		public void onMessage(Message message) {
		}

	}

	static class SessionAware implements SessionAwareMessageListener<Message> {

		@Override
		public void onMessage(Message message, Session session) {
		}

	}

	static class Annotated {

		@JmsListener(destination = "orders")
		void receive(String order) {
		}

	}

}
