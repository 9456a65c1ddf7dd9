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
 * Tests for {@link ChallengeResponder}: which challenges it answers, and how it limits
 * the number of responses per second.
 */
class ChallengeResponderTests {

	private static final NodeName SELF = NodeName.of("orders@10.0.0.1");

	/**
	 * The number of challenges that a test sends to exceed a host's rate limit.
	 */
	private static final int MANY = 2100;

	private final ChallengeFormat format = new ChallengeFormat(List.of(ChallengeFormat.key("", "cookie")));

	private final LinkLayer node = mock(LinkLayer.class);

	private final ChallengeResponder responder = new ChallengeResponder(this.format, SELF, () -> 4711, this.node,
			mock(AnnouncementChannel.class), mock(PendingChallenges.class), mock(), () -> 0);

	private final List<NodeName> alive = new ArrayList<>();

	private int nextNonce;

	@BeforeEach
	void acceptLinks() {
		given(this.node.port()).willReturn(4711);
	}

	@Test
	void whenOneChallengeIsReplayedManyTimesShouldStillAnswerNewChallenges() {
		byte[] recorded = newChallenge();
		for (int i = 0; i < MANY; i++) {
			receive(recorded, "10.0.0.2");
		}
		assertThat(receive(recorded, "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(receive(newChallenge(), "10.0.0.2"))
			.as("a new challenge is answered even while replays from the same address are rate-limited")
			.isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void whenChallengeIsRetriedAFewTimesShouldAnswerEveryRetry() {
		byte[] challenge = newChallenge();
		for (int i = 0; i < 8; i++) {
			assertThat(receive(challenge, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
		}
	}

	@Test
	void whenHostSendsTooManyChallengesShouldLimitOnlyThatHost() {
		for (int i = 0; i < MANY; i++) {
			receive(newChallenge(), "10.0.0.2");
		}
		assertThat(receive(newChallenge(), "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(receive(newChallenge(), "10.0.0.3")).isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void addressesInTheSameIpv6NetworkShouldShareOneRateLimit() {
		for (int i = 0; i < MANY; i++) {
			receive(newChallenge(), "2001:db8:0:1::" + Integer.toHexString(i + 1));
		}
		assertThat(receive(newChallenge(), "2001:db8:0:1:f::")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(receive(newChallenge(), "2001:db8:0:2::1")).isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void nodeThatRespondsToAChallengeShouldBeMarkedAsAlive() {
		Decoded.Challenge decoded = (Decoded.Challenge) this.format.newDecoder()
			.decode(newChallenge(), newChallenge().length);
		assertThat(receive(this.format.response(decoded, 4711, 1, false), "10.0.0.2"))
			.isEqualTo(AnnouncementResult.PROOF);
		assertThat(this.alive).containsExactly(SELF);
	}

	/**
	 * A node in an open cluster has no key of its own. It must ignore a challenge that a
	 * remote node has signed with a key derived from a private cookie.
	 */
	@Test
	void whenClusterIsOpenShouldIgnoreChallengesSignedWithAKey() {
		ChallengeFormat open = new ChallengeFormat(new CookieChoice(null, "", true, List.of()).secrets());
		ChallengeResponder responder = new ChallengeResponder(open, SELF, () -> 4711, this.node, mock(), null, mock(),
				() -> 0);
		byte[] challenge = open.challenge(SELF, ChallengeFormat.newNonce(), 0);
		assertThat(receive(responder, challenge, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
		assertThat(receive(responder, newChallenge(), "10.0.0.2")).isNull();
	}

	@Test
	void whenCacheOfAnsweredChallengesOverflowsShouldForgetTheOldestChallenge() {
		AtomicLong now = new AtomicLong();
		ChallengeResponder responder = new ChallengeResponder(this.format, SELF, () -> 4711, this.node, mock(), mock(),
				mock(), now::get);
		byte[] first = newChallenge();
		byte[] last = first;
		for (int i = 0; i <= 4096; i++) {
			assertThat(receive(responder, last, "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
			now.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
			last = newChallenge();
		}
		for (int i = 0; i < MANY; i++) {
			receive(responder, last, "10.0.0.2");
		}
		assertThat(receive(responder, last, "10.0.0.2")).isEqualTo(AnnouncementResult.LIMITED);
		assertThat(receive(responder, first, "10.0.0.2"))
			.as("a challenge that was evicted from the replay cache is answered like a new challenge")
			.isEqualTo(AnnouncementResult.PROOF);
	}

	@Test
	void challengeShouldCountAsForgedWhenItIsSignedWithAnUnknownKey() {
		ChallengeFormat rotating = new ChallengeFormat(
				List.of(ChallengeFormat.key("", "cookie"), ChallengeFormat.key("", "next")));
		byte[] nonce = ChallengeFormat.newNonce();
		assertThat(receive(rotating.challenge(NodeName.of("stopped@10.0.0.3"), nonce, 1), "10.0.0.2"))
			.isEqualTo(AnnouncementResult.PROOF);
		assertThat(receive(rotating.challenge(SELF, nonce, 1), "10.0.0.2")).isEqualTo(AnnouncementResult.FORGED);
		receive(rotating.challenge(SELF, nonce, 0), "10.0.0.2");
		assertThat(receive(rotating.challenge(SELF, nonce, 1), "10.0.0.2")).isEqualTo(AnnouncementResult.PROOF);
	}

	private byte[] newChallenge() {
		return this.format.challenge(SELF,
				ByteBuffer.allocate(ChallengeFormat.NONCE_BYTES).putInt(0, this.nextNonce++).array(), 0);
	}

	private AnnouncementResult receive(byte[] challenge, String source) {
		return receive(this.responder, challenge, source);
	}

	private AnnouncementResult receive(ChallengeResponder responder, byte[] challenge, String source) {
		try {
			return responder.received(challenge, challenge.length,
					new InetSocketAddress(InetAddress.getByName(source), 9), (node, from) -> this.alive.add(node));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
