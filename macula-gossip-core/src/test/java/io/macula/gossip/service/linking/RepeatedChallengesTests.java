package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.multicast.AnnouncementChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

/**
 * Tests that {@link PendingChallenges} retries challenges only as fast as the receiving
 * thread can read the responses. The tests start no threads. Instead, each test calls the
 * code that the timer and the receiving thread would run.
 */
class RepeatedChallengesTests {

	private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(200);

	private static final Duration LIFETIME = Duration.ofMillis(3600);

	private static final InetSocketAddress SOCKET = new InetSocketAddress("10.0.0.2", 40_000);

	private static final InetAddress HOST = SOCKET.getAddress();

	private final ChallengeFormat format = new ChallengeFormat(List.of(ChallengeFormat.key("", "cookie")));

	private final AnnouncementChannel channel = mock(AnnouncementChannel.class);

	private final ScheduledThreadPoolExecutor timer = mock(ScheduledThreadPoolExecutor.class);

	private final PendingChallenges.Callback callback = mock(PendingChallenges.Callback.class);

	private final List<Runnable> scheduled = new ArrayList<>();

	private final List<Decoded.Challenge> sentChallenges = new ArrayList<>();

	private long now;

	private boolean woken;

	private final PendingChallenges challenges = new PendingChallenges(this.format, this.channel, 9, this.timer,
			ChallengesFixture.WARNINGS, ATTEMPT_TIMEOUT, () -> this.now);

	@BeforeEach
	void listen() throws Exception {
		willAnswer((invocation) -> {
			byte[] datagram = invocation.getArgument(1);
			return this.sentChallenges
				.add((Decoded.Challenge) this.format.newDecoder().decode(datagram, datagram.length));
		}).given(this.channel).send(argThat((to) -> to.getPort() == SOCKET.getPort()), any());
		willAnswer((invocation) -> this.woken = true).given(this.channel).wakeUp();
		willAnswer((invocation) -> {
			this.scheduled.add(invocation.getArgument(0));
			return null;
		}).given(this.timer).schedule(any(Runnable.class), anyLong(), any());
	}

	@Test
	void challengesShouldStayPendingWhileTheReceivingThreadIsStalled() {
		challengeNodes(39);
		for (int i = 0; i < 5; i++) {
			advance(ATTEMPT_TIMEOUT);
		}
		assertThat(this.sentChallenges).hasSize(39);
		verify(this.callback, never()).timedOut();
	}

	@Test
	void receivingThreadShouldSendOnlyOneRetryEachTimeItWakesUp() {
		List<Decoded.Challenge> first = challengeNodes(39);
		advance(ATTEMPT_TIMEOUT);
		assertThat(roundsWhileWoken()).isEqualTo(39);
		assertThat(this.sentChallenges.subList(39, this.sentChallenges.size())).isEqualTo(first);
	}

	@Test
	void whenOneOfTwoChallengesIsAnsweredShouldRetryOnlyTheUnansweredChallenge() {
		List<Decoded.Challenge> first = challengeNodes(2);
		advance(ATTEMPT_TIMEOUT);
		assertThat(this.challenges.complete(responseTo(first.get(0)))).isTrue();
		this.challenges.retrySome();
		assertThat(this.sentChallenges).containsExactly(first.get(0), first.get(1), first.get(1));
	}

	@Test
	void answeredChallengeShouldNotWakeTheReceivingThreadForARetry() {
		this.challenges.complete(responseTo(challengeNodes(1).get(0)));
		advance(ATTEMPT_TIMEOUT);
		assertThat(this.woken).isFalse();
	}

