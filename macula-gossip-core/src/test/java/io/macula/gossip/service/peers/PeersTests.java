package io.macula.gossip.service.peers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.GossipPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link Peers} resolves the configured peers and reports their errors.
 */
class PeersTests extends AbstractPeersTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private final Peers peers = create(10, "gossip", "10.0.0.9:7");

	@Test
	void whenNameResolvesToSeveralAddressesShouldAnnounceToAllOfThem() {
		this.names.put("gossip", List.of("10.0.0.1", "fd00::1"));
		this.peers.refresh();
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.1", 45892), at("fd00::1", 45892),
				at("10.0.0.9", 7));
		assertThat(this.peers.list()).extracting(GossipPeer::name).containsExactly("gossip", "10.0.0.9:7");
	}

	@Test
	void callbackShouldRunOnlyWhenAPeerNameFirstResolves() {
		this.peers.refresh();
		int before = this.resolved.get();
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		assertThat(this.resolved).hasValue(before + 1);
		this.names.put("gossip", List.of("10.0.0.2"));
		this.peers.refresh();
		assertThat(this.resolved)
			.as("the callback runs when a peer's name first resolves, but not when its address changes later")
			.hasValue(before + 1);
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.2", 45892), at("10.0.0.9", 7));
	}

	@Test
	void whenNameStopsResolvingShouldKeepItsLastAddresses() {
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		this.names.clear();
		this.peers.refresh();
		assertThat(this.peers.targets(0)).contains(at("10.0.0.1", 45892));
		GossipPeer peer = this.peers.list().get(0);
		assertThat(peer.name()).isEqualTo("gossip");
		assertThat(peer.addresses()).containsExactly(at("10.0.0.1", 45892));
		assertThat(peer.lastError()).contains("does not resolve", "macula.gossip.peers");
	}

	@Test
	void peerThatDoesNotResolveOrDoesNotRespondShouldBeReportedOnlyOnce() {
		this.peers.refresh();
		assertThat(this.peers.takeOverdue(INTERVAL, 0)).isEmpty();
		assertThat(this.peers.takeOverdue(INTERVAL, 10 * SECOND)).extracting(GossipPeer::lastError)
			.satisfiesExactly((error) -> assertThat(error).contains("has responded").doesNotContain("selector"));
		assertThat(this.peers.takeOverdue(INTERVAL, 12 * SECOND)).as("after one cached failure and an interval")
			.isEmpty();
		assertThat(this.peers.takeOverdue(INTERVAL, 13 * SECOND)).extracting(GossipPeer::lastError)
			.satisfiesExactly((error) -> assertThat(error).contains("does not resolve", "hosts file"));
		assertThat(this.peers.takeOverdue(INTERVAL, 20 * SECOND)).isEmpty();
		this.peers.heardFrom(at("10.0.0.9", 7).getAddress());
		assertThat(this.peers.list().get(1).lastError()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "11, has responded, 21", "14, does not resolve, 13" })
	void peerWhoseNameResolvesLateShouldBeReportedOnce(int resolvesAt, String error, int reportedAt) {
		Peers peers = create(10, "seed");
		List<Integer> reports = new ArrayList<>();
		for (int second = 0; second <= 60; second++) {
			if (second == resolvesAt) {
				this.names.put("seed", List.of("10.0.0.1"));
			}
			peers.refresh();
			for (GossipPeer peer : peers.takeOverdue(INTERVAL, second * SECOND)) {
				assertThat(peer.lastError()).contains(error);
				reports.add(second);
			}
		}
		assertThat(reports).containsExactly(reportedAt);
	}

	@Test
	void errorShouldSuggestLikelyCausesWhenAKubernetesServiceNameDoesNotResolve() {
		this.peers.setLocalNode((peer) -> false, true, () -> false);
		this.peers.refresh();
		assertThat(this.peers.list().get(0).lastError()).contains("namespace", "selector").doesNotContain("hosts file");
		assertThat(this.peers.takeOverdue(INTERVAL, 0)).isEmpty();
		assertThat(this.peers.takeOverdue(INTERVAL, 60 * SECOND)).isEmpty();
		assertThat(this.peers.takeOverdue(INTERVAL, 75 * SECOND)).hasSize(2)
			.allSatisfy((peer) -> assertThat(peer.lastError()).contains("clusterIP: None", "namespace", "selector"));
	}

	@Test
	void errorShouldNotMentionThePodSelectorWhenAKubernetesServiceStopsResolving() {
		this.peers.setLocalNode((peer) -> false, true, () -> false);
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		this.peers.heardFrom(at("10.0.0.1", 7).getAddress());
		this.names.remove("gossip");
		this.peers.refresh();
		assertThat(this.peers.list().get(0).lastError()).contains("no pod").doesNotContain("selector");
	}

	@Test
	void dnsResultShouldCountAsUpToDateOnceItIncludesTheLocalNode() {
		this.peers.setLocalNode(at("10.0.0.1", 45892)::equals, true, () -> false);
		this.peers.refresh();
		assertThat(this.peers.mayBeOutdated()).isTrue();
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		assertThat(this.peers.mayBeOutdated()).isFalse();
	}

	@Test
	void whenSendingToAPeerFailsShouldReportTheErrorUntilASendSucceeds() {
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		this.peers.sent(at("10.0.0.1", 45892), "Network is unreachable");
		assertThat(this.peers.list()).extracting(GossipPeer::lastError).containsExactly("Network is unreachable", null);
		this.peers.sent(at("10.0.0.1", 45892), null);
		assertThat(this.peers.list()).extracting(GossipPeer::lastError).containsOnlyNulls();
	}

	@Test
	void failedSendShouldBeToleratedOnlyWhileTheOtherFamilyOfTheSamePeerWorks() {
		this.names.put("gossip", List.of("10.0.0.1", "10.0.0.2", "fd00::1"));
		this.peers.refresh();
		assertThat(failAndTolerate("fd00::1")).isTrue();
		assertThat(this.peers.takeNotice()).contains("fd00:", "unreachable");
		assertThat(this.peers.list().get(0).lastError()).isEqualTo("unreachable, but only over IPv6");
		assertThat(failAndTolerate("10.0.0.1")).isFalse();
		assertThat(failAndTolerate("fd00::1")).isTrue();
		assertThat(failAndTolerate("10.0.0.2")).isFalse();
		assertThat(failAndTolerate("fd00::1")).isFalse();
		assertThat(this.peers.takeNotice()).isNull();
	}

	@Test
	void toleratedFailureShouldNotHideThatAPeerDoesNotRespond() {
		this.names.put("gossip", List.of("10.0.0.1", "fd00::1"));
		this.peers.refresh();
		failAndTolerate("fd00::1");
		this.peers.takeOverdue(INTERVAL, 0);
		assertThat(this.peers.takeOverdue(INTERVAL, 10 * SECOND).get(0).lastError())
			.contains("has responded", "firewall")
			.doesNotContain("harmless");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			10.0.0.1 fd00::1 10.0.0.2 fd00::2, 10.0.0.2 fd00::2, false
			10.0.0.1 fd00::1 10.0.0.2,         10.0.0.2,         false
			10.0.0.1 10.0.0.2 fd00::2,         10.0.0.2 fd00::2, false
			10.0.0.1 fd00::1 10.0.0.2 fd00::2, fd00::2,          true
			10.0.0.1 fd00::1,                  fd00::1,          true
			10.0.0.1 fd00::9,                  fd00::9,          true
			""")
	void ownAddressShouldNotExcuseAFailedSendToAnotherNode(String addresses, String failing, boolean tolerated) {
		this.names.put("gossip", List.of(addresses.split(" ")));
		this.peers.setLocalNode(List.of(at("10.0.0.1", 45892), at("fd00::1", 45892))::contains, false, () -> false);
		this.peers.refresh();
		List.of(failing.split(" ")).forEach((address) -> this.peers.sent(at(address, 45892), "unreachable"));
		assertThat(failing.split(" ")).allMatch((address) -> failAndTolerate(address) == tolerated);
	}

	private boolean failAndTolerate(String address) {
		this.peers.sent(at(address, 45892), "unreachable");
		return this.peers.tolerate(at(address, 45892), "unreachable");
	}

	@Test
	void whenNodeLimitIsLowShouldStillAnnounceToEveryConfiguredPeer() {
		Peers configured = create(2, "10.0.0.1", "10.0.0.2", "10.0.0.3");
		configured.refresh();
		assertThat(configured.targets(0)).hasSize(3);
	}

}
