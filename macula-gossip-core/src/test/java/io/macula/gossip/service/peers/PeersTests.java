package io.macula.gossip.service.peers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PeersTests {

	private static final long SECOND = Duration.ofSeconds(1).toNanos();

	private final Map<String, List<String>> names = new HashMap<>();

	private final AtomicInteger resolved = new AtomicInteger();

	private final Peers peers = create(10, "gossip", "10.0.0.9:7");

	@Test
	void everyAddressOfANameIsAnnouncedTo() {
		this.names.put("gossip", List.of("10.0.0.1", "fd00::1"));
		this.peers.refresh();
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.1", 45892), at("fd00::1", 45892),
				at("10.0.0.9", 7));
		assertThat(this.peers.list()).extracting(GossipPeer::name).containsExactly("gossip", "10.0.0.9:7");
	}

	@Test
	void whenRefreshedShouldResolveAgainAndNotifyOnlyOfTheFirstAddress() {
		this.peers.refresh();
		int before = this.resolved.get();
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		assertThat(this.resolved).hasValue(before + 1);
		this.names.put("gossip", List.of("10.0.0.2"));
		this.peers.refresh();
		assertThat(this.resolved).as("what comes later has time until the next announcement").hasValue(before + 1);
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
	void whenPeersNeitherResolveNorRespondShouldReportEachOnce() {
		this.peers.refresh();
		assertThat(this.peers.takeOverdue(0)).isEmpty();
		assertThat(this.peers.takeOverdue(10 * SECOND)).extracting(GossipPeer::lastError)
			.satisfiesExactly((error) -> assertThat(error).contains("does not resolve", "hosts file"),
					(error) -> assertThat(error).contains("has responded").doesNotContain("selector"));
		assertThat(this.peers.takeOverdue(20 * SECOND)).isEmpty();
		this.peers.heardFrom(at("10.0.0.9", 7).getAddress());
		assertThat(this.peers.list().get(1).lastError()).isNull();
	}

	@Test
	void whenANameDoesNotResolveInAPodShouldAdviseCheckingTheService() {
		this.peers.setLocalNode((peer) -> false, true);
		this.peers.refresh();
		assertThat(this.peers.list().get(0).lastError()).contains("namespace", "selector").doesNotContain("hosts file");
		assertThat(this.peers.takeOverdue(0)).isEmpty();
		assertThat(this.peers.takeOverdue(60 * SECOND)).isEmpty();
		assertThat(this.peers.takeOverdue(75 * SECOND)).hasSize(2)
			.allSatisfy((peer) -> assertThat(peer.lastError()).contains("namespace", "selector"));
	}

	@Test
	void whenTheLastPodOfAServiceIsDeletedShouldNotBlameItsSelector() {
		this.peers.setLocalNode((peer) -> false, true);
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		this.peers.heardFrom(at("10.0.0.1", 7).getAddress());
		this.names.remove("gossip");
		this.peers.refresh();
		assertThat(this.peers.list().get(0).lastError()).contains("no pod").doesNotContain("selector");
	}

	@Test
	void whenThisNodeIsAmongThePeersShouldNotConsiderThemOutdated() {
		this.peers.setLocalNode(at("10.0.0.1", 45892)::equals, true);
		this.peers.refresh();
		assertThat(this.peers.mayBeOutdated()).isTrue();
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		assertThat(this.peers.mayBeOutdated()).isFalse();
	}

	@Test
	void whenUnicastIsReceivedShouldAnswerItOnce() {
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 0);
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 1);
		assertThat(this.peers.targets(0)).contains(at("10.0.0.3", 50000));
		assertThat(this.peers.targets(0)).doesNotContain(at("10.0.0.3", 50000));
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 2);
		assertThat(this.peers.targets(0)).contains(at("10.0.0.3", 50000));
	}

	@Test
	void leaveMessageShouldGoToEveryAnsweredNode() {
		this.peers.refresh();
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 0);
		this.peers.unicastReceived(node(50000), at("10.0.0.4", 50000), 5 * SECOND);
		this.peers.targets(0);
		assertThat(this.peers.leaveTargets(6 * SECOND)).containsExactly(at("10.0.0.9", 7), at("10.0.0.4", 50000));
	}

	@Test
	void whenHostIsAlreadyAPeerShouldAlsoAnswerItsOtherNodes() {
		this.peers.refresh();
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 0);
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.9", 7), at("10.0.0.9", 50000));
	}

	@Test
	void whenPeerReceivesAtItsConfiguredPortShouldNotAlsoAnswerIt() {
		this.peers.refresh();
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 0);
		assertThat(this.peers.targets(0)).contains(at("10.0.0.9", 50000));
		this.peers.answered(node(50000), at("10.0.0.9", 50000), SECOND);
		for (int i = 2; i < 10; i++) {
			this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), i * SECOND);
			assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.9", 7));
		}
		this.peers.unicastReceived(node(50000), at("10.0.0.8", 50000), 10 * SECOND);
		this.peers.answered(node(50000), at("10.0.0.8", 50000), 10 * SECOND);
		assertThat(this.peers.targets(0)).as("one that is no peer has nothing but answers")
			.contains(at("10.0.0.8", 50000));
	}

	@Test
	void whenTwoNodesListEachOtherShouldSendOneAnnouncementEach() {
		Peers one = create(10, "10.0.0.2:7");
		Peers other = create(10, "10.0.0.1:7");
		List<Integer> sent = new ArrayList<>();
		for (int second = 0; second < 100; second++) {
			sent.add(exchange(one, "10.0.0.1", other, "10.0.0.2", second * SECOND)
					+ exchange(other, "10.0.0.2", one, "10.0.0.1", second * SECOND));
		}
		assertThat(sent.subList(0, 2)).as("until each knows that the other hears it").contains(3);
		assertThat(sent.subList(3, 50)).containsOnly(2);
		assertThat(sent.subList(50, 100)).as("now and then they make sure").contains(3).allMatch((count) -> count <= 4);
		assertThat(sent.stream().filter((count) -> count > 2)).hasSizeLessThan(8);
	}

	/**
	 * Send what the one has to send to the other, which is at port 7 and answers from 9.
	 */
	private static int exchange(Peers from, String source, Peers to, String host, long now) {
		from.refresh();
		Collection<InetSocketAddress> targets = from.targets(0);
		for (InetSocketAddress target : targets) {
			assertThat(target.getHostString()).isEqualTo(host);
			if (target.getPort() == 7) {
				to.unicastReceived(node(9), at(source, 9), now);
			}
			else {
				to.answered(node(9), at(source, 7), now);
			}
		}
		return targets.size();
	}

	@Test
	void whenAnotherNodeTakesOverThePortShouldAnswerThePeerAgain() {
		this.peers.refresh();
		this.peers.answered(node(50000), at("10.0.0.9", 50000), 0);
		this.peers.answered(node(50001), at("10.0.0.9", 50001), SECOND);
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 2 * SECOND);
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.9", 7), at("10.0.0.9", 50000));
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 9 * SECOND);
		assertThat(this.peers.targets(0)).as("the other has gone").containsExactly(at("10.0.0.9", 7));
	}

	@Test
	void whenManyUnknownHostsSendUnicastShouldBoundTheTable() {
		for (int port = 1; port <= 100; port++) {
			this.peers.unicastReceived(node(port), at("10.0.0.3", port), port);
		}
		assertThat(this.peers.targets(0)).hasSize(10).contains(at("10.0.0.3", 100));
	}

	@Test
	void whenSendingFailsShouldReportItUntilItSucceeds() {
		this.names.put("gossip", List.of("10.0.0.1"));
		this.peers.refresh();
		this.peers.sent(at("10.0.0.1", 45892), "Network is unreachable");
		assertThat(this.peers.list()).extracting(GossipPeer::lastError).containsExactly("Network is unreachable", null);
		this.peers.sent(at("10.0.0.1", 45892), null);
		assertThat(this.peers.list()).extracting(GossipPeer::lastError).containsOnlyNulls();
	}

	@Test
	void whenSourceDropsAPeerShouldStopAnnouncingToIt() {
		List<String> told = new ArrayList<>(List.of("10.0.0.1", "10.0.0.2:7"));
		Peers sourced = create(10, () -> told);
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892), at("10.0.0.2", 7));
		told.remove(0);
		told.add("10.0.0.3");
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
	void whenSourceThrowsAnErrorShouldReportIt() {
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
	void whenSourceReturnsAnInvalidHostShouldReportItWithTheSource() {
		Peers sourced = create(10, named("hosts.txt", () -> List.of("10.0.0.1", "no host")));
		sourced.refresh();
		assertThat(sourced.targets(0)).containsExactly(at("10.0.0.1", 45892));
		assertThat(sourced.list().get(1).lastError()).startsWith("'no host' ")
			.contains("not a host name or address", "hosts.txt");
	}

	@Test
	void whenNodeLimitIsLowShouldStillAnnounceToEveryConfiguredPeer() {
		Peers configured = create(2, "10.0.0.1", "10.0.0.2", "10.0.0.3");
		configured.refresh();
		assertThat(configured.targets(0)).hasSize(3);
	}

	@Test
	void whenSourceReturnsMoreHostsThanTheNodeLimitShouldCapThem() {
		Peers sourced = create(2, named("hosts.txt", () -> List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")));
		sourced.refresh();
		assertThat(sourced.targets(0)).isEmpty();
		assertThat(sourced.list()).singleElement()
			.extracting(GossipPeer::lastError)
			.asString()
			.contains("3 hosts", "max-nodes (2)");
	}

	@Test
	void whenSourceReturnsNullShouldExplainWhatToReturn() {
		List<Collection<String>> told = new ArrayList<>(List.of(List.of("10.0.0.1")));
		told.add(null);
		told.add(Arrays.asList("10.0.0.2", null));
		Peers sourced = create(10, named("hosts.txt", () -> told.remove(0)));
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
	void whenSourceCannotGiveItsNameShouldUseItsClassName() {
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
			.startsWith(PeersTests.class.getName() + "$");
	}

	@Test
	void whenSourceIsALambdaShouldUseTheEnclosingClassName() {
		GossipPeerSource source = () -> List.of();
		assertThat(source.getName()).isEqualTo("a lambda of PeersTests");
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

	private Peers create(int maxHeard, String... configured) {
		return create(maxHeard, new FixedPeers(List.of(configured)));
	}

	private Peers create(int maxHeard, GossipPeerSource source) {
		return new Peers(List.of(source), 45892,
				new PeerLookUps(this::resolve, Runnable::run, this.resolved::incrementAndGet), maxHeard,
				Duration.ofSeconds(5), new LearnedPeers(maxHeard, Duration.ofSeconds(30)));
	}

	private InetAddress[] resolve(String host) throws UnknownHostException {
		InetAddress literal = IpLiteral.parse(host);
		if (literal != null) {
			return new InetAddress[] { literal };
		}
		if (!this.names.containsKey(host)) {
			throw new UnknownHostException(host);
		}
		return this.names.get(host).stream().map(IpLiteral::parse).toArray(InetAddress[]::new);
	}

	private static InetSocketAddress at(String address, int port) {
		return new InetSocketAddress(IpLiteral.parse(address), port);
	}

	private static NodeName node(int port) {
		return NodeName.of("n" + port + "@host");
	}

}
