package io.macula.gossip.autoconfigure.event;

import io.macula.gossip.event.ClusterEvent;
import org.junit.jupiter.api.Test;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterEventAotProcessor}.
 */
class ClusterEventAotProcessorTests {

	@Test
	void shouldRegisterReflectionHintsForTheApplicationsEventTypes() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("listener", new RootBeanDefinition(Listener.class));
		assertThat(hints(beans).reflection().getTypeHint(Received.class)).isNotNull();
		assertThat(hints(beans).reflection().getTypeHint(Published.class)).isNull();
		AutoConfigurationPackages.register(beans, getClass().getPackageName());
		assertThat(hints(beans).reflection().getTypeHint(Published.class)).isNotNull();
	}

	private static RuntimeHints hints(DefaultListableBeanFactory beans) {
		RuntimeHints hints = new RuntimeHints();
		GenerationContext generation = Mockito.mock();
		BDDMockito.given(generation.getRuntimeHints()).willReturn(hints);
		new ClusterEventAotProcessor().processAheadOfTime(beans).applyTo(generation, Mockito.mock());
		return hints;
	}

	@ClusterEvent("received")
	record Received(String text) {
	}

	@ClusterEvent("published")
	record Published(String text) {
	}

	static class Listener {

		@EventListener
		void on(Received event) {
		}

	}

}
