package io.macula.gossip.actuate;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class GossipHealthIndicatorTests {

	private static final InetSocketAddress GROUP = new InetSocketAddress("230.1.1.251", 45892);

	@Test
	void healthShouldBeUpWhenTheNodeRunsAlone() {
		Health health = health(service(true), 0);
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).containsEntry("cluster", "default")
			.containsEntry("connected", 0)
			.containsEntry("members", List.of())
			.doesNotContainKey("problems");
	}

	@Test
	void detailsShouldListTheFirstHundredMembersOfTheSnapshotThatWasCounted() {
		List<String> names = IntStream.range(100, 250).mapToObj("node%d@h"::formatted).toList();
		GossipClusterService service = service(true);
		given(service.getConnected()).willReturn(names.stream().map(NodeName::of).collect(Collectors.toSet()))
			.willReturn(Set.of());
		assertThat(health(service, 0).getDetails()).containsEntry("connected", 150)
			.containsEntry("members", names.subList(0, 100));
	}

	@Test
	void healthShouldBeDownWithDetailsWhenTheServiceHasAProblem() {
		Health health = health(TestGossipClusterService.create("default", true, List.of("it rains")), 0);
		assertThat(health.getStatus()).isEqualTo(Status.DOWN);
		assertThat(health.getDetails()).containsEntry("problems", List.of("it rains"));
	}

	@Test
	void stoppedServiceShouldBeReportedAsOutOfService() {
		Health health = health(service(false), 3);
		assertThat(health.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
		assertThat(health.getDetails()).containsEntry("cluster", "default")
			.hasEntrySatisfying("reason", (reason) -> assertThat(reason).asString().contains("stopped", "start()"));
	}

	@Test
	void healthShouldBeUnknownWhenTheServiceWasNeverStarted() {
		GossipClusterService service = service(false);
		given(service.getStatus())
			.willReturn(GossipStatus.builder(GROUP).lifecycle(GossipStatus.Lifecycle.NOT_STARTED).build());
		Health health = health(service, 3);
		assertThat(health.getStatus()).isEqualTo(Status.UNKNOWN);
		assertThat(health.getDetails()).hasEntrySatisfying("reason",
				(reason) -> assertThat(reason).asString().contains("not started", "macula.gossip.auto-startup"));
		assertThat(StatusAggregator.getDefault().getAggregateStatus(Status.UP, health.getStatus()))
			.isEqualTo(Status.UP);
	}

	@Test
	void healthShouldBeUnknownWhenTheServiceIsAnUnstubbedMock() {
		assertThat(health(mock(GossipClusterService.class), 0).getStatus()).isEqualTo(Status.UNKNOWN);
	}

	@Test
	void healthShouldBeDownWhenTheClusterHasTooFewNodes() {
		GossipClusterService service = service(true, NodeState.CONNECTED, NodeState.DISCOVERED);
		assertThat(health(service, 1).getStatus()).isEqualTo(Status.UP);
		Health health = health(service, 2);
		assertThat(health.getStatus()).isEqualTo(Status.DOWN);
		assertThat(health.getDetails().get("problems")).asInstanceOf(InstanceOfAssertFactories.LIST)
			.singleElement()
			.asString()
			.contains("1 other", "macula.gossip.health.minimum-nodes", "2");
	}

	@Test
	void negativeMinimumNumberOfNodesShouldBeRejected() {
		assertThatExceptionOfType(GossipConfigurationException.class).isThrownBy(() -> health(service(true), -1))
			.withMessageContainingAll("health.minimum-nodes: -1", "0 or more");
	}

	private static GossipClusterService service(boolean running, NodeState... states) {
		return TestGossipClusterService.create("default", running, List.of(), states);
	}

	private static Health health(GossipClusterService service, int minimumNodes) {
		Health health = new GossipHealthIndicator(service, minimumNodes).health();
		assertThat(health).isNotNull();
		return health;
	}

}
