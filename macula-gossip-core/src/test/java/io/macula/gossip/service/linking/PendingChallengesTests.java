package io.macula.gossip.service.linking;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for where {@link PendingChallenges} sends a challenge, and with which keys.
 */
@Timeout(30)
class PendingChallengesTests extends ChallengesFixture {

	@Test
	void whenNodeHasAnnouncedShouldChallengeItAtTheSourceAddress() throws Exception {
		InetSocketAddress announcing = announce();
		assertThat(askUntilProven(announcing)).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		assertThat(this.questions.remove().arrival()).isEqualTo(Arrival.DIRECT);
		Received proof = this.proofs.remove();
		assertThat(proof.source()).isEqualTo(announcing);
		this.asks.responseReceived((Decoded.Response) proof.decoded(), LOOPBACK);
		assertThat(this.outcome).as("a proof that is repeated says nothing").isEmpty();
	}

	@Test
	void whenSourceAddressDoesNotRespondShouldChallengeAtTheGossipPort() throws Exception {
		this.answered = Set.of(Arrival.UNICAST);
		assertThat(askUntilProven(deaf())).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		Received question = this.questions.remove();
		assertThat(question.arrival()).isEqualTo(Arrival.UNICAST);
		assertThat(((Decoded.Challenge) question.decoded()).key()).as("the next key").isEqualTo(1);
	}

	@Test
	void whenGossipPortDoesNotRespondShouldChallengeByMulticast() throws Exception {
		this.answered = Set.of(Arrival.GROUP);
		assertThat(askUntilProven(deaf())).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		assertThat(this.proofs.remove().arrival()).isEqualTo(Arrival.GROUP);
	}

	@Test
	void whenNodeIsSlowShouldUseMulticastOnlyForTheLastTryOfEachKey() throws Exception {
		InetSocketAddress announcing = announce();
		NodeName slow = NodeName.of("slow@127.0.0.1");
		this.asks.challenge(slow, LOOPBACK, announcing, this.answer);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		List<Integer> atTheGroup = new ArrayList<>();
		int direct = 0;
		for (Received question = this.questions.poll(); question != null; question = this.questions.poll()) {
			if (question.arrival() == Arrival.GROUP) {
				atTheGroup.add(((Decoded.Challenge) question.decoded()).key());
			}
			direct += (question.arrival() == Arrival.DIRECT) ? 1 : 0;
		}
		assertThat(atTheGroup).containsExactly(0, 1);
		assertThat(direct).isEqualTo(4);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 7, 8, 9 })
	void whenNodeIsSlowShouldTryEachKeyOnEachRoute(int keys) throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges asks = asksWithAClock(KEYS.subList(0, keys), Duration.ofMillis(100));
		asks.challenge(NodeName.of("slow@127.0.0.1"), LOOPBACK, announcing, settling(asks));
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		Set<Integer> each = IntStream.range(0, keys).boxed().collect(Collectors.toSet());
		for (Arrival way : EnumSet.of(Arrival.DIRECT, Arrival.UNICAST, Arrival.GROUP)) {
			Awaitility.await("each key was used in the way " + way)
				.until(() -> this.questions.stream()
					.filter((question) -> question.arrival() == way)
					.map((question) -> ((Decoded.Challenge) question.decoded()).key())
					.collect(Collectors.toSet())
					.equals(each));
		}
		asks.close();
	}

	@Test
	void challengesToTheGossipPortShouldNotUseTheMulticastQuota() throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges asks = asksWithAClock();
		for (int i = 0; i < ChallengeSender.FALLBACK_PER_SECOND_AND_HOST + 1; i++) {
			asks.challenge(NodeName.of("slow" + i + "@127.0.0.1"), LOOPBACK, announcing, settling(asks));
		}
		for (int i = 0; i < ChallengeSender.FALLBACK_PER_SECOND_AND_HOST + 1; i++) {
			assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		}
		Awaitility.await("as many as may be are asked at the group")
			.until(() -> this.questions.stream()
				.filter((question) -> question.arrival() == Arrival.GROUP)
				.count() == ChallengeSender.FALLBACK_PER_SECOND_AND_HOST);
		asks.close();
	}

	@Test
	void whenOneSourceAnnouncesManyNamesShouldRateLimitChallengesToIt() throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges asks = asksWithAClock(KEYS, Duration.ofMinutes(1));
		for (int i = 0; i < 2 * ChallengeSender.DIRECT_PER_SECOND_AND_HOST; i++) {
			asks.challenge(NodeName.of("forged" + i + "@127.0.0.1"), LOOPBACK, announcing, settling(asks));
		}
		Awaitility.await("some wait for the group").until(() -> count(Arrival.GROUP) > 0);
		assertThat(count(Arrival.DIRECT)).isLessThanOrEqualTo(ChallengeSender.DIRECT_PER_SECOND_AND_HOST);
		asks.close();
	}

	private long count(Arrival way) {
		return this.questions.stream().filter((question) -> question.arrival() == way).count();
	}

	private static InetSocketAddress deaf() {
		return new InetSocketAddress(LOOPBACK, Loopback.freePort());
	}

	/**
	 * A machine that is busy may let the time of a question pass.
	 */
	private String askUntilProven(InetSocketAddress socket) throws Exception {
		String result;
		do {
			this.questions.clear();
			this.asks.challenge(NODE, LOOPBACK, socket, this.answer);
			result = this.outcome.take();
		}
		while (result.equals("silent"));
		return result;
	}

}
