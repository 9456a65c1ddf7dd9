package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.net.IpLiteral;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Explanation}, which tells an operator why a node is not a member.
 */
class ExplanationTests {

	private static final InetSocketAddress GROUP = new InetSocketAddress("230.1.1.251", 45892);

	private static final Instant TIME = Instant.parse("2026-11-23T10:00:00Z");

	private static final NodeName SELF = NodeName.of("a@127.0.0.1");

	private static final NodeName NEAR = NodeName.of("b@127.0.0.2");

	private static final NodeName FAR = NodeName.of("c@10.77.0.9");

	private @Nullable Instant ownReceivedAt = TIME;

	private List<GossipPeer> peers = List.of();

	private List<GossipRefusal> refusals = List.of();

	private boolean current = true;

	private List<String> problems = List.of();

	@Test
	void explanationForAnUndiscoveredNodeShouldListLikelyCauses() {
		assertThat(explain(NEAR)).singleElement()
			.asString()
			.contains("'lo' with 127.0.0.1", "own announcements loop back", "1) it is not running",
					"macula.gossip.peers", "230.1.1.251 port 45892");
	}

	@Test
	void explanationShouldMentionThatOwnAnnouncementsDoNotLoopBack() {
		this.ownReceivedAt = null;
		assertThat(explain(NEAR)).singleElement().asString().contains("do not loop back");
	}

	@Test
	void explanationShouldOmitTheNetworkWhenTheLocalNodeHasAProblem() {
		this.problems = List.of("The cable is cut.");
		assertThat(explain(NEAR)).containsExactly("The cable is cut.", "It may also be that it is not running.");
	}

	@Test
	void explanationShouldNameTheSenderOfRefusedDatagramsAndTheReasonForRefusal() {
		this.refusals = List.of(refusal(AnnouncementResult.FORGED, "127.0.0.2"),
				refusal(AnnouncementResult.FOREIGN, "127.0.0.3"), refusal(AnnouncementResult.CONFLICT, "127.0.0.2"));
		assertThat(explain(NEAR)).satisfiesExactly(
				(line) -> assertThat(line).contains("127.0.0.2", "412", TIME.toString(), "they are forged"),
				(line) -> assertThat(line).contains("not running"));
		assertThat(explain(NodeName.of("b@host.example")))
			.as("for a node with an unknown IP address, the explanation lists every sender of refused datagrams")
			.hasSize(3);
	}

	@Test
	void explanationShouldOmitARefusalThatHasEnded() {
		this.current = false;
		this.refusals = List.of(refusal(AnnouncementResult.FORGED, "127.0.0.2"));
		assertThat(explain(NEAR)).singleElement().asString().contains("not running").doesNotContain("forged");
	}

	@Test
	void whenNodeIsOnAnotherNetworkShouldSuggestTheInterfacesAndPeersProperties() {
		assertThat(explain(FAR)).singleElement()
			.asString()
			.contains("10.77.0.9 is outside", "'lo' with 127.0.0.1", "macula.gossip.interfaces", "macula.gossip.peers");
	}

	@Test
	void explanationShouldListUnicastCausesWhenTheMissingNodeIsAConfiguredPeer() {
		this.peers = List.of(
				new GossipPeer("c", List.of(new InetSocketAddress(IpLiteral.parse("10.77.0.9"), 45892)), null),
				new GossipPeer("db.example", List.of(), "the name is not known"));
		assertThat(explain(FAR)).first().asString().contains("'db.example'", "the name is not known");
		assertThat(explain(FAR)).last()
			.asString()
			.startsWith("No announcement has arrived")
			.contains("published under another number")
			.doesNotContain("multicast");
	}

	@Test
	void whenNodeIsDiscoveredButNotLinkedShouldGiveTheLastError() {
		assertThat(explain(node(NodeState.DISCOVERED, "wrong cookie"))).singleElement()
			.asString()
			.contains("2026-11-23T10:00:02Z", "127.0.0.2", "not up: wrong cookie");
		assertThat(explain(node(NodeState.DISCOVERED, null))).singleElement().asString().contains("has not finished");
	}

	@Test
	void explanationShouldSaySinceWhenANodeHasBeenUpOrSilent() {
		assertThat(explain(node(NodeState.CONNECTED, null))).singleElement()
			.asString()
			.contains("connected to this node since 2026-11-23T10:00:01Z", "2026-11-23T10:00:02Z from 127.0.0.2");
		assertThat(explain(node(NodeState.SUSPECTED, null))).singleElement()
			.asString()
			.contains("silent since 2026-11-23T10:00:02Z", "probed");
	}

	@Test
	void explanationForTheLocalNodeNameShouldSayThatItIsThisNode() {
		assertThat(explain(SELF)).containsExactly("It is this node itself.");
	}

	@Test
	void whenServiceIsNotRunningShouldSaySo() {
		GossipStatus stopped = GossipStatus.builder(GROUP).running(false).build();
		assertThat(Explanation.of(NEAR, null, null, stopped, (refusal) -> this.current, false, List.of()))
			.singleElement()
			.asString()
			.contains("not running");
	}

	private List<String> explain(NodeName name) {
		return Explanation.of(name, SELF, null, status(), (refusal) -> this.current, false, List.of());
	}

	private List<String> explain(GossipNode node) {
		return Explanation.of(node.name(), SELF, node, status(), (refusal) -> this.current, false, List.of());
	}

	private GossipStatus status() {
		return GossipStatus.builder(GROUP)
			.interfaces(List
				.of(new GossipInterface("lo", InetAddress.getLoopbackAddress(), "test", this.ownReceivedAt, null)))
			.peers(this.peers)
			.refusals(this.refusals)
			.problems(this.problems)
			.build();
	}

	private static GossipNode node(NodeState state, @Nullable String lastError) {
		return GossipNode.builder(NEAR)
			.state(state)
			.address(IpLiteral.parse("127.0.0.2"))
			.discoveredAt(TIME)
			.connectedAt(TIME.plusSeconds(1))
			.lastHeardAt(TIME.plusSeconds(2))
			.lastError(lastError)
			.build();
	}

	private GossipRefusal refusal(AnnouncementResult reason, String source) {
		return new GossipRefusal(reason, IpLiteral.parse(source), 412, TIME, "they are forged.");
	}

}
