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
class ChallengeTimeoutTests extends ChallengesFixture {

	/**
	 * Four of 100 ms, during which the clock of the test stands.
	 */
	private static final Duration ALL_TRIES = Duration.ofMillis(400);

	@Test
	void whenNodeDoesNotRespondShouldTimeOutAndReleaseItsPermit() throws Exception {
		NodeName absent = NodeName.of("absent@127.0.0.1");
		this.asks.challenge(absent, LOOPBACK, null, this.answer);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		assertThat(this.asks.challenge(absent, LOOPBACK, null, this.answer)).as("its place is free again").isTrue();
	}

	@Test
	void whenResponseArrivesWithinTheGracePeriodShouldAcceptItOnce() throws Exception {
		PendingChallenges asks = asksWithAClock();
		Decoded.Response proof = silentUntilNow(asks);
		this.now.addAndGet(ALL_TRIES.plus(PendingChallenges.GRACE_PERIOD).toNanos() - 1);
		asks.responseReceived(new Decoded.Response(NODE, proof.nonce(), 4711, 1, 0, false), LOOPBACK);
		asks.responseReceived(proof, LOOPBACK);
		asks.responseReceived(proof, LOOPBACK);
		assertThat(this.outcome).containsExactly("slow@127.0.0.1 at 127.0.0.1 port 4711");
		assertThat(asks.complete(proof)).isFalse();
		asks.close();
	}

	@Test
	void whenResponseArrivesAfterTheGracePeriodShouldIgnoreIt() throws Exception {
		PendingChallenges asks = asksWithAClock();
		Decoded.Response proof = silentUntilNow(asks);
		this.now.addAndGet(ALL_TRIES.plus(PendingChallenges.GRACE_PERIOD).toNanos());
		asks.responseReceived(proof, LOOPBACK);
		assertThat(this.outcome).isEmpty();
		assertThat(asks.complete(proof)).isFalse();
		asks.close();
	}

	@ParameterizedTest
	@CsvSource({ "-1, 1", "0, 0" })
	void whenTooManyChallengesHaveTimedOutShouldForgetTheOldest(int moreThanMayBe, int told) throws Exception {
		PendingChallenges asks = asksWithAClock(Duration.ofMillis(20));
		Decoded.Response proof = silentUntilNow(asks);
		int others = PendingChallenges.MAX + moreThanMayBe;
		for (int i = 0; i < others; i++) {
			assertThat(asks.challenge(NodeName.of("a" + i + "@127.0.0.1"), LOOPBACK, null, settling(asks))).isTrue();
			if (i % PendingChallenges.MAX_PER_HOST == PendingChallenges.MAX_PER_HOST - 1 || i == others - 1) {
				for (int silent = i % PendingChallenges.MAX_PER_HOST; silent >= 0; silent--) {
					assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
				}
			}
		}
		asks.responseReceived(proof, LOOPBACK);
		assertThat(this.outcome).hasSize(told);
		asks.close();
	}

	@Test
	void whenResponseHasAnotherNonceOrNodeShouldIgnoreIt() throws Exception {
		NodeName absent = NodeName.of("absent@127.0.0.1");
		this.asks.challenge(absent, LOOPBACK, null, this.answer);
		Decoded.Challenge ask = (Decoded.Challenge) this.questions.take().decoded();
		this.asks.responseReceived(new Decoded.Response(absent, "0".repeat(32), 1, 1, 0, false), LOOPBACK);
		this.asks.responseReceived(new Decoded.Response(NODE, ask.nonce(), 1, 1, 0, false), LOOPBACK);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
	}

	@Test
	void whenHostExceedsItsQuotaShouldRefuseOnlyThatHost() {
		ChallengeFormat one = new ChallengeFormat(List.of(ChallengeFormat.key("", "one")));
		PendingChallenges patient = new PendingChallenges(one, this.asking, this.port,
				new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS, Duration.ofMinutes(1), System::nanoTime);
		for (int i = 0; i < PendingChallenges.MAX_PER_HOST; i++) {
			assertThat(patient.challenge(NodeName.of("a" + i + "@127.0.0.1"), LOOPBACK, null, this.answer)).isTrue();
		}
		assertThat(patient.challenge(NODE, LOOPBACK, null, this.answer)).isFalse();
		assertThat(patient.challenge(NODE, new InetSocketAddress("127.0.0.2", 1).getAddress(), null, this.answer))
			.isTrue();
		patient.close();
	}

	/**
	 * Ask a node until it counts as silent, and return the proof that it has not given.
	 */
	private Decoded.Response silentUntilNow(PendingChallenges asks) throws Exception {
		NodeName slow = NodeName.of("slow@127.0.0.1");
		asks.challenge(slow, LOOPBACK, null, settling(asks));
		Decoded.Challenge ask = (Decoded.Challenge) this.questions.take().decoded();
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		return new Decoded.Response(slow, ask.nonce(), 4711, 1, 0, false);
	}

}
