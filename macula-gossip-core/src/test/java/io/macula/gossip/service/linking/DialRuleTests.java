package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.KeyMismatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willDoNothing;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests for {@link DialRule}: which nodes it dials, and at which address. The channel is
 * a mock, so each test delivers the responses itself.
 */
@Timeout(30)
class DialRuleTests {

	private static final NodeName NODE = NodeName.of("orders@10.0.0.2");

	private static final InetSocketAddress ANNOUNCING = new InetSocketAddress("10.0.0.2", 40_000);

	private final ChallengeFormat format = new ChallengeFormat(List.of(ChallengeFormat.key("", "cookie")));

	private final AnnouncementChannel channel = mock(AnnouncementChannel.class);

	private final LinkLayer links = mock(LinkLayer.class);

	private final ScheduledThreadPoolExecutor timer = new OwnedThreads(Thread::new).timer("test-ask");

	private final PendingChallenges challenges = new PendingChallenges(this.format, this.channel, 9, this.timer,
			ChallengesFixture.WARNINGS);

	private final GossipSettings settings = TestSettings.of("230.1.1.251", null);

	private final UnansweredChallenge unanswered = new UnansweredChallenge(this.settings, NodeName.of("self@127.0.0.1"),
			new KeyMismatch(this.settings));

	private final DialRule rule = new DialRule(this.settings, this.unanswered, this.links, this.challenges,
			List.of(new CookieChoice.Key(ChallengeFormat.key("", "cookie"), Cookie.of("cookie"))), (address) -> true,
			mock());

	private final BlockingQueue<Decoded.Challenge> sentChallenges = new LinkedBlockingQueue<>();

	private final BlockingQueue<Destination> dialled = new LinkedBlockingQueue<>();

	private final BlockingQueue<String> refused = new LinkedBlockingQueue<>();

	@BeforeEach
	void listen() throws Exception {
		this.timer.setRejectedExecutionHandler(new ScheduledThreadPoolExecutor.DiscardPolicy());
		willAnswer((invocation) -> {
			byte[] datagram = invocation.getArgument(1);
			return this.sentChallenges
				.add((Decoded.Challenge) this.format.newDecoder().decode(datagram, datagram.length));
		}).given(this.channel).send(any(), any());
		willAnswer((invocation) -> invocation.getArgument(1) != null && this.dialled.add(invocation.getArgument(1)))
			.given(this.links)
			.connect(any(), any());
		willAnswer((invocation) -> this.timer.submit(this.challenges::retrySome)).given(this.channel).wakeUp();
	}

	@AfterEach
	void close() {
		this.rule.close();
		this.challenges.close();
	}

	@Test
	void nodeShouldBeDialledOnlyOnceWhenItRespondsTwiceToAChallenge() throws Exception {
		Decoded.Response response = challengeAndCreateResponse();
		this.challenges.responseReceived(response, ANNOUNCING.getAddress());
		this.challenges.responseReceived(response, ANNOUNCING.getAddress());
		assertThat(this.dialled.take())
			.isEqualTo(Destination.at(ANNOUNCING.getAddress(), 4711, 17).withCookie(Cookie.of("cookie")));
		assertThat(this.dialled).isEmpty();
	}

	/**
	 * After a response from the wrong host, the local node must keep waiting for the
	 * challenged node's own response. Otherwise, an attacker could prevent the link by
	 * forwarding a copy of the response that arrives before the original.
	 */
	@Test
	void whenResponseComesFromTheWrongHostShouldKeepWaitingForTheRightHost() throws Exception {
		Decoded.Response response = challengeAndCreateResponse();
		for (int i = 1; i < 100; i++) {
			this.challenges.responseReceived(response, InetAddress.getByName("10.0.1." + i));
		}
		this.challenges.responseReceived(response, ANNOUNCING.getAddress());
		assertThat(this.dialled.poll(20, TimeUnit.SECONDS)).isNotNull()
			.extracting(Destination::address)
			.isEqualTo(ANNOUNCING.getAddress());
		assertThat(this.dialled).isEmpty();
	}

	@Test
	void dialShouldBeRefusedWhenOnlyTheWrongHostAnswersTheChallenge() throws Exception {
		this.challenges.responseReceived(challengeAndCreateResponse(), InetAddress.getByName("10.0.1.1"));
		assertThat(this.refused.poll(20, TimeUnit.SECONDS))
			.startsWith("WRONG_HOST: its announcement came from 10.0.1.1, but its host is 10.0.0.2.");
		assertThat(this.dialled).isEmpty();
	}

	/**
	 * No UDP challenge must be sent to a node with a non-ASCII name. A challenge contains
	 * the node's name, and non-ASCII characters make it larger. An attacker could direct
	 * such large datagrams at a victim by forging the source address of announcements.
	 */
	@Test
	void nodeWithANonAsciiNameShouldNotBeChallenged() {
		NodeName name = NodeName.of("\u4e01@10.0.0.2");
		connect(name, ANNOUNCING);
		verify(this.links).connect(name, null);
		verifyNoInteractions(this.channel);
	}