	@Test
	void cancelledChallengeShouldNeitherBeRetriedNorCountTowardsThePerHostLimit() {
		NodeName linked = challengeNodes(PendingChallenges.MAX_PER_HOST).get(0).node();
		this.sentChallenges.clear();
		advance(Duration.ofSeconds(1));
		this.challenges.cancel(linked);
		roundsWhileWoken();
		assertThat(this.sentChallenges).isNotEmpty().extracting(Decoded.Challenge::node).doesNotContain(linked);
		assertThat(this.challenges.challenge(linked, HOST, SOCKET, mock(PendingChallenges.Callback.class))).isTrue();
		advance(LIFETIME);
		roundsWhileWoken();
		verify(this.callback, times(PendingChallenges.MAX_PER_HOST - 1)).timedOut();
	}

	@Test
	void whenOneHostHasManyPendingChallengesShouldNotDelayRetriesToOtherHosts() {
		challengeNodes(PendingChallenges.MAX_PER_HOST);
		NodeName other = NodeName.of("other@10.0.0.3");
		InetSocketAddress socket = new InetSocketAddress("10.0.0.3", SOCKET.getPort());
		this.challenges.challenge(other, socket.getAddress(), socket, this.callback);
		this.sentChallenges.clear();
		advance(ATTEMPT_TIMEOUT);
		this.challenges.retrySome();
		assertThat(this.sentChallenges).extracting(Decoded.Challenge::node).contains(other);
		assertThat(roundsWhileWoken()).isLessThan(3 * ChallengeRetries.BATCH_DIVISOR);
	}

	@Test
	void multicastRetriesShouldStillBeSentWhenTheReceivingThreadIsOverloaded() {
		challengeNodes(39);
		while (this.now < LIFETIME.toNanos()) {
			advance(ATTEMPT_TIMEOUT);
			this.challenges.retrySome();
		}
		verify(this.channel, times(6)).sendToGroup(any());
	}

	@ParameterizedTest
	@CsvSource({ "true, 3, 10", "true, 99, 1", "false, 99, 10" })
	void largeClusterShouldMulticastFewChallengesForLostLinks(boolean redial, int members, int multicasts) {
		given(this.callback.isRedial()).willReturn(redial);
		this.challenges.setMembers(members);
		challengeNodes(10);
		for (int attempt = 0; attempt < 3; attempt++) {
			advance(ATTEMPT_TIMEOUT);
			roundsWhileWoken();
		}
		verify(this.channel, times(multicasts)).sendToGroup(any());
	}

	@ParameterizedTest
	@CsvSource({ "-1, 1", "0, 0" })
	void whenReceivingThreadIsDelayedShouldNotExtendTheChallengeLifetime(int nanosBeyond, int expectedResponses) {
		Decoded.Response response = responseTo(challengeNodes(1).get(0));
		advance(LIFETIME.plusNanos(nanosBeyond));
		this.challenges.responseReceived(response, HOST);
		verify(this.callback, times(expectedResponses)).responded(response, HOST);
	}

	@Test
	void expiredChallengeShouldTimeOutWithoutARetry() {
		challengeNodes(1);
		advance(LIFETIME);
		roundsWhileWoken();
		assertThat(this.sentChallenges).hasSize(1);
		verify(this.callback).timedOut();
	}

	private List<Decoded.Challenge> challengeNodes(int nodes) {
		for (int i = 0; i < nodes; i++) {
			this.challenges.challenge(NodeName.of("n" + i + "@10.0.0.2"), HOST, SOCKET, this.callback);
		}
		return List.copyOf(this.sentChallenges);
	}

	private void advance(Duration time) {
		this.now += time.toNanos();
		List<Runnable> due = List.copyOf(this.scheduled);
		this.scheduled.clear();
		due.forEach(Runnable::run);
	}

	private int roundsWhileWoken() {
		int rounds = 0;
		while (this.woken) {
			this.woken = false;
			this.challenges.retrySome();
			rounds++;
		}
		return rounds;
	}

	private static Decoded.Response responseTo(Decoded.Challenge challenge) {
		return new Decoded.Response(challenge.node(), challenge.nonce(), 4711, 17, 0, false);
	}

}
