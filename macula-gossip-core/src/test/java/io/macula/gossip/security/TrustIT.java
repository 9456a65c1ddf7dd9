package io.macula.gossip.security;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for which nodes are trusted in a cluster that spans two hosts.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class TrustIT {

	@Test
	void openClusterShouldTrustOtherMachinesOnlyWhenConfiguredToDoSo() {
		try (HostLan lan = new HostLan(2)) {
			JvmPeer local = lan.start(1, "cookie=");
			JvmPeer neighbour = lan.start(1, "cookie=");
			JvmPeer remote = lan.start(2, "cookie=", "trust-open=true");
			awaitUp(2, local, remote);
			assertThat(trusted(remote)).containsExactlyInAnyOrder(local.name(), neighbour.name(), remote.name());
			assertThat(trusted(local)).containsExactlyInAnyOrder(local.name(), neighbour.name());

			neighbour.close();
			awaitUp(1, local);
			assertThat(trusted(local)).containsExactly(local.name());
			assertThat(local.log()).filteredOn((line) -> line.contains("ignoring " + remote.name()))
				.singleElement()
				.asString()
				.contains("macula.gossip.secret", "macula.gossip.trust-open-cluster");
		}
	}

	@Test
	void whenClusterAcceptsThePublicCookieShouldNotAdviseASecret() {
		try (HostLan lan = new HostLan(2)) {
			JvmPeer local = lan.start(1, "cookie=", "secret=a long random text", "accepted-cookie=macula");
			JvmPeer remote = lan.start(2, "cookie=", "secret=a long random text");
			awaitUp(1, local, remote);
			assertThat(trusted(local)).containsExactly(local.name());
			assertThat(local.log()).filteredOn((line) -> line.contains("because the cluster is open"))
				.anyMatch((line) -> line.contains("ignoring " + remote.name()))
				.allMatch((line) -> line.contains("cookie 'macula'") && !line.contains("macula.gossip.secret"));
		}
	}

	@Test
	void whenClusterHasASecretShouldTrustNodesOnOtherMachines() {
		try (HostLan lan = new HostLan(2)) {
			JvmPeer first = lan.start(1, "cookie=", "secret=a long random text");
			JvmPeer second = lan.start(2, "cookie=", "secret=a long random text");
			awaitUp(1, first, second);
			assertThat(trusted(first)).containsExactlyInAnyOrder(first.name(), second.name());
		}
	}

	private static void awaitUp(int count, JvmPeer... peers) {
		for (JvmPeer peer : peers) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(peer.up("default")).as(peer::toString).hasSize(count));
		}
	}

	private static List<String> trusted(JvmPeer peer) {
		return peer.status()
			.stream()
			.filter((line) -> line.startsWith("trusted "))
			.map((line) -> line.substring("trusted ".length()))
			.toList();
	}

}
