package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.service.config.CookieChoice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for which challenges {@link ChallengeResponder} answers within its per-second
 * quotas.
 */
class ChallengeResponderTests {

	private static final NodeName SELF = NodeName.of("orders@10.0.0.1");

	/**
	 * More than any budget has.
	 */
	private static final int MANY = 2100;

	private final ChallengeFormat format = new ChallengeFormat(List.of(ChallengeFormat.key("", "cookie")));

	private final LinkLayer node = mock(LinkLayer.class);

	private final ChallengeResponder answers = new ChallengeResponder(this.format, SELF, () -> 4711, this.node,
			mock(AnnouncementChannel.class), mock(PendingChallenges.class), mock(), () -> 0);

	private final List<NodeName> alive = new ArrayList<>();

	private int questions;

	@BeforeEach
	void acceptLinks() {
		given(this.node.port()).willReturn(4711);
	}

	@Test
	void whenChallengeIsRepeatedShouldNotUseTheQuotaForNewOnes() {
		byte[] recorded = question();
		for (int i = 0; i < MANY; i++) {
			ask(recorded, "10.0.0.2");
		}
		assertThat(ask(recorded, "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(ask(question(), "10.0.0.2")).as("of the one whose question it was")
			.isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void whenChallengeIsRetriedAfterLossShouldRespondEachTime() {
		byte[] question = question();
		for (int i = 0; i < 8; i++) {
			assertThat(ask(question, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
		}
	}

	@Test
	void whenHostSendsTooManyChallengesShouldLimitOnlyThatHost() {
		for (int i = 0; i < MANY; i++) {
			ask(question(), "10.0.0.2");
		}
		assertThat(ask(question(), "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(ask(question(), "10.0.0.3")).isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void whenChallengesComeFromOneIpv6NetworkShouldApplyOneQuota() {
		for (int i = 0; i < MANY; i++) {
			ask(question(), "2001:db8:0:1::" + Integer.toHexString(i + 1));
		}
		assertThat(ask(question(), "2001:db8:0:1:f::")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(ask(question(), "2001:db8:0:2::1")).isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void whenResponseIsReceivedShouldMarkTheNodeAlive() {
		Decoded.Challenge asked = (Decoded.Challenge) this.format.newDecoder().decode(question(), question().length);
		assertThat(ask(this.format.response(asked, 4711, 1, false), "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
		assertThat(this.alive).containsExactly(SELF);
	}

	/**
	 * An open node is asked by those that have a cookie alone, as they hear it.
	 */
	@Test
	void whenClusterIsOpenShouldAnswerOnlyChallengesWithoutAKey() {
		ChallengeFormat open = new ChallengeFormat(new CookieChoice(null, "", true, List.of()).secrets());
		ChallengeResponder answers = new ChallengeResponder(open, SELF, () -> 4711, this.node, mock(), null, mock(),
				() -> 0);
		byte[] question = open.challenge(SELF, ChallengeFormat.newNonce(), 0);
		assertThat(ask(answers, question, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
		assertThat(ask(answers, question(), "10.0.0.2")).isNull();
	}

	@Test
	void whenTooManyChallengesAreRememberedShouldTreatTheOldestAsNew() {
		AtomicLong now = new AtomicLong();
		ChallengeResponder answers = new ChallengeResponder(this.format, SELF, () -> 4711, this.node, mock(), mock(),
				mock(), now::get);
		byte[] first = question();
		byte[] last = first;
		for (int i = 0; i <= 4096; i++) {
			assertThat(ask(answers, last, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
			now.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
			last = question();
		}
		for (int i = 0; i < MANY; i++) {
			ask(answers, last, "10.0.0.2");
		}
		assertThat(ask(answers, last, "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(ask(answers, first, "10.0.0.2")).as("as if it were new").isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void whenAChallengeHasAnUnknownKeyShouldCountItAsForgedOnlyIfItIsNewAndForThisNode() {
		ChallengeFormat rotating = new ChallengeFormat(
				List.of(ChallengeFormat.key("", "cookie"), ChallengeFormat.key("", "next")));
		byte[] nonce = ChallengeFormat.newNonce();
		assertThat(ask(rotating.challenge(NodeName.of("stopped@10.0.0.3"), nonce, 1), "10.0.0.2"))
			.isEqualTo(AnnouncementResult.PROOF);
		assertThat(ask(rotating.challenge(SELF, nonce, 1), "10.0.0.2")).isEqualTo(AnnouncementResult.FORGED);
		ask(rotating.challenge(SELF, nonce, 0), "10.0.0.2");
		assertThat(ask(rotating.challenge(SELF, nonce, 1), "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
	}

	private byte[] question() {
		return this.format.challenge(SELF,
				ByteBuffer.allocate(ChallengeFormat.NONCE_BYTES).putInt(0, this.questions++).array(), 0);
	}

	private AnnouncementResult ask(byte[] question, String source) {
		return ask(this.answers, question, source);
	}

	private AnnouncementResult ask(ChallengeResponder answers, byte[] question, String source) {
		try {
			return answers.received(question, question.length, new InetSocketAddress(InetAddress.getByName(source), 9),
					(node, from) -> this.alive.add(node));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
