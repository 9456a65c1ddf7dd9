package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.etf.Term;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.service.peers.LearnedPeers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;

/**
 * Tests for the conditions under which {@link PeerExchange} sends and requests peer
 * lists.
 */
class PeerRequestTests {

	private static final NodeName SELF = NodeName.of("self@host");

	private static final PeerList EMPTY = new PeerList(null, 1, List.of());

	private final List<NodeLink> links = IntStream.range(0, 10)
		.mapToObj((i) -> new NodeLink(NodeName.of("n" + i + "@host"), 1, InetAddress.getLoopbackAddress(), true, true,
				true, Cookie.of("x"), null, false))
		.toList();

	private final LinkLayer node = mock(LinkLayer.class);

	private final LearnedPeers learned = new LearnedPeers(100, Duration.ofMinutes(1));

	private PeerExchange exchange;

	private MessageHandler handler;

	@BeforeEach
	void link() {
		given(this.node.links()).willReturn(this.links);
		this.links.forEach((link) -> given(this.node.link(link.node())).willReturn(link));
		this.exchange = new PeerExchange(TestSettings.of("230.1.1.251", SELF), SELF, this.node, this.learned, () -> {
		});
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.forClass(MessageHandler.class);
		then(this.node).should().register(eq(ReservedNames.PEERS), handler.capture());
		this.handler = handler.getValue();
	}

	@Test
	void whenMembershipDigestsMatchShouldNotRequestAPeerList() throws Exception {
		receiveFromAll(new PeerSummary(PeerSummary.digest(Stream.of(SELF)), 1).appendTo(EMPTY));
		this.exchange.review(List.of(), 0);
		then(this.node).should(never()).send(any(), any(), any(Term.class));
	}

	@Test
	void peerListRequestsShouldGoToDifferentNodesInEachRound() throws Exception {
		receiveFromAll(new PeerSummary(7, 1).appendTo(EMPTY));
		then(this.node).should(times(3)).send(any(), any(), eq(PeerSummary.REQUEST));
		this.exchange.review(List.of(), 0);
		this.exchange.review(List.of(), 0);
		ArgumentCaptor<NodeName> requested = ArgumentCaptor.forClass(NodeName.class);
		then(this.node).should(times(9)).send(requested.capture(), any(), eq(PeerSummary.REQUEST));
		assertThat(requested.getAllValues()).doesNotHaveDuplicates();
	}

	@Test
	void gracefulLeaveOfAMemberShouldBeReportedToOnlyTwoNodes() throws Exception {
		agreeOnAll();
		this.exchange.down(this.links.get(9).node(), NodeDownReason.LEFT);
		this.exchange.review(members(9), 0);
		assertThat(notifiedNodes()).containsExactlyInAnyOrder("n0@host", "n1@host");
		then(this.node).should(never()).send(any(), any(), any(Term.class));
	}

	@Test
	void whenLinkToAMemberIsLostShouldNotifyAllNodesOnce() throws Exception {
		agreeOnAll();
		this.exchange.down(this.links.get(9).node(), NodeDownReason.LINK_CLOSED);
		IntStream.range(0, 5).forEach((i) -> this.exchange.review(members(9), 0));
		assertThat(notifiedNodes()).hasSize(10).doesNotHaveDuplicates();
	}

	@Test
	void whenLinkIsLostShouldNotifyOnlyTwoNodesIfTheMemberAnnouncesByMulticast() throws Exception {
		agreeOnAll();
		this.learned.multicastReceived(this.links.get(9).node(), System.nanoTime());
		this.exchange.down(this.links.get(9).node(), NodeDownReason.LINK_CLOSED);
		this.exchange.review(members(9), 0);
		assertThat(notifiedNodes()).containsExactlyInAnyOrder("n0@host", "n1@host");
	}

	@Test
	void whenNodeHasRequestedThePeerListShouldNotifyItOfTheNextChange() throws Exception {
		agreeOnAll();
		this.handler.handle(new Message(this.links.get(5).node(), Message.Kind.PLAIN, PeerSummary.REQUEST, true));
		this.exchange.review(members(9), 0);
		assertThat(notifiedNodes()).containsExactlyInAnyOrder("n0@host", "n1@host", "n5@host");
	}

	@Test
	void whenNodeReportsADifferentMembershipDigestShouldReplyWithTheCurrentLocalDigest() throws Exception {
		agreeOnAll();
		this.exchange.review(members(9), 0);
		clearInvocations(this.node);
		receive(5, new PeerSummary(7, 2).appendTo(EMPTY));
		assertThat(notifiedNodes()).containsExactly("n5@host");
	}

	@Test
	void membershipChangeShouldNotBeBroadcastWhenANewNodeAlreadyKnowsAllMembers() throws Exception {
		agreeOn(9);
		receive(9, new PeerSummary(7, 1).appendTo(EMPTY));
		this.exchange.review(members(10), 0);
		receive(9, summaryOf(10));
		IntStream.range(0, 5).forEach((i) -> this.exchange.review(members(10), 0));
		assertThat(notifiedNodes()).containsOnly("n0@host", "n1@host", "n9@host");
	}

	@Test
	void allMembersShouldBeNotifiedOnceWhenANewNodeKnowsTooFewMembers() throws Exception {
		agreeOn(9);
		receive(9, new PeerSummary(7, 1).appendTo(EMPTY));
		this.exchange.review(members(10), 0);
		clearInvocations(this.node);
		IntStream.range(0, 5).forEach((i) -> this.exchange.review(members(10), 0));
		assertThat(notifiedNodes()).hasSize(10).doesNotHaveDuplicates();
	}

	@Test
	void membershipChangeShouldBeBroadcastImmediatelyWhenANewNodeDoesNotUsePeerExchange() throws Exception {
		agreeOn(9);
		this.exchange.review(members(10), 0);
		assertThat(notifiedNodes()).hasSize(10).doesNotHaveDuplicates();
	}

	private void agreeOnAll() throws Exception {
		agreeOn(10);
	}

	private void agreeOn(int count) throws Exception {
		this.exchange.review(members(count), 0);
		for (int i = 0; i < count; i++) {
			receive(i, summaryOf(count));
		}
		this.exchange.review(members(count), 0);
		clearInvocations(this.node);
	}

	private Term summaryOf(int count) {
		Stream<NodeName> others = this.links.stream().limit(count).map(NodeLink::node);
		return new PeerSummary(PeerSummary.digest(Stream.concat(Stream.of(SELF), others)), count).appendTo(EMPTY);
	}

	private void receive(int sender, Term message) throws Exception {
		this.handler.handle(new Message(this.links.get(sender).node(), Message.Kind.PLAIN, message, true));
	}

	private List<Member> members(int count) {
		return this.links.stream()
			.limit(count)
			.map((link) -> new Member(link.node(), NodeState.CONNECTED, link.remote(), 1, 0, 0L, 0, null,
					PublishedMetadata.NONE))
			.toList();
	}

	private List<String> notifiedNodes() {
		ArgumentCaptor<NodeName> recipients = ArgumentCaptor.forClass(NodeName.class);
		then(this.node).should(atLeast(0)).sendState(recipients.capture(), any(), any());
		return recipients.getAllValues().stream().map(NodeName::value).toList();
	}

	private void receiveFromAll(Term message) throws Exception {
		for (NodeLink link : this.links) {
			this.handler.handle(new Message(link.node(), Message.Kind.PLAIN, message, true));
		}
	}

}
