package io.macula.gossip.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Protocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link DistinctClusters}.
 */
class DistinctClustersTests {

	private final Map<String, GossipClusterService> services = new LinkedHashMap<>();

	@Test
	void clustersWithTheSameNameShouldBeRejected() {
		add("first", (builder) -> builder.cluster("orders"));
		add("second", (builder) -> builder.cluster("orders").port(1));
		assertRefused("cluster: ", "'first' and 'second'", "'orders'", "cluster(name)");
	}

	@Test
	void openClustersWithTheSameGroupAndPortShouldBeRejected() {
		add("first", (builder) -> builder);
		add("second", (builder) -> builder.cluster("audit"));
		assertRefused("port: ", "'default' and 'audit'", "230.1.1.251", "45892");
	}

	@Test
	void clustersWithTheSameGroupAndPortShouldBeRejectedWhenTheyShareASecret() {
		add("first", (builder) -> builder.secret("old"));
		add("second", (builder) -> builder.cluster("audit").secret("new").acceptedSecrets(List.of("old")));
		// The clusters conflict because both accept the secret "old"
		assertRefused("port: ", "'default' and 'audit'", "230.1.1.251", "45892");
	}

	@Test
	void whenInHeartbeatModeShouldRejectOpenAndSecuredClustersOnTheSamePort() {
		add("first", (builder) -> builder.connectionMode(ConnectionMode.HEARTBEAT));
		add("second", (builder) -> builder.connectionMode(ConnectionMode.HEARTBEAT).cluster("audit").secret("s"));
		assertRefused("port: ", "'default' and 'audit'", "230.1.1.251", "45892");
	}

	@Test
	void clustersShouldBeAcceptedWhenTheirSecretsOrNetworkSettingsDiffer() {
		add("first", (builder) -> builder.secret("one").interfaces(List.of("10.0.0.1")));
		add("key", (builder) -> builder.cluster("key").secret("two"));
		add("port", (builder) -> builder.cluster("port").secret("one").port(1));
		add("group", (builder) -> builder.cluster("group").secret("one").addr("230.1.1.252"));
		add("protocol", (builder) -> builder.cluster("protocol").secret("one").protocol(Protocol.LIBCLUSTER));
		add("interfaces",
				(builder) -> builder.cluster("interfaces").secret("one").interfaces(List.of("eth1", "10.1.0.1")));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void checkShouldWarnWhenAClusterWithPeersSharesItsPortWithAnotherCluster(CapturedOutput output) {
		add("first", (builder) -> builder.secret("one").peers(List.of("10.0.0.1")));
		add("second", (builder) -> builder.cluster("audit").secret("two"));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
		assertThat(output).contains("'default' and 'audit' share UDP port 45892", "peers");
	}

	@Test
	void clustersWithOneKeyAndOnePeerShouldBeRejected() {
		add("first", (builder) -> builder.secret("one").peers(List.of("10.0.0.1:45892")));
		add("second", (builder) -> builder.cluster("audit").port(45893).secret("one").peers(List.of("10.0.0.1:45892")));
		assertRefused("peers: ", "'default' and 'audit'", "10.0.0.1:45892", "remove the ports");
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, one", "10.0.0.1:45892, two" })
	void clustersWithAnotherPortOrKeyShouldBeAbleToShareAPeer(String peer, String secret) {
		add("first", (builder) -> builder.secret("one").peers(List.of(peer)));
		add("second", (builder) -> builder.cluster("audit").port(45893).secret(secret).peers(List.of(peer)));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	@Test
	void clustersWithTheSameNodeNameOrTheSameLinkPortShouldBeRejected() {
		add("first", (builder) -> builder.nodeName("a@10.0.0.1"));
		add("second", (builder) -> builder.cluster("audit").port(1).nodeName("a@10.1.0.1"));
		assertRefused("node-name: ", "'default' and 'audit'", "'a'", "nodeName(name)");
		this.services.clear();
		add("first", (builder) -> builder.links((links) -> links.setPort(4711)));
		add("second", (builder) -> builder.cluster("audit").port(1).links((links) -> links.setPort(4711)));
		assertRefused("distribution.port: ", "'default' and 'audit'", "4711", "setPort(0)");
	}

	@Test
	void whenEachClusterHasItsOwnEpmdShouldAcceptTheSameNodeName() {
		add("first", (builder) -> builder.nodeName("a@10.0.0.1"));
		add("second",
				(builder) -> builder.cluster("audit")
					.port(1)
					.nodeName("a@10.0.0.1")
					.links((links) -> links.setEpmdPort(4370)));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	@Test
	void whenTwoClustersUseHeartbeatModeShouldAllowTheSameNodeNameInBoth() {
		add("first", (builder) -> builder.connectionMode(ConnectionMode.HEARTBEAT).nodeName("a@10.0.0.1"));
		add("second",
				(builder) -> builder.connectionMode(ConnectionMode.HEARTBEAT)
					.cluster("audit")
					.port(1)
					.nodeName("a@10.0.0.1"));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	@Test
	void clustersWithAndWithoutASecretShouldBeAllowedToShareAPortInDistributionMode() {
		add("first", (builder) -> builder);
		add("second", (builder) -> builder.cluster("audit").secret("s"));
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	@Test
	void customServiceImplementationsShouldNotBeCheckedForConflicts() {
		this.services.put("first", mock());
		this.services.put("second", mock());
		assertThatNoException().isThrownBy(() -> DistinctClusters.check(this.services));
	}

	private void add(String bean, UnaryOperator<GossipClusterBuilder> settings) {
		this.services.put(bean, settings.apply(new GossipClusterBuilder(mock(TaskScheduler.class))).build());
	}

	private void assertRefused(String start, String... facts) {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> DistinctClusters.check(this.services))
			.withMessageStartingWith(start)
			.withMessageContainingAll(facts);
	}

}
