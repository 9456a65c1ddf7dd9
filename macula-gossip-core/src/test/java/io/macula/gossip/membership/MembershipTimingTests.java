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
 * Tests for the exact times at which an unlinked node is dialled, answered and forgotten.
 */
class MembershipTimingTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final long NANOS = INTERVAL.toNanos();

	private static final FailureDetection LIMITS = FailureDetection.forInterval(INTERVAL);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress SOURCE = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 4711);

	private final List<Effect> effects = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, LIMITS, 10), new Random(1), this.effects::add,
			0);

	@Test
	void whenLinkIsLostShouldRedialAtNextDeadline() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 5);
		this.membership.tick(6);
		long again = this.membership.nextDeadline();
		assertThat(again - 5).isBetween(NANOS / 2, NANOS);
		this.membership.tick(again - 1);
		assertThat(connects()).isZero();
		assertThat(this.membership.nextDeadline()).isEqualTo(again);
		this.membership.tick(again);
		assertThat(connects()).isOne();
	}

	/**
	 * A millisecond for each hundred, and a hundredth of the interval at most.
	 */
	@ParameterizedTest
	@CsvSource({ "1000, 10", "3000, 15" })
	void whenManyNodesFallSilentShouldLimitTickRate(int size, int millis) {
		Membership many = new Membership(new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, LIMITS, size),
				new Random(1), this.effects::add, 0);
		for (int i = 0; i < size; i++) {
			many.announcementReceived(NodeName.of("node" + i + "@host"), SOURCE, 0, i * 1_000_000L);
		}
		long lastTick = size * 1_000_000L;
		long end = lastTick + 2 * LIMITS.downAfter().toNanos();
		long rest = Long.MAX_VALUE;
		while (many.nextDeadline() < end) {
			long now = many.nextDeadline();
			rest = Math.min(rest, now - lastTick);
			many.receiverPolled(now);
			many.tick(now);
			lastTick = now;
		}
		assertThat(rest).as("shortest time between two looks").isEqualTo(millis * 1_000_000L);
		assertThat(many.view().members()).hasSize(size).allMatch((member) -> member.state() == NodeState.DISCOVERED);
	}

	@Test
	void whenForgetAfterHasPassedShouldNotRedialWithoutAnnouncement() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 0);
		heard(1);
		this.membership.connectFailed(A, "refused", 1);
		this.membership.tick(LIMITS.forgetAfter().toNanos());
		assertThat(connects()).as("of the announcement").isOne();
		assertThat(this.membership.view().size()).as("it was heard since").isOne();
	}

	@Test
	void whenRedialIsRefusedShouldRetryAfterAnInterval() {
		lose();
		long again = this.membership.nextDeadline();
		this.membership.tick(again);
		assertThat(connects()).isOne();
		this.membership.connectRefused(A, "it came from elsewhere", again);
		this.membership.tick(again + NANOS - 1);
		assertThat(connects()).isOne();
		this.membership.tick(again + NANOS);
		assertThat(connects()).isEqualTo(2);
	}

	@Test
	void whenProbeIsUnansweredShouldRedialWithoutAnnouncement() {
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
		this.membership.tick(now + NANOS);
		assertThat(connects()).isOne();
	}

	@Test
	void whenMetadataIsPendingShouldProbeTwiceASecond() {
		this.membership.linkUp(A, SOURCE.getAddress(), true, false, 0);
		long half = Duration.ofMillis(500).toNanos();
		for (int asked = 1; asked <= 3; asked++) {
			this.membership.tick(asked * half - 1);
			assertThat(probes()).isEqualTo(asked - 1);
			this.membership.tick(asked * half);
			assertThat(probes()).isEqualTo(asked);
		}
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void nextDeadlineShouldBeInFutureAfterEveryTick(ConnectionMode mode) {
		Membership other = new Membership(new MembershipSettings(mode, INTERVAL, LIMITS, 10), new Random(1),
				this.effects::add, 0);
		NodeName failed = NodeName.of("failed@host");
		other.announcementReceived(failed, SOURCE, 0, 0);
		other.connectFailed(failed, "refused", 0);
		NodeName lost = NodeName.of("lost@host");
		other.linkUp(lost, SOURCE.getAddress(), false, false, 0);
		other.linkDown(lost, "it closed", 0);
		for (long now = 1; now < LIMITS.forgetAfter().toNanos(); now += NANOS / 3) {
			other.receiverPolled(now);
			other.tick(now);
			assertThat(other.nextDeadline()).isGreaterThan(now);
		}
	}

	/**
	 * A search through the table for each of them would take minutes.
	 */
	@Test
	void whenTableIsFullShouldEvictWithoutScanningIt() {
		Membership full = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, LIMITS, 50_000),
				new Random(1), (effect) -> {
				}, 0);
		for (int i = 0; i < 200_000; i++) {
			NodeName name = NodeName.of("n" + i + "@host");
			// A hundred from each address: one alone has no more than a share
			InetSocketAddress source = new InetSocketAddress("10.1." + i / 25_600 + "." + i / 100 % 256, 4711);
			assertThat(full.announcementReceived(name, source, 0, i)).isEqualTo(AnnouncementOutcome.NEWCOMER);
			full.connectFailed(name, "refused", i);
		}
		assertThat(full.view().size()).isEqualTo(50_000);
	}

	@Test
	void announcementsShouldNotChangeConnectedAt() {
		heard(1);
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 2);
		heard(3);
		this.membership.probeAnswered(A, 4);
		assertThat(this.membership.view().member(A).connectedAt()).isEqualTo(2);
		assertThat(this.membership.view().member(A).lastHeardAt()).isEqualTo(3);
	}

	@Test
	void whenNodeNeverAnnouncedShouldUseLinkTimeAsLastHeardAt() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 7);
		assertThat(this.membership.view().members()).singleElement()
			.satisfies((member) -> assertThat(member.lastHeardAt()).isEqualTo(7));
	}

	@Test
	void whenDialFailsShouldBackOffExponentiallyWithJitter() {
		long failedAt = 0;
		long wait = NANOS;
		heard(0);
		for (int failures = 1; failures <= 8; failures++) {
			assertThat(connects()).isEqualTo(failures);
			this.membership.connectFailed(A, "refused", failedAt);
			heard(failedAt + wait / 2 - 1);
			assertThat(connects()).as("earlier").isEqualTo(failures);
			failedAt += wait;
			heard(failedAt);
			wait = Math.min(2 * wait, 16 * NANOS);
		}
	}

	@Test
	void whenDialIsRefusedShouldIgnoreAnnouncementsForAnInterval() {
		heard(0);
		this.membership.connectRefused(A, "it came from elsewhere", 7);
		heard(7 + NANOS - 1);
		assertThat(connects()).isOne();
		heard(7 + NANOS);
		assertThat(connects()).isEqualTo(2);
	}

	@Test
	void whenUnlinkedNodeWasSilentForSuspectAfterShouldTreatItAsNew() {
		long suspectAfter = LIMITS.suspectAfter().toNanos();
		assertThat(heard(suspectAfter)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(heard(2 * suspectAfter - 1)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(heard(3 * suspectAfter - 2)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(heard(4 * suspectAfter - 2)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void whenUnlinkedNodeIsSilentForForgetAfterShouldForgetIt() {
		heard(3);
		this.membership.connectFailed(A, "refused", 4);
		this.membership.tick(3 + LIMITS.forgetAfter().toNanos() - 1);
		assertThat(this.membership.view().size()).isOne();
		this.membership.tick(3 + LIMITS.forgetAfter().toNanos());
		assertThat(this.membership.view().size()).isZero();
	}

	@Test
	void sourceShouldBeAddressOfLastAnnouncement() {
		heard(0);
		assertThat(source()).isEqualTo(SOURCE);
		InetSocketAddress otherPort = new InetSocketAddress(SOURCE.getAddress(), 4712);
		this.membership.announcementReceived(A, otherPort, 0, 1);
		assertThat(source()).isEqualTo(otherPort);
		InetSocketAddress other = new InetSocketAddress(IpLiteral.parse("10.0.0.2"), 4712);
		this.membership.announcementReceived(A, other, 0, 2);
		assertThat(source()).isEqualTo(other);
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 3);
		assertThat(source()).as("none came from there").isNull();
		heard(4);
		assertThat(source()).as("of a linked node").isEqualTo(SOURCE);
	}

	@Test
	void whenLinkIsRefusedShouldRecordReasonAsDownCause() {
		heard(0);
		this.membership.linkRefused(A, "the cookie is not the same");
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("the cookie is not the same");
	}

	private void lose() {
		this.membership.linkUp(A, SOURCE.getAddress(), false, false, 0);
		this.membership.linkDown(A, "it closed", 0);
		this.membership.tick(1);
	}

	private AnnouncementOutcome heard(long now) {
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
