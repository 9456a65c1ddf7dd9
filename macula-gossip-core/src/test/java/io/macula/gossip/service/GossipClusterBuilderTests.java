package io.macula.gossip.service;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Protocol;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link GossipClusterBuilder}.
 */
class GossipClusterBuilderTests {

	private final GossipClusterBuilder builder = new GossipClusterBuilder(mock(TaskScheduler.class));

	@Test
	void whenNothingIsConfiguredShouldUseTheDefaultClusterNameGroupAndPort() {
		GossipClusterService service = this.builder.build();
		assertThat(service.getCluster()).isEqualTo("default");
		assertThat(service.isRunning()).isFalse();
		assertThat(service.getNodeName()).isNull();
		assertThat(service.getStatus().group().getHostString()).isEqualTo("230.1.1.251");
		assertThat(service.getStatus().group().getPort()).isEqualTo(45892);
		assertThat(service.getStatus().authenticated()).isFalse();
		assertThat(service.getNodes()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0.0.1", "localhost", "", "230.1.1", "fe80::1" })
	void buildShouldThrowWhenTheGroupIsNotAMulticastAddress(String addr) {
		assertRefused((builder) -> builder.addr(addr), "addr: '%s'".formatted(addr), "multicast address",
				"224.0.0.0/4");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ff15::6d61:6375", "ff02::251%eth7", "255.255.255.255" })
	void ipv6MulticastOrIpv4BroadcastAddressShouldBeAcceptedAsTheGroup(String addr) {
		assertThat(this.builder.addr(addr).build().getStatus().group().getAddress())
			.isEqualTo(IpLiteral.parse(addr.replace("%eth7", "")));
	}

	@Test
	void clusterShouldCountAsOpenWhenNodesCanJoinWithoutAPrivateSecretOrCookie() {
		assertThat(isOpen((builder) -> builder)).isTrue();
		assertThat(isOpen((builder) -> builder.secret("s"))).isFalse();
		assertThat(isOpen((builder) -> builder.links((links) -> links.setCookie("cookie")))).isFalse();
		assertThat(isOpen((builder) -> builder.links((links) -> links.setCookie("macula")))).isTrue();
		assertThat(isOpen((builder) -> builder.secret("s").links((links) -> links.setCookie("macula")))).isTrue();
		assertThat(isOpen((builder) -> builder.links((links) -> {
			links.setCookie("cookie");
			links.setAcceptedCookies(List.of("macula"));
		}))).isTrue();
		assertThat(isOpen((builder) -> builder.links((links) -> links.setCookie("cookie"))
			.connectionMode(ConnectionMode.HEARTBEAT))).isTrue();
		assertThat(isOpen((builder) -> builder.secret("s").connectionMode(ConnectionMode.HEARTBEAT))).isFalse();
	}

	private static boolean isOpen(UnaryOperator<GossipClusterBuilder> change) {
		return change.apply(new GossipClusterBuilder(mock(TaskScheduler.class))).build().getStatus().open();
	}

	@Test
	void buildShouldThrowWhenBothAnIpv6ScopeAndInterfacesAreConfigured() {
		assertRefused((builder) -> builder.addr("ff02::251%eth0").interfaces(List.of("eth1")), "interfaces: ", "[eth1]",
				"ff02::251%eth0");
	}

	@ParameterizedTest
	@ValueSource(strings = { " ", "192.168.1", "192.168.1.256", "192.168.0.0/33", "fd00::/8/8", "eth0/24" })
	void buildShouldThrowWhenAnInterfaceIsInvalid(String pattern) {
		assertRefused((builder) -> builder.interfaces(List.of(pattern)), "interfaces: '%s'".formatted(pattern),
				"not a network interface");
	}

	@Test
	void buildShouldThrowWhenInterfaceAndGroupHaveDifferentIpVersions() {
		for (String pattern : List.of("fd00::/8", "fe80::7%eth7", "::1")) {
			assertRefused((builder) -> builder.interfaces(List.of("10.0.0.0/8", pattern)),
					"interfaces: '%s'".formatted(pattern), "230.1.1.251", "IP version");
		}
		assertRefused((builder) -> builder.addr("ff15::251").interfaces(List.of("10.0.0.7")), "interfaces: '10.0.0.7'",
				"ff15::251", "IP version");
	}

	@Test
	void buildShouldThrowWhenABroadcastAddressIsUsedWithATtlOfZero() {
		assertRefused((builder) -> builder.addr("255.255.255.255").ttl(0), "ttl: ", "broadcast", "macula.gossip.addr");
	}

	@Test
	void buildShouldThrowWhenAPeerAddressIsInvalid() {
		assertRefused((builder) -> builder.peers(List.of("db.example", "10.0.0.300")), "peers: '10.0.0.300'",
				"not a host name or address");
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 0, 65536 })
	void buildShouldThrowWhenThePortIsInvalid(int port) {
		assertRefused((builder) -> builder.port(port), "port: " + port, "1 to 65535");
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 256 })
	void buildShouldThrowWhenTheTtlIsInvalid(int ttl) {
		assertRefused((builder) -> builder.ttl(ttl), "ttl: " + ttl, "255");
	}

	@ParameterizedTest
	@ValueSource(strings = { "PT0S", "PT-1S", "PT0.009S", "PT1H0.001S" })
	void buildShouldThrowWhenTheAnnouncementIntervalIsOutOfRange(Duration interval) {
		assertRefused((builder) -> builder.interval(interval), "interval: " + interval, "10ms to 1h");
	}

	@Test
	void buildShouldThrowWhenTheSecretIsEmpty() {
		assertRefused((builder) -> builder.secret(""), "secret: ", "empty", "open cluster");
		assertRefused((builder) -> builder.secret("s").acceptedSecrets(List.of(" ")), "accepted-secrets: ", "empty");
	}

	@Test
	void buildShouldThrowWhenAcceptedSecretsAreSetWithoutASecretOrCookie() {
		UnaryOperator<GossipClusterBuilder> withoutSecret = (builder) -> builder.acceptedSecrets(List.of("new"));
		UnaryOperator<GossipClusterBuilder> cookie = (builder) -> withoutSecret.apply(builder)
			.links((links) -> links.setCookie("cookie"));
		assertRefused(withoutSecret, "accepted-secrets: ", "macula.gossip.secret");
		assertRefused((builder) -> cookie.apply(builder).protocol(Protocol.LIBCLUSTER), "accepted-secrets: ",
				"macula.gossip.secret");
		this.builder.protocol(Protocol.MACULA);
		assertRefused((builder) -> cookie.apply(builder).connectionMode(ConnectionMode.HEARTBEAT), "accepted-secrets: ",
				"macula.gossip.secret");
		GossipClusterService service = this.builder.connectionMode(ConnectionMode.DISTRIBUTION).build();
		assertThat(service.getStatus().authenticated()).isFalse();
	}

	@Test
	void buildShouldThrowWhenTheNodeNameIsInvalid() {
		assertRefused((builder) -> builder.nodeName("orders"), "node-name: 'orders'", "name@host");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1_000_001 })
	void buildShouldThrowWhenMaxNodesIsOutOfRange(int maxNodes) {
		assertRefused((builder) -> builder.maxNodes(maxNodes), "max-nodes: " + maxNodes, "1 to 1000000");
	}

	@Test
	void buildShouldThrowWhenFailureDetectionTimeoutsAreInvalid() {
		assertRefused((builder) -> builder.failureDetection((limits) -> limits.setDownAfter(Duration.ofSeconds(1))),
				"failure-detection.down-after: PT1S", "PT1.5S", "three intervals");
		assertRefused((builder) -> builder.failureDetection((limits) -> {
			limits.setDownAfter(null);
			limits.setSuspectAfter(Duration.ofSeconds(9));
		}), "failure-detection: ", "suspect-after (PT9S)", "down-after (PT4.8S)", "forget-after (PT30S)");
	}

	@Test
	void buildShouldThrowWhenTheClusterNameIsBlank() {
		assertRefused((builder) -> builder.cluster(" "), "cluster: ", "empty");
	}

	@Test
	void errorMessagesShouldNotContainSecrets() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> this.builder.secret("hush").ttl(-1).build())
			.withMessageNotContaining("hush");
	}

	private void assertRefused(UnaryOperator<GossipClusterBuilder> setting, String start, String... facts) {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> setting.apply(this.builder).build())
			.withMessageStartingWith(start)
			.withMessageContainingAll(facts);
	}

}
