package io.macula.gossip.flood;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeState;
import io.macula.gossip.fixture.FaultyReception;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.GroupChannel.Handler;
import io.macula.gossip.multicast.Origin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for a node in heartbeat mode whose socket receives twice as many datagrams as the
 * node can read.
 */
@Tag("slow")
@Tag("alone")
class OverloadedNodeIT {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	private static final int JUNK_EACH_ROUND = 128;

	private final FaultyReception network = new FaultyReception();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	@Test
	void announcementsLostToOverloadShouldNotCauseADownEvent() {
		try (TestCluster cluster = new TestCluster()) {
			GossipClusterService node = cluster.node("a@127.0.0.1",
					(builder) -> builder.interval(INTERVAL).transport(this.network).listener(this.recorder));
			node.start();
			cluster.node("b@127.0.0.1", (builder) -> builder.interval(INTERVAL)).start();
			await().until(() -> !node.getConnected().isEmpty());
			flood();
			await().until(() -> stateOfOther(node) != NodeState.CONNECTED);
			await().during(INTERVAL.multipliedBy(4)).until(() -> !node.getConnected().isEmpty());
			this.network.receiveBy(AnnouncementChannel::receive);
			await().until(() -> stateOfOther(node) == NodeState.CONNECTED);
			assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent b@127.0.0.1",
					"NodeUpEvent b@127.0.0.1");
		}
	}

	private void flood() {
		byte[] junk = new byte[1000];
		this.network.receiveBy((channel, buffer, timeout, handler) -> {
			for (int i = 0; i < JUNK_EACH_ROUND; i++) {
				channel.sendToGroup(junk);
			}
			return channel.receive(buffer, timeout, new Lossy(handler));
		});
	}

	private static NodeState stateOfOther(GossipClusterService node) {
		return node.getNodes().get(0).state();
	}

	/**
	 * A handler that simulates an overload by dropping every datagram from other nodes. A
	 * real overload would drop only some datagrams, at random.
	 */
	private record Lossy(Handler handler) implements Handler {

		@Override
		public void received(ByteBuffer datagram, InetSocketAddress source, Arrival arrival, Origin origin) {
			if (origin.own()) {
				this.handler.received(datagram, source, arrival, origin);
			}
		}

		@Override
		public void overloaded() {
			this.handler.overloaded();
		}

	}

}
