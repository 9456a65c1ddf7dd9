package io.macula.gossip.cloud;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.feature.FeatureNode;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class ServiceCatalogTests {

	@Test
	void lookUpShouldWaitForAServiceInstanceDuringStartUp() {
		GossipClusterService cluster = mock(GossipClusterService.class);
		given(cluster.isRunning()).willReturn(true);
		AtomicInteger lookUps = new AtomicInteger();
		assertThat(new ServiceCatalog(FeatureNode.of(cluster), cluster::start, Duration.ofMinutes(1))
			.await(() -> (lookUps.incrementAndGet() > 3) ? List.of("orders") : List.of())).containsExactly("orders");
	}

}
