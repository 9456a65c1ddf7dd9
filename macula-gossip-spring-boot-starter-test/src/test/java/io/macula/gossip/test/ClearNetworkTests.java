package io.macula.gossip.test;

import io.macula.gossip.GossipClusterService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GossipTestNetwork#clear}. One test's changes to the network must not
 * affect the next test.
 */
class ClearNetworkTests {

	@ParameterizedTest
	@ValueSource(strings = { "macula.gossip.protocol=libcluster", "macula.gossip.interval=10s",
			"macula.gossip.failure-detection.forget-after=15m" })
	void whenNetworkIsClearedShouldForgetItsNodes(String property) {
		new ApplicationContextRunner()
			.withUserConfiguration(TestNetworkCombinationsIT.Application.class, TestNetworkConfiguration.class)
			.withPropertyValues(property)
			.run((context) -> {
				GossipTestNetwork network = context.getBean(GossipTestNetwork.class);
				network.join("billing@db1.example");
				network.clear();
				assertThat(context.getBean(GossipClusterService.class).getNodes()).isEmpty();
			});
	}

	@Test
	void whenTestsRunInParallelShouldUseNetworkOneAtATime() {
		assertThat(AnnotationSupport.findRepeatableAnnotations(GossipTestNetworkTests.class, ResourceLock.class))
			.extracting(ResourceLock::value)
			.containsExactly("io.macula.gossip.test.GossipTestNetwork");
	}

}
