package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.LongConsumer;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership} in heartbeat mode. Failure detection is delayed while the
 * local node is overloaded and drops datagrams. Times are in milliseconds.
 */
class OverloadTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final NodeName A = NodeName.of("a@host");

	private final Map<NodeName, Long> downAt = new HashMap<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 100),
			new Random(1), this::record, 0);

	private long now;

	@ParameterizedTest
	@CsvSource({ "0, 4800", "1000, 5800", "15000, 19800", "25000, 19800" })
	void overloadShouldDelayFailureDetectionByAtMostTenAnnouncementIntervals(long overloadEnds, long down) {
		receiveAnnouncement(A);
		runOverloadedUntil(overloadEnds);
		runNormallyUntil(25_000);
		assertThat(this.downAt).containsEntry(A, down);
	}

	@Test
	void remoteNodeShouldStayUpWhenALocalOverloadDropsTwelveOfItsAnnouncements() {
		receiveAnnouncement(A);
		runOverloadedUntil(13 * 1500);
		assertThat(this.membership.view().member(A).state()).isEqualTo(NodeState.SUSPECTED);
		receiveAnnouncement(A);
		runNormallyUntil(22_000);
		assertThat(this.downAt).isEmpty();
	}

	@Test
	void pastOverloadShouldNotDelayFailureDetection() {
		runOverloadedUntil(1000);
		runNormallyUntil(2000);
		receiveAnnouncement(A);
		runNormallyUntil(10_000);
		assertThat(this.downAt).containsEntry(A, 6800L);
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("no announcement for 4800 ms");
	}

	@Test
	void reasonForMarkingANodeDownShouldMentionALocalOverload() {
		receiveAnnouncement(A);
		runOverloadedUntil(20_000);
		assertThat(this.membership.view().member(A).downCause()).contains("19800 ms", "datagrams arrived faster");
	}

	@Test
	void failureDetectionShouldBePostponedForAsLongAsTheOverloadLasted() {
		receiveAnnouncement(A);
		runOverloadedUntil(3000);
		runNormallyUntil(6000);
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(7800));
	}

	@Test
	void overloadShouldNotDelayFailureDetectionForNodesThatAnnouncedOnlyOnce() {
		receiveAnnouncement(A);
		runNormallyUntil(1500);
		receiveAnnouncement(A);
		for (int i = 0; i < 99; i++) {
			receiveAnnouncement(NodeName.of("stranger" + i + "@host"));
		}
		runOverloadedUntil(20_000);
		assertThat(this.downAt).hasSize(99).doesNotContainKey(A);
		assertThat(this.downAt.values()).containsOnly(1500L + 4800);
	}

	/**
	 * Tests the worst case for detecting a dead node. The timeout for a remote node grows
	 * with the observed gap between its announcements. Here, the remote node sends two
	 * announcements 20 s apart, and then dies. An overload of the local node delays the
	 * detection further.
	 */
	@ParameterizedTest
	@CsvSource({ "0, 38400", "60000, 53400" })
	void deadNodeShouldBeMarkedDownWithinAMinuteEvenInTheWorstCase(long overload, long silence) {
		receiveAnnouncement(A);
		runNormallyUntil(20_000);
		receiveAnnouncement(A);
		runOverloadedUntil(20_000 + overload);
		runNormallyUntil(80_000);
		assertThat(this.downAt).containsEntry(A, 20_000 + silence);
	}

	private void receiveAnnouncement(NodeName node) {
		this.membership.announcementReceived(node, new InetSocketAddress(InetAddress.getLoopbackAddress(), 45892), 0,
				nanos(this.now));
	}

	private void runOverloadedUntil(long end) {
		tickUntil(end, this.membership::overloaded);
	}

	private void runNormallyUntil(long end) {
		tickUntil(end, this.membership::receiverPolled);
	}

	private void tickUntil(long end, LongConsumer reception) {
		while (this.now < end) {
			this.now += 100;
			reception.accept(nanos(this.now));
			this.membership.tick(nanos(this.now));
		}
	}

	private void record(Effect effect) {
		if (effect instanceof Effect.Down down) {
			this.downAt.put(down.member().name(), this.now);
		}
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