	@Test
	void whenNodeConnectsWhileItsChallengeIsPendingShouldCancelTheChallenge() throws Exception {
		willDoNothing().given(this.channel).wakeUp();
		Decoded.Response response = challengeAndCreateResponse();
		this.rule.linked(link("10.0.0.2", true));
		assertThat(this.challenges.complete(response))
			.as("the challenge is no longer pending after the node has linked")
			.isFalse();
	}

	@Test
	void whenNodeDoesNotAnswerTheChallengeShouldNotDialTheNode() throws Exception {
		challengeAndCreateResponse();
		assertThat(this.refused.poll(20, TimeUnit.SECONDS)).startsWith("UNPROVEN: it did not answer the UDP challenge");
		assertThat(this.dialled).isEmpty();
	}

	@Test
	void whenOneHostHasTooManyPendingChallengesShouldStillDialOtherHosts() throws Exception {
		// A challenge times out only after its retries. Disable the retries to keep every
		// challenge pending.
		willDoNothing().given(this.channel).wakeUp();
		InetSocketAddress many = new InetSocketAddress("10.0.0.9", 40_000);
		for (int i = 0; i < PendingChallenges.MAX_PER_HOST; i++) {
			connect(NodeName.of("name-" + i + "@10.0.0.9"), many);
		}
		assertThat(this.refused).noneMatch((refusal) -> refusal.startsWith("LIMITED"));
		connect(NodeName.of("one-more@10.0.0.9"), many);
		assertThat(this.refused).contains("LIMITED: too many challenges are outstanding");
		this.sentChallenges.clear();
		this.challenges.responseReceived(challengeAndCreateResponse(), ANNOUNCING.getAddress());
		assertThat(this.dialled.take().address()).isEqualTo(ANNOUNCING.getAddress());
	}

	/**
	 * A previously linked node is dialled ahead of unknown nodes, but only if its IP
	 * address is unchanged. An announcement of its name from another address could come
	 * from an attacker.
	 */
	@ParameterizedTest
	@CsvSource({ "10.0.0.2, true", "10.0.0.3, false" })
	void previouslyLinkedNodeShouldGetDialPriorityOnlyAtItsLastAddress(String host, boolean priority) throws Exception {
		this.rule.linked(link(host, true));
		this.challenges.responseReceived(challengeAndCreateResponse(), ANNOUNCING.getAddress());
		assertThat(this.dialled.take()).returns(ANNOUNCING.getAddress(), Destination::address)
			.returns(priority, Destination::known);
	}

	@Test
	void nodeThatDoesNotSupportChallengesShouldBeRedialledAtItsLastAddress() throws Exception {
		this.rule.linked(link("10.0.0.3", false));
		connect();
		assertThat(this.dialled.take())
			.isEqualTo(Destination.at(InetAddress.getByName("10.0.0.3")).known(true).withCookie(Cookie.of("cookie")));
		assertThat(this.sentChallenges).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "4711", "0" })
	void whenClusterIsOpenShouldDialTheAnnouncedPort(int port) throws Exception {
		DialRule open = new DialRule(this.settings, this.unanswered, this.links, null, List.of(), (address) -> true,
				mock());
		open.connect(member(NODE, ANNOUNCING), port, (reason, description) -> this.refused.add(description));
		assertThat(this.dialled.poll(20, TimeUnit.SECONDS)).isEqualTo(Destination.at(ANNOUNCING.getAddress(), port, 0));
		open.close();
	}

	private static NodeLink link(String host, boolean sendsMetadata) throws Exception {
		return new NodeLink(NODE, 17, InetAddress.getByName(host), true, sendsMetadata, false, Cookie.of("cookie"),
				null, false);
	}

	/**
	 * Make the rule send a challenge to the node.
	 * @return a valid response, not yet delivered
	 */
	private Decoded.Response challengeAndCreateResponse() throws Exception {
		connect();
		Decoded.Challenge challenge = this.sentChallenges.take();
		byte[] response = this.format.response(challenge, 4711, 17, false);
		return (Decoded.Response) this.format.newDecoder().decode(response, response.length);
	}

	private void connect() {
		connect(NODE, ANNOUNCING);
	}

	private void connect(NodeName name, InetSocketAddress announcing) {
		this.rule.connect(member(name, announcing), 0,
				(reason, description) -> this.refused.add(reason + ": " + description));
	}

	private static Member member(NodeName name, InetSocketAddress announcing) {
		return new Member(name, NodeState.DISCOVERED, announcing.getAddress(), announcing.getPort(), 0, null, 0, null,
				PublishedMetadata.NONE);
	}

}
