package io.macula.gossip.service.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link Peers} uses an application's {@link GossipPeerSource}.
 */
class PeerSourceTests extends AbstractPeersTests {

	private final Peers peers = create(10, "gossip", "10.0.0.9:7");

	@Test
	void peerShouldReceiveNoAnnouncementsWhenTheSourceNoLongerListsIt() {
		List<String> supplied = new ArrayList<>(List.of("10.0.0.1", "10.0.0.2:7"));
		Peers sourced = create(10, () -> supplied);
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892), at("10.0.0.2", 7));
		supplied.remove(0);
		supplied.add("10.0.0.3");
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.2", 7), at("10.0.0.3", 45892));
	}

	@Test
	void whenSourceFailsShouldKeepItsLastPeersAndReportTheFailure() {
		AtomicBoolean broken = new AtomicBoolean();
		Peers sourced = create(10, named("the machines of the cloud", () -> {
			if (broken.get()) {
				throw new IOException("no credentials");
			}
			return List.of("10.0.0.1");
		}));
		sourced.refresh();
		broken.set(true);
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892));
		assertThat(sourced.list()).satisfiesExactly(
				(peer) -> assertThat(peer).isEqualTo(new GossipPeer("10.0.0.1", List.of(at("10.0.0.1", 45892)), null)),
				(source) -> {
					assertThat(source.name()).isEqualTo("the machines of the cloud");
					assertThat(source.addresses()).isEmpty();
					assertThat(source.lastError()).contains("previous peers", "no credentials");
				});
		broken.set(false);
		sourced.refresh();
		assertThat(sourced.list()).extracting(GossipPeer::lastError).containsOnlyNulls();
	}

	@Test
	void errorThrownByThePeerSourceShouldBeReported() {
		Peers sourced = create(10, () -> {
			throw new NoClassDefFoundError("com/cloud/Api");
		});
		sourced.refresh();
		assertThat(sourced.list()).singleElement()
			.extracting(GossipPeer::lastError)
			.asString()
			.endsWith("com/cloud/Api");
	}

	@Test
	void errorForAnInvalidHostShouldNameTheHostAndItsSource() {
		Peers sourced = create(10, named("hosts.txt", () -> List.of("10.0.0.1", "no host")));
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892));
		assertThat(sourced.list().get(1).lastError()).startsWith("'no host' ")
			.contains("not a host name or address", "hosts.txt");
	}

	@Test
	void whenSourceReturnsMoreHostsThanTheNodeLimitShouldRejectTheList() {
		Peers sourced = create(2, named("hosts.txt", () -> List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")));
		sourced.refresh();
		assertThat(sourced.targets(0)).isEmpty();
		assertThat(sourced.list()).singleElement()
			.extracting(GossipPeer::lastError)
			.asString()
			.contains("3 hosts", "max-nodes (2)");
	}

	@Test
	void errorForASourceThatReturnsNullShouldExplainWhatToReturn() {
		List<Collection<String>> supplied = new ArrayList<>(List.of(List.of("10.0.0.1")));
		supplied.add(null);
		supplied.add(Arrays.asList("10.0.0.2", null));
		Peers sourced = create(10, named("hosts.txt", () -> supplied.remove(0)));
		sourced.refresh();
		sourced.refresh();
		assertThat(sourced.list()).extracting(GossipPeer::lastError)
			.anyMatch((error) -> error != null && error.contains("return an empty collection"));
		sourced.refresh();
		assertThat(sourced.list()).extracting(GossipPeer::lastError)
			.anyMatch((error) -> error != null && error.startsWith("the source returned null for a peer, "));
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892));
	}

	@Test
	void whenGetNameThrowsShouldUseTheClassNameOfTheSource() {
		Peers sourced = create(10, new GossipPeerSource() {

			@Override
			public Collection<String> getPeers() throws Exception {
				throw new IOException("no credentials");
			}

			@Override
			public String getName() {
				throw new IllegalStateException("no name");
			}

		});
		sourced.refresh();
		assertThat(sourced.list()).extracting(GossipPeer::name)
			.singleElement()
			.asString()
			.startsWith(PeerSourceTests.class.getName() + "$");
	}

	@Test
	void nameOfALambdaSourceShouldContainTheEnclosingClassName() {
		GossipPeerSource source = () -> List.of();
		assertThat(source.getName()).isEqualTo("a lambda of PeerSourceTests");
	}

	private static GossipPeerSource named(String name, GossipPeerSource source) {
		return new GossipPeerSource() {

			@Override
			public Collection<String> getPeers() throws Exception {
				return source.getPeers();
			}

			@Override
			public String getName() {
				return name;
			}

		};
	}

}
