package io.macula.gossip.beam;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.FeatureNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link BroadcastSender} at the end of joining, with one held broadcast.
 */
class BroadcastSenderTests {

	private static final NodeName NODE = NodeName.of("shop@127.0.0.1");

	private static final String GROUP = "Elixir.MyApp.PubSub.Adapter";

	private static final Term HELD = Term.of("held");

	private final GossipClusterService cluster = mock(GossipClusterService.class);

	private final GossipMessenger messenger = mock(GossipMessenger.class);

	private final PgScope scope = mock(PgScope.class);

	private final Statistics statistics = new Statistics();

	private final BroadcastSender sender = new BroadcastSender(FeatureNode.of(this.cluster), this.scope, GROUP,
			this.statistics);

	@BeforeEach
	void hold() {
		given(this.cluster.getMessenger()).willReturn(this.messenger);
		given(this.cluster.isRunning()).willReturn(true);
		given(this.cluster.isJoining()).willReturn(true);
		this.sender.send(HELD);
	}

	@Test
	void whenAMemberAppearsAsJoiningEndsShouldSendItTheHeldBroadcast() {
		AtomicBoolean linked = new AtomicBoolean();
		given(this.scope.groupsOf(NODE)).willReturn(Set.of(GROUP));
		given(this.scope.otherNodes()).will((call) -> linked.get() ? List.of(NODE) : List.of());
		given(this.cluster.isJoining()).will((call) -> {
			linked.set(true);
			return false;
		});
		this.sender.update();
		then(this.messenger).should().send(NODE, GROUP, HELD);
	}

	@Test
	void whenGroupsArriveAfterJoiningHasEndedShouldSendTheHeldBroadcast() {
		given(this.scope.otherNodes()).willReturn(List.of(NODE));
		given(this.cluster.isJoining()).willReturn(false);
		this.sender.update();
		given(this.scope.hasReportedGroups(NODE)).willReturn(true);
		given(this.scope.groupsOf(NODE)).willReturn(Set.of(GROUP));
		this.sender.update();
		then(this.messenger).should().send(NODE, GROUP, HELD);
	}

	@Test
	void whenTheNodeStopsWhileItAwaitsAReportShouldHoldNothing() {
		given(this.scope.otherNodes()).willReturn(List.of(NODE));
		given(this.cluster.isJoining()).willReturn(false);
		this.sender.update();
		given(this.cluster.isRunning()).willReturn(false);
		this.sender.update();
		assertThat(this.statistics.get(Statistics.Result.UNREACHABLE)).isEqualTo(1);
	}

	@Test
	void whenNodesWithoutAScopeKeepLinkingShouldGiveUpAndCountTheBroadcast() {
		AtomicInteger nodes = new AtomicInteger();
		given(this.scope.otherNodes())
			.will((call) -> List.of(NodeName.of("new%d@host".formatted(nodes.incrementAndGet()))));
		given(this.cluster.isJoining()).willReturn(false);
		Awaitility.await().untilAsserted(() -> {
			this.sender.update();
			assertThat(this.statistics.get(Statistics.Result.UNREACHABLE)).isEqualTo(1);
		});
	}

}
