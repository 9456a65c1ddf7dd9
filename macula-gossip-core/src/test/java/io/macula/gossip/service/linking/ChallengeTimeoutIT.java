package io.macula.gossip.service.linking;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.concurrent.OwnedThreads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for challenges that get no response in time.
 */
@Timeout(30)
class ChallengeTimeoutIT extends ChallengesFixture {

	/**
	 * Time until an unanswered challenge times out: four attempts of 100 ms each. The
	 * attempts run in real time, so a test must advance its fake clock by this duration
	 * afterwards.
	 */
	private static final Duration ALL_ATTEMPTS = Duration.ofMillis(400);

	@Test
	void whenChallengeTimesOutShouldAllowANewChallengeToTheSameNode() throws Exception {
		NodeName absent = NodeName.of("absent@127.0.0.1");
		this.challenges.challenge(absent, LOOPBACK, null, this.callback);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		assertThat(this.challenges.challenge(absent, LOOPBACK, null, this.callback))
			.as("a node can be challenged again after its previous challenge has timed out")
			.isTrue();
	}

	@Test
	void lateResponseShouldBeAcceptedOnlyOnceDuringTheGracePeriod() throws Exception {
		PendingChallenges challenges = challengesWithTestClock();
		Decoded.Response response = challengeUntilTimeout(challenges);
		this.now.addAndGet(ALL_ATTEMPTS.plus(PendingChallenges.GRACE_PERIOD).toNanos() - 1);
		challenges.responseReceived(new Decoded.Response(NODE, response.nonce(), 4711, 1, 0, false), LOOPBACK);
		challenges.responseReceived(response, LOOPBACK);
		challenges.responseReceived(response, LOOPBACK);
		assertThat(this.outcome).containsExactly("slow@127.0.0.1 at 127.0.0.1 port 4711");
		assertThat(challenges.complete(response)).isFalse();
		challenges.close();
	}

	@Test
	void whenResponseArrivesAfterTheGracePeriodShouldIgnoreIt() throws Exception {
		PendingChallenges challenges = challengesWithTestClock();
		Decoded.Response response = challengeUntilTimeout(challenges);
		this.now.addAndGet(ALL_ATTEMPTS.plus(PendingChallenges.GRACE_PERIOD).toNanos());
		challenges.responseReceived(response, LOOPBACK);
		assertThat(this.outcome).isEmpty();
		assertThat(challenges.complete(response)).isFalse();
		challenges.close();
	}

	@ParameterizedTest
	@CsvSource({ "-1, 1", "0, 0" })
	void oldestTimedOutChallengeShouldBeForgottenWhenTooManyTimeOut(int beyondLimit, int expectedResponses)
			throws Exception {
		PendingChallenges challenges = challengesWithTestClock(Duration.ofMillis(20));
		Decoded.Response response = challengeUntilTimeout(challenges);
		int others = PendingChallenges.MAX + beyondLimit;
		for (int i = 0; i < others; i++) {
			assertThat(challenges.challenge(NodeName.of("a" + i + "@127.0.0.1"), LOOPBACK, null,
					recordingCallback(challenges)))
				.isTrue();
			if (i % PendingChallenges.MAX_PER_HOST == PendingChallenges.MAX_PER_HOST - 1 || i == others - 1) {
				for (int remaining = i % PendingChallenges.MAX_PER_HOST; remaining >= 0; remaining--) {
					assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
				}
			}
		}
		challenges.responseReceived(response, LOOPBACK);
		assertThat(this.outcome).hasSize(expectedResponses);
		challenges.close();
	}

	@Test
	void responseWithTheWrongNonceOrNodeNameShouldBeIgnored() throws Exception {
		NodeName absent = NodeName.of("absent@127.0.0.1");
		this.challenges.challenge(absent, LOOPBACK, null, this.callback);
		Decoded.Challenge challenge = (Decoded.Challenge) this.receivedChallenges.take().decoded();
		this.challenges.responseReceived(new Decoded.Response(absent, "0".repeat(32), 1, 1, 0, false), LOOPBACK);
		this.challenges.responseReceived(new Decoded.Response(NODE, challenge.nonce(), 1, 1, 0, false), LOOPBACK);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
	}

	@Test
	void whenOneHostHasTooManyPendingChallengesShouldStillChallengeOtherHosts() {
		ChallengeFormat one = new ChallengeFormat(List.of(ChallengeFormat.key("", "one")));
		PendingChallenges withLongTimeout = new PendingChallenges(one, this.challenger, this.port,
				new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS, Duration.ofMinutes(1), System::nanoTime);
		for (int i = 0; i < PendingChallenges.MAX_PER_HOST; i++) {
			assertThat(withLongTimeout.challenge(NodeName.of("a" + i + "@127.0.0.1"), LOOPBACK, null, this.callback))
				.isTrue();
		}
		assertThat(withLongTimeout.challenge(NODE, LOOPBACK, null, this.callback)).isFalse();
		assertThat(withLongTimeout.challenge(NODE, new InetSocketAddress("127.0.0.2", 1).getAddress(), null,
				this.callback))
			.isTrue();
		withLongTimeout.close();
	}

	/**
	 * Challenge a node and wait for the timeout. Return the response that the node would
	 * have sent.
	 */
	private Decoded.Response challengeUntilTimeout(PendingChallenges challenges) throws Exception {
		NodeName slow = NodeName.of("slow@127.0.0.1");
		challenges.challenge(slow, LOOPBACK, null, recordingCallback(challenges));
		Decoded.Challenge challenge = (Decoded.Challenge) this.receivedChallenges.take().decoded();
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		return new Decoded.Response(slow, challenge.nonce(), 4711, 1, 0, false);
	}

}
