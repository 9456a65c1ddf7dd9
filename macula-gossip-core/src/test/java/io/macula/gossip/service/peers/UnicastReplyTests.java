package io.macula.gossip.service.peers;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link Peers} decides whether to reply to a unicast announcement.
 */
class UnicastReplyTests extends AbstractPeersTests {

	private final Peers peers = create(10, "gossip", "10.0.0.9:7");

	@Test
	void severalUnicastAnnouncementsFromOneSenderShouldGetASingleReply() {
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 0);
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 1);
		assertThat(this.peers.targets(0)).contains(at("10.0.0.3", 50000));
		assertThat(this.peers.targets(0)).doesNotContain(at("10.0.0.3", 50000));
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 2);
		assertThat(this.peers.targets(0)).contains(at("10.0.0.3", 50000));
	}

	@Test
	void leaveMessageShouldGoToConfiguredPeersAndRecentUnicastSenders() {
		this.peers.refresh();
		this.peers.unicastReceived(node(50000), at("10.0.0.3", 50000), 0);
		this.peers.unicastReceived(node(50000), at("10.0.0.4", 50000), 5 * SECOND);
		this.peers.targets(0);
		assertThat(this.peers.leaveTargets(6 * SECOND)).containsExactly(at("10.0.0.9", 7), at("10.0.0.4", 50000));
	}

	@Test
	void whenPeerSendsFromAnUnexpectedPortShouldAlsoReplyToThatPort() {
		this.peers.refresh();
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 0);
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.9", 7), at("10.0.0.9", 50000));
	}

	@Test
	void whenPeerIsReachableAtItsConfiguredPortShouldNotSendItExtraReplies() {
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
		assertThat(this.peers.targets(0)).as("a sender that is not a configured peer keeps receiving replies")
			.contains(at("10.0.0.8", 50000));
	}

	@Test
	void twoNodesThatListEachOtherAsPeersShouldRarelySendExtraReplies() {
		Peers one = create(10, "10.0.0.2:7");
		Peers other = create(10, "10.0.0.1:7");
		List<Integer> sent = new ArrayList<>();
		for (int second = 0; second < 100; second++) {
			sent.add(exchange(one, "10.0.0.1", other, "10.0.0.2", second * SECOND)
					+ exchange(other, "10.0.0.2", one, "10.0.0.1", second * SECOND));
		}
		assertThat(sent.subList(0, 2)).as("at first, the nodes send extra replies as well as announcements")
			.contains(3);
		assertThat(sent.subList(3, 50)).containsOnly(2);
		assertThat(sent.subList(50, 100))
			.as("after 50 s, the nodes send two announcements per second and an occasional reply")
			.contains(3)
			.allMatch((count) -> count <= 4);
		assertThat(sent.stream().filter((count) -> count > 2)).hasSizeLessThan(8);
	}

	/**
	 * Deliver one interval's datagrams from the node {@code from} to the node {@code to},
	 * and return the number of datagrams. Each node listens on port 7 and sends from port
	 * 9.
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
	void whenTwoNodesShareTheIpAddressOfAPeerShouldAlsoReplyToTheSourcePort() {
		this.peers.refresh();
		this.peers.answered(node(50000), at("10.0.0.9", 50000), 0);
		this.peers.answered(node(50001), at("10.0.0.9", 50001), SECOND);
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 2 * SECOND);
		assertThat(this.peers.targets(0)).containsExactly(at("10.0.0.9", 7), at("10.0.0.9", 50000));
		this.peers.unicastReceived(node(50000), at("10.0.0.9", 50000), 9 * SECOND);
		assertThat(this.peers.targets(0))
			.as("once host 10.0.0.9 runs only one node, announcements go only to the host's configured port")
			.containsExactly(at("10.0.0.9", 7));
	}

	@Test
	void whenManyUnknownNodesSendUnicastShouldLimitTheNumberOfTrackedSenders() {
		for (int port = 1; port <= 100; port++) {
			this.peers.unicastReceived(node(port), at("10.0.0.3", port), port);
		}
		assertThat(this.peers.targets(0)).hasSize(10).contains(at("10.0.0.3", 100));
	}

	private static NodeName node(int port) {
		return NodeName.of("n" + port + "@host");
	}

}
