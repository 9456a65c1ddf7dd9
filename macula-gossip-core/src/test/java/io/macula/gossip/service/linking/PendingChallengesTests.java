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
 * Tests for {@link PendingChallenges}. They check the destination of each challenge and
 * the key that signs it.
 */
@Timeout(30)
class PendingChallengesTests extends ChallengesFixture {

	@Test
	void challengeShouldBeSentToTheSourceAddressOfTheAnnouncement() throws Exception {
		InetSocketAddress announcing = announce();
		assertThat(challengeUntilResponse(announcing)).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		assertThat(this.receivedChallenges.remove().arrival()).isEqualTo(Arrival.DIRECT);
		Received response = this.receivedResponses.remove();
		assertThat(response.source()).isEqualTo(announcing);
		this.challenges.responseReceived((Decoded.Response) response.decoded(), LOOPBACK);
		assertThat(this.outcome).as("a duplicate response is ignored").isEmpty();
	}

	@Test
	void whenChallengeToTheSourceAddressIsUnansweredShouldRetryAtTheGossipPort() throws Exception {
		this.respondingRoutes = Set.of(Arrival.UNICAST);
		assertThat(challengeUntilResponse(unusedAddress())).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		Received challenge = this.receivedChallenges.remove();
		assertThat(challenge.arrival()).isEqualTo(Arrival.UNICAST);
		assertThat(((Decoded.Challenge) challenge.decoded()).key())
			.as("the retried challenge is signed with the second key")
			.isEqualTo(1);
	}

	@Test
	void whenChallengeToTheGossipPortIsUnansweredShouldRetryByMulticast() throws Exception {
		this.respondingRoutes = Set.of(Arrival.GROUP);
		assertThat(challengeUntilResponse(unusedAddress())).isEqualTo(NODE + " at 127.0.0.1 port 4711");
		assertThat(this.receivedResponses.remove().arrival()).isEqualTo(Arrival.GROUP);
	}

	@Test
	void whenNodeDoesNotRespondShouldSendOnlyOneMulticastChallengePerKey() throws Exception {
		InetSocketAddress announcing = announce();
		NodeName slow = NodeName.of("slow@127.0.0.1");
		this.challenges.challenge(slow, LOOPBACK, announcing, this.callback);
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		List<Integer> multicastKeys = new ArrayList<>();
		int direct = 0;
		for (Received challenge = this.receivedChallenges.poll(); challenge != null; challenge = this.receivedChallenges
			.poll()) {
			if (challenge.arrival() == Arrival.GROUP) {
				multicastKeys.add(((Decoded.Challenge) challenge.decoded()).key());
			}
			direct += (challenge.arrival() == Arrival.DIRECT) ? 1 : 0;
		}
		assertThat(multicastKeys).containsExactly(0, 1);
		assertThat(direct).isEqualTo(4);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 7, 8, 9 })
	void unansweredChallengeShouldBeRetriedWithEveryKeyOnEveryRoute(int keys) throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges challenges = challengesWithTestClock(KEYS.subList(0, keys), Duration.ofMillis(100));
		challenges.challenge(NodeName.of("slow@127.0.0.1"), LOOPBACK, announcing, recordingCallback(challenges));
		assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		Set<Integer> allKeys = IntStream.range(0, keys).boxed().collect(Collectors.toSet());
		for (Arrival route : EnumSet.of(Arrival.DIRECT, Arrival.UNICAST, Arrival.GROUP)) {
			Awaitility.await("one challenge for each signing key arrives over the route " + route)
				.until(() -> this.receivedChallenges.stream()
					.filter((challenge) -> challenge.arrival() == route)
					.map((challenge) -> ((Decoded.Challenge) challenge.decoded()).key())
					.collect(Collectors.toSet())
					.equals(allKeys));
		}
		challenges.close();
	}

	@Test
	void unicastChallengesShouldNotCountTowardsTheMulticastRateLimit() throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges challenges = challengesWithTestClock();
		for (int i = 0; i < ChallengeSender.FALLBACK_PER_SECOND_AND_HOST + 1; i++) {
			challenges.challenge(NodeName.of("slow" + i + "@127.0.0.1"), LOOPBACK, announcing,
					recordingCallback(challenges));
		}
		for (int i = 0; i < ChallengeSender.FALLBACK_PER_SECOND_AND_HOST + 1; i++) {
			assertThat(this.outcome.poll(20, TimeUnit.SECONDS)).isEqualTo("silent");
		}
		Awaitility.await("the number of multicast challenges reaches the per-host quota")
			.until(() -> this.receivedChallenges.stream()
				.filter((challenge) -> challenge.arrival() == Arrival.GROUP)
				.count() == ChallengeSender.FALLBACK_PER_SECOND_AND_HOST);
		challenges.close();
	}

	@Test
	void challengesToAHostShouldBeRateLimitedWhenItAnnouncesManyNodeNames() throws Exception {
		InetSocketAddress announcing = announce();
		PendingChallenges challenges = challengesWithTestClock(KEYS, Duration.ofMinutes(1));
		for (int i = 0; i < 2 * ChallengeSender.DIRECT_PER_SECOND_AND_HOST; i++) {
			challenges.challenge(NodeName.of("forged" + i + "@127.0.0.1"), LOOPBACK, announcing,
					recordingCallback(challenges));
		}
		Awaitility.await("challenges above the unicast rate limit are sent by multicast")
			.until(() -> count(Arrival.GROUP) > 0);
		assertThat(count(Arrival.DIRECT)).isLessThanOrEqualTo(ChallengeSender.DIRECT_PER_SECOND_AND_HOST);
		challenges.close();
	}

	private long count(Arrival route) {
		return this.receivedChallenges.stream().filter((challenge) -> challenge.arrival() == route).count();
	}

	private static InetSocketAddress unusedAddress() {
		return new InetSocketAddress(LOOPBACK, Loopback.freePort());
	}

	/**
	 * Challenge the node until it responds. On a busy machine, a single challenge may
	 * time out.
	 */
	private String challengeUntilResponse(InetSocketAddress socket) throws Exception {
		String result;
		do {
			this.receivedChallenges.clear();
			this.challenges.challenge(NODE, LOOPBACK, socket, this.callback);
			result = this.outcome.take();
		}
		while (result.equals("silent"));
		return result;
	}

}
