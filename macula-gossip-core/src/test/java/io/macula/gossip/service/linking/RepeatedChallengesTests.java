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
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests that challenges are retried no faster than incoming datagrams are read. The test
 * acts as the timer and the receiving thread.
 */
class RepeatedChallengesTests {

	private static final Duration EACH_TRY = Duration.ofMillis(200);

	private static final Duration LIFETIME = Duration.ofMillis(3600);

	private static final InetSocketAddress SOCKET = new InetSocketAddress("10.0.0.2", 40_000);

	private static final InetAddress HOST = SOCKET.getAddress();

	private final ChallengeFormat format = new ChallengeFormat(List.of(ChallengeFormat.key("", "cookie")));

	private final AnnouncementChannel channel = mock(AnnouncementChannel.class);

	private final ScheduledThreadPoolExecutor timer = mock(ScheduledThreadPoolExecutor.class);

	private final PendingChallenges.Callback answer = mock(PendingChallenges.Callback.class);

	private final List<Runnable> scheduled = new ArrayList<>();

	private final List<Decoded.Challenge> questions = new ArrayList<>();

	private long now;

	private boolean woken;

	private final PendingChallenges asks = new PendingChallenges(this.format, this.channel, 9, this.timer,
			ChallengesFixture.WARNINGS, EACH_TRY, () -> this.now);

	@BeforeEach
	void listen() throws Exception {
		willAnswer((invocation) -> {
			byte[] datagram = invocation.getArgument(1);
			return this.questions.add((Decoded.Challenge) this.format.newDecoder().decode(datagram, datagram.length));
		}).given(this.channel).send(argThat((to) -> to.getPort() == SOCKET.getPort()), any());
		willAnswer((invocation) -> this.woken = true).given(this.channel).wakeUp();
		willAnswer((invocation) -> {
			this.scheduled.add(invocation.getArgument(0));
			return null;
		}).given(this.timer).schedule(any(Runnable.class), anyLong(), any());
	}

	@Test
	void whenNothingIsReadShouldNeitherRetryNorTimeOut() {
		ask(39);
		for (int i = 0; i < 5; i++) {
			pass(EACH_TRY);
		}
		assertThat(this.questions).hasSize(39);
		verifyNoInteractions(this.answer);
	}

	@Test
	void whenRetriesAreDueShouldSendOnePerRoundAndWakeTheReceiverUntilDone() {
		List<Decoded.Challenge> first = ask(39);
		pass(EACH_TRY);
		assertThat(roundsWhileWoken()).isEqualTo(39);
		assertThat(this.questions.subList(39, this.questions.size())).isEqualTo(first);
	}

	@Test
	void whenResponseWasWaitingToBeReadShouldRetryTheNextChallengeInstead() {
		List<Decoded.Challenge> first = ask(2);
		pass(EACH_TRY);
		assertThat(this.asks.complete(proof(first.get(0)))).isTrue();
		this.asks.retrySome();
		assertThat(this.questions).containsExactly(first.get(0), first.get(1), first.get(1));
	}

	@Test
	void whenResponseArrivesInTimeShouldNotWakeTheReceiver() {
		this.asks.complete(proof(ask(1).get(0)));
		pass(EACH_TRY);
		assertThat(this.woken).isFalse();
	}

	@Test
	void whenChallengeIsCancelledShouldStopRetryingAndReleaseItsPermit() {
		NodeName linked = ask(PendingChallenges.MAX_PER_HOST).get(0).node();
		this.questions.clear();
		pass(Duration.ofSeconds(1));
		this.asks.cancel(linked);
		roundsWhileWoken();
		assertThat(this.questions).isNotEmpty().extracting(Decoded.Challenge::node).doesNotContain(linked);
		assertThat(this.asks.challenge(linked, HOST, SOCKET, mock(PendingChallenges.Callback.class))).isTrue();
		pass(LIFETIME);
		roundsWhileWoken();
		verify(this.answer, times(PendingChallenges.MAX_PER_HOST - 1)).timedOut();
	}

	@Test
	void whenOneHostHasManyNamesShouldNotDelayOtherHosts() {
		ask(PendingChallenges.MAX_PER_HOST);
		NodeName other = NodeName.of("other@10.0.0.3");
		InetSocketAddress socket = new InetSocketAddress("10.0.0.3", SOCKET.getPort());
		this.asks.challenge(other, socket.getAddress(), socket, this.answer);
		this.questions.clear();
		pass(EACH_TRY);
		this.asks.retrySome();
		assertThat(this.questions).extracting(Decoded.Challenge::node).contains(other);
		assertThat(roundsWhileWoken()).isLessThan(3 * ChallengeRetries.BATCH_DIVISOR);
	}

	@Test
	void whenRoundsAreTooSlowForAllRetriesShouldStillTryEveryRouteForSome() {
		ask(39);
		while (this.now < LIFETIME.toNanos()) {
			pass(EACH_TRY);
			this.asks.retrySome();
		}
		verify(this.channel, times(6)).sendToGroup(any());
	}

	@ParameterizedTest
	@CsvSource({ "-1, 1", "0, 0" })
	void whenReceiverIsDelayedShouldNotExtendTheChallengeLifetime(int nanosBeyond, int told) {
		Decoded.Response proof = proof(ask(1).get(0));
		pass(LIFETIME.plusNanos(nanosBeyond));
		this.asks.responseReceived(proof, HOST);
		verify(this.answer, times(told)).responded(proof, HOST);
	}

	@Test
	void whenChallengeHasExpiredShouldTimeOutWithoutARetry() {
		ask(1);
		pass(LIFETIME);
		roundsWhileWoken();
		assertThat(this.questions).hasSize(1);
		verify(this.answer).timedOut();
	}

	private List<Decoded.Challenge> ask(int nodes) {
		for (int i = 0; i < nodes; i++) {
			this.asks.challenge(NodeName.of("n" + i + "@10.0.0.2"), HOST, SOCKET, this.answer);
		}
		return List.copyOf(this.questions);
	}

	private void pass(Duration time) {
		this.now += time.toNanos();
		List<Runnable> due = List.copyOf(this.scheduled);
		this.scheduled.clear();
		due.forEach(Runnable::run);
	}

	private int roundsWhileWoken() {
		int rounds = 0;
		while (this.woken) {
			this.woken = false;
			this.asks.retrySome();
			rounds++;
		}
		return rounds;
	}

	private static Decoded.Response proof(Decoded.Challenge ask) {
		return new Decoded.Response(ask.node(), ask.nonce(), 4711, 17, 0, false);
	}

}
