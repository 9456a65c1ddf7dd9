package io.macula.gossip.membership;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the timing of {@link Membership} for a remote node that has no link. The
 * tests check when that node is dialled, when its announcement is answered, and when it
 * is removed from the membership table.
 */
class MembershipTimingTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final long INTERVAL_NANOS = INTERVAL.toNanos();

	private static final FailureDetection LIMITS = FailureDetection.forInterval(INTERVAL);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress SOURCE = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 4711);

	private final List<Effect> effects = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, LIMITS, 10), new Random(1), this.effects::add,
			0);

	@Test
	void redialOfALostLinkShouldStartExactlyAtItsDeadline() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 5);
		this.membership.tick(6);
		long redialAt = this.membership.nextDeadline();
		assertThat(redialAt - 5).isBetween(INTERVAL_NANOS / 2, INTERVAL_NANOS);
		this.membership.tick(redialAt - 1);
		assertThat(connects()).isZero();
		assertThat(this.membership.nextDeadline()).isEqualTo(redialAt);
		this.membership.tick(redialAt);
		assertThat(connects()).isOne();
	}

	/**
	 * Failure detection must wait between two runs. The wait is 1 ms per 100 nodes, which
	 * is 10 ms for 1,000 nodes. For 3,000 nodes, the wait is only 15 ms, because it is
	 * capped at 1 % of the announcement interval.
	 */
	@ParameterizedTest
	@CsvSource({ "1000, 10", "3000, 15" })
	void whenManyNodesStopAnnouncingShouldLimitHowOftenFailureDetectionRuns(int size, int millis) {
		Membership many = new Membership(new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, LIMITS, size),
				new Random(1), this.effects::add, 0);
		for (int i = 0; i < size; i++) {
			many.announcementReceived(NodeName.of("node" + i + "@host"), SOURCE, 0, i * 1_000_000L);
		}
		long lastTick = size * 1_000_000L;
		long end = lastTick + 2 * LIMITS.downAfter().toNanos();
		long shortestGap = Long.MAX_VALUE;
		while (many.nextDeadline() < end) {
			long now = many.nextDeadline();
			shortestGap = Math.min(shortestGap, now - lastTick);
			many.receiverPolled(now);
			many.tick(now);
			lastTick = now;
		}
		assertThat(shortestGap).as("shortest time between two runs of failure detection, in ns")
			.isEqualTo(millis * 1_000_000L);
		assertThat(many.view().members()).hasSize(size).allMatch((member) -> member.state() == NodeState.DISCOVERED);
	}

	@Test
	void redialsShouldStopWhenTheForgetTimeoutExpires() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 0);
		receiveAnnouncement(1);
		this.membership.connectFailed(A, "refused", 1);
		this.membership.tick(LIMITS.forgetAfter().toNanos());
		assertThat(connects()).as("the node is not redialled after the forget-after timeout has expired").isOne();
		assertThat(this.membership.view().size())
			.as("the node stays listed because it announced itself after the link closed")
			.isOne();
	}

	@Test
	void refusedRedialShouldBeRetriedAfterOneAnnouncementInterval() {
		loseLink();
		long redialAt = this.membership.nextDeadline();
		this.membership.tick(redialAt);
		assertThat(connects()).isOne();
		this.membership.connectRefused(A, "it came from elsewhere", redialAt);
		this.membership.tick(redialAt + INTERVAL_NANOS - 1);
		assertThat(connects()).isOne();
		this.membership.tick(redialAt + INTERVAL_NANOS);
		assertThat(connects()).isEqualTo(2);
	}

	@Test
	void whenUnresponsiveLinkIsClosedShouldRedialWithoutWaitingForAnAnnouncement() {
		this.membership.linkUp(A, SOURCE.getAddress(), true, false, 0);
		this.membership.metadataReceived(A, PublishedMetadata.NONE, 0);
		long now = 0;
		while (this.effects.stream().noneMatch(Effect.Close.class::isInstance)) {
			now = this.membership.nextDeadline();
			assertThat(now).isLessThanOrEqualTo(Duration.ofMillis(4950).toNanos());
			this.membership.tick(now);
		}
		this.membership.linkDown(A, "closed", now + 1);
		assertThat(connects()).isZero();
		this.membership.tick(now + INTERVAL_NANOS);
		assertThat(connects()).isOne();
	}

	@Test
	void whileWaitingForANodesMetadataShouldProbeTheNodeTwiceASecond() {
		this.membership.linkUp(A, SOURCE.getAddress(), true, false, 0);
		long half = Duration.ofMillis(500).toNanos();
		for (int probe = 1; probe <= 3; probe++) {
			this.membership.tick(probe * half - 1);
			assertThat(probes()).isEqualTo(probe - 1);
			this.membership.tick(probe * half);
			assertThat(probes()).isEqualTo(probe);
		}
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void timerTickShouldAlwaysScheduleTheNextTickInTheFuture(ConnectionMode mode) {
		Membership other = new Membership(new MembershipSettings(mode, INTERVAL, LIMITS, 10), new Random(1),
				this.effects::add, 0);
		NodeName failed = NodeName.of("failed@host");
		other.announcementReceived(failed, SOURCE, 0, 0);
		other.connectFailed(failed, "refused", 0);
		NodeName lost = NodeName.of("lost@host");
		other.linkUp(lost, SOURCE.getAddress(), false, false, 0);
		other.linkDown(lost, "it closed", 0);
		for (long now = 1; now < LIMITS.forgetAfter().toNanos(); now += INTERVAL_NANOS / 3) {
			other.receiverPolled(now);
			other.tick(now);
			assertThat(other.nextDeadline()).isGreaterThan(now);
		}
	}

	/**
	 * Adds 200,000 nodes so that slow eviction becomes obvious. If every eviction scanned
	 * the whole table, this test would take minutes.
	 */
	@Test
	void whenTableIsFullShouldEvictANodeWithoutScanningTheTable() {
		Membership full = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, LIMITS, 50_000),
				new Random(1), (effect) -> {
				}, 0);
		for (int i = 0; i < 200_000; i++) {
			NodeName name = NodeName.of("n" + i + "@host");
			// Use 100 names per address to stay below the per-address limit
			InetSocketAddress source = new InetSocketAddress("10.1." + i / 25_600 + "." + i / 100 % 256, 4711);
			assertThat(full.announcementReceived(name, source, 0, i)).isEqualTo(AnnouncementOutcome.NEWCOMER);
			full.connectFailed(name, "refused", i);
		}
		assertThat(full.view().size()).isEqualTo(50_000);
	}

	@Test
	void announcementsShouldNotChangeTheRecordedConnectionTime() {
		receiveAnnouncement(1);
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 2);
		receiveAnnouncement(3);
		this.membership.probeAnswered(A, 4);
		assertThat(this.membership.view().member(A).connectedAt()).isEqualTo(2);
		assertThat(this.membership.view().member(A).lastHeardAt()).isEqualTo(3);
	}

	@Test
	void connectionTimeShouldCountAsLastContactWhenANodeNeverAnnounces() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 7);
		assertThat(this.membership.view().members()).singleElement()
			.satisfies((member) -> assertThat(member.lastHeardAt()).isEqualTo(7));
	}

	@Test
	void whenDialFailsShouldBackOffExponentiallyWithJitter() {
		long failedAt = 0;
		long wait = INTERVAL_NANOS;
		receiveAnnouncement(0);
		for (int failures = 1; failures <= 8; failures++) {
			assertThat(connects()).isEqualTo(failures);
			this.membership.connectFailed(A, "refused", failedAt);
			receiveAnnouncement(failedAt + wait / 2 - 1);
			assertThat(connects()).as("an announcement during the back-off triggers no dial").isEqualTo(failures);
			failedAt += wait;
			receiveAnnouncement(failedAt);
			wait = Math.min(2 * wait, 16 * INTERVAL_NANOS);
		}
	}

	@Test
	void refusedDialShouldNotBeRetriedUntilOneAnnouncementIntervalHasPassed() {
		receiveAnnouncement(0);
		this.membership.connectRefused(A, "it came from elsewhere", 7);
		receiveAnnouncement(7 + INTERVAL_NANOS - 1);
		assertThat(connects()).isOne();
		receiveAnnouncement(7 + INTERVAL_NANOS);
		assertThat(connects()).isEqualTo(2);
	}

	@Test
	void unlinkedNodeShouldCountAsNewWhenItAnnouncesAfterALongSilence() {
		long suspectAfter = LIMITS.suspectAfter().toNanos();
		assertThat(receiveAnnouncement(suspectAfter)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(receiveAnnouncement(2 * suspectAfter - 1)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveAnnouncement(3 * suspectAfter - 2)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveAnnouncement(4 * suspectAfter - 2)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void unlinkedNodeShouldBeRemovedWhenTheForgetTimeoutExpires() {
		receiveAnnouncement(3);
		this.membership.connectFailed(A, "refused", 4);
		this.membership.tick(3 + LIMITS.forgetAfter().toNanos() - 1);
		assertThat(this.membership.view().size()).isOne();
		this.membership.tick(3 + LIMITS.forgetAfter().toNanos());
		assertThat(this.membership.view().size()).isZero();
	}

	@Test
	void sourceAddressOfAMemberShouldComeFromItsLatestAnnouncement() {
		receiveAnnouncement(0);
		assertThat(source()).isEqualTo(SOURCE);
		InetSocketAddress otherPort = new InetSocketAddress(SOURCE.getAddress(), 4712);
		this.membership.announcementReceived(A, otherPort, 0, 1);
		assertThat(source()).isEqualTo(otherPort);
		InetSocketAddress other = new InetSocketAddress(IpLiteral.parse("10.0.0.2"), 4712);
		this.membership.announcementReceived(A, other, 0, 2);
		assertThat(source()).isEqualTo(other);
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 3);
		assertThat(source())
			.as("a node's stored UDP address is cleared when the node links from a different IP address")
			.isNull();
		receiveAnnouncement(4);
		assertThat(source())
			.as("a node's UDP address is stored if its announcement and its link come from the same IP address")
			.isEqualTo(SOURCE);
	}

	@Test
	void whenLinkIsRefusedShouldRecordWhyTheNodeIsDown() {
		receiveAnnouncement(0);
		this.membership.linkRefused(A, "the cookie is not the same");
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("the cookie is not the same");
	}

	private void loseLink() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 0);
		this.membership.tick(1);
	}

	private AnnouncementOutcome receiveAnnouncement(long now) {
		return this.membership.announcementReceived(A, SOURCE, 0, now);
	}

	private InetSocketAddress source() {
		return this.membership.view().member(A).source();
	}

	private long probes() {
		return this.effects.stream().filter(Effect.Probe.class::isInstance).count();
	}

	private long connects() {
		return this.effects.stream().filter(Effect.Connect.class::isInstance).count();
	}

}
