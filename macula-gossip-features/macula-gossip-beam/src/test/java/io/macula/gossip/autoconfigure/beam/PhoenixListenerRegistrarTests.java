package io.macula.gossip.autoconfigure.beam;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.beam.PhoenixListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link PhoenixListenerRegistrar}.
 */
@ExtendWith(OutputCaptureExtension.class)
class PhoenixListenerRegistrarTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipBeamAutoConfiguration.class))
		.withBean("first", GossipClusterService.class, () -> mock(GossipClusterService.class))
		.withPropertyValues("macula.gossip.phoenix.pubsub=MyApp.PubSub");

	@Test
	void correctlyConfiguredListenerShouldCauseNoWarning(CapturedOutput output) {
		this.contextRunner.withBean(Orders.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("receives nothing");
	}

	@Test
	void whenSeveralClusterServiceBeansExistWithoutAPrimaryShouldWarn(CapturedOutput output) {
		this.contextRunner.withBean("second", GossipClusterService.class, () -> mock(GossipClusterService.class))
			.withBean(Orders.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("receives nothing. Mark one GossipClusterService bean as @Primary");
	}

	@Test
	void whenTheListenerIsInAChildContextShouldWarn(CapturedOutput output) {
		this.contextRunner.run((parent) -> new ApplicationContextRunner().withParent(parent)
			.withBean(Orders.class)
			.run((child) -> assertThat(child).hasNotFailed()));
		assertThat(output).containsOnlyOnce("receives nothing. It is in a child context");
	}

	static class Orders {

		@PhoenixListener("orders")
		void on(String order) {
		}

	}

}
