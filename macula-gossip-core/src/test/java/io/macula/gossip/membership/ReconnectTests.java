package io.macula.gossip.membership;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for reconnecting to a node that restarts. In each test, its link closes after a
 * minute.
 */
@Timeout(5)
class ReconnectTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress FORMER = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 40001);

	private static final InetSocketAddress ANEW = new InetSocketAddress(FORMER.getAddress(), 40002);

	private static final InetSocketAddress ELSEWHERE = new InetSocketAddress(IpLiteral.parse("10.0.0.66"), 40003);

	private static final long LOST = 60_000;

	private final List<String> effects = new ArrayList<>();

	private final List<Integer> linkPorts = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, FailureDetection.forInterval(INTERVAL), 10),
			new Random(1), this::arose, 0);

	@BeforeEach
	void loseALink() {
		heard(FORMER, LOST - 1000);
		this.membership.linkUp(A, FORMER.getAddress(), false, false, nanos(LOST - 990));
		heard(FORMER, LOST - 100);
		this.membership.linkDown(A, "it closed", nanos(LOST));
		this.membership.tick(nanos(LOST));
		this.effects.clear();
	}

	@Test
	void whenDialWasRefusedDuringAbsenceShouldRedialAtOnce() {
		long tried = attemptUnheard();
		this.membership.connectRefused(A, "no proof", nanos(tried + 600));
		heard(ANEW, tried + 601);
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void whenDialsFailedDuringAbsenceShouldRedialAtOnce() {
		long tried = attemptUnheard();
		this.membership.connectFailed(A, "nothing listens there", nanos(tried + 1));
		heard(ANEW, tried + 2);
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "it has just started", nanos(tried + 3));
		assertThat(this.membership.nextDeadline()).as("nor does back-off begin where it was")
			.isLessThanOrEqualTo(nanos(tried + 3 + 1500));
	}

	/**
	 * Whoever should tell may have had no memory for it.
	 */
	@Test
	void whenDialOutcomeIsNeverReportedShouldEventuallyRedial() {
		long tried = attemptUnheard();
		long lost = tried + 16 * INTERVAL.toMillis();
		for (long now = tried; now < lost; now += 100) {
			heard(FORMER, now);
			this.membership.tick(nanos(now));
		}
		assertThat(this.effects).isEmpty();
		this.membership.tick(nanos(lost));
		assertThat(this.effects).containsExactly("close a@host", "connect a@host");
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("no link was made within 24000 ms");
	}

	@Test
	void whenNodeReturnsDuringDialShouldRedialAfterIt() {
		long tried = attemptUnheard();
		heard(ANEW, tried + 500);
		assertThat(this.effects).isEmpty();
		this.membership.connectRefused(A, "no proof", nanos(tried + 600));
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "reset", nanos(tried + 700));
		assertThat(this.effects).as("once").hasSize(1);
	}

	@Test
	void whenNodeReturnsShouldResetBackOff() {
		long tried = attemptUnheard();
		heard(ANEW, tried + 500);
		this.membership.connectFailed(A, "reset", nanos(tried + 600));
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "it has just started", nanos(tried + 700));
		assertThat(this.membership.nextDeadline()).isLessThanOrEqualTo(nanos(tried + 700 + 1500));
	}

	@Test
	void whenNodeReturnsWithNoDialInProgressShouldReplyToIt() {
		assertThat(heard(ANEW, LOST + 400)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void whenNodeIsLinkedShouldNotReplyToAnnouncement() {
		this.membership.linkUp(A, FORMER.getAddress(), false, false, nanos(LOST + 100));
		assertThat(heard(FORMER, LOST + 2000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(heard(ELSEWHERE, LOST + 4000)).isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void whenNodeReturnsRightAfterLastAnnouncementShouldReplyOnce() {
		assertThat(heard(FORMER, LOST + 1)).as("what its former process sent last")
			.isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(heard(ANEW, LOST + 400)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(heard(ANEW, LOST + 450)).as("once").isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void whenSourcePortIsUnchangedShouldDetectReturnAfterHalfAnInterval() {
		assertThat(heard(FORMER, LOST + 749)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(heard(FORMER, LOST + 750)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void whenAnnouncementComesFromAnotherAddressShouldNotCountAsReturn() {
		assertThat(heard(ELSEWHERE, LOST + 400)).isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void whenDialFailsAfterReturnShouldBackOffNormally() {
		heard(ANEW, LOST + 400);
		this.membership.connectRefused(A, "no proof", nanos(LOST + 400));
		this.effects.clear();
		for (long now = LOST + 401; now < LOST + 1900; now++) {
			heard(new InetSocketAddress(ANEW.getAddress(), (int) (now % 1000) + 1), now);
		}
		assertThat(this.effects).isEmpty();
	}

	@Test
	void whenAnnouncementArrivesDuringBackOffShouldDialOnceItEnds() {
		heard(ANEW, LOST + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST + 1003));
		this.effects.clear();
		heard(ANEW, LOST + 1900);
		this.membership.tick(nanos(LOST + 1901));
		assertThat(this.effects).as("not before").isEmpty();
		assertThat(this.membership.nextDeadline()).as("with all of the same 10 ms").isEqualTo(nanos(LOST + 2510));
		this.membership.tick(nanos(LOST + 2510));
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void whenRefusedDialFailsLaterShouldDelayNextDial() {
		heard(ANEW, LOST + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST + 1000));
		heard(ANEW, LOST + 1001);
		this.effects.clear();
		this.membership.connectFailed(A, "the proof came late, and nothing listens there", nanos(LOST + 1010));
		assertThat(this.effects).as("at once").isEmpty();
		this.membership.tick(nanos(LOST + 1010 + 749));
		assertThat(this.effects).as("before half an interval").isEmpty();
		this.membership.tick(nanos(LOST + 1010 + 1510));
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void whenNodeLinksMeanwhileShouldNotRedial() {
		heard(ANEW, LOST + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST + 1000));
		heard(ANEW, LOST + 1100);
		this.membership.linkUp(A, ANEW.getAddress(), false, false, nanos(LOST + 1200));
		this.effects.clear();
		this.membership.tick(nanos(LOST + 2600));
		assertThat(this.effects).isEmpty();
	}

	@Test
	void shouldDialLastAnnouncedPort() {
		this.membership.announcementReceived(A, ANEW, 4711, nanos(LOST + 1));
		this.membership.linkUp(A, ANEW.getAddress(), false, false, nanos(LOST + 2));
		this.membership.announcementReceived(A, ANEW, 4712, nanos(LOST + 3));
		this.membership.announcementReceived(A, ELSEWHERE, 666, nanos(LOST + 4));
		this.membership.announcementReceived(A, ANEW, 0, nanos(LOST + 5));
		this.membership.linkDown(A, "it closed", nanos(LOST + 6));
		this.membership.tick(nanos(LOST + 2000));
		assertThat(this.linkPorts).endsWith(4711, 4712);
	}

	@Test
	void whenPortIsNoLongerAnnouncedShouldForgetIt() {
		this.linkPorts.clear();
		this.membership.announcementReceived(A, ELSEWHERE, 666, nanos(LOST + 1));
		this.membership.connectRefused(A, "its host is another one", nanos(LOST + 2));
		this.membership.announcementReceived(A, ANEW, 0, nanos(LOST + 3));
		assertThat(this.linkPorts).containsExactly(666, 0);
	}

	/**
	 * Anybody can tell a port in its name, again and again.
	 */
	@Test
	void whenDialsFailShouldAlternateBetweenAnnouncedPortAndLookUp() {
		this.linkPorts.clear();
		for (int i = 1; i <= 4; i++) {
			this.membership.announcementReceived(A, ANEW, 4711, nanos(LOST + 30_000L * i));
			this.membership.connectFailed(A, "nothing listens there", nanos(LOST + 30_000L * i + 1));
		}
		assertThat(this.linkPorts).containsExactly(4711, 0, 4711, 0);
	}

	/**
	 * Have the node tried by our own intent.
	 * @return when
	 */
	private long attemptUnheard() {
		long now = LOST;
		while (this.effects.isEmpty()) {
			now++;
			this.membership.tick(nanos(now));
		}
		assertThat(this.effects).containsExactly("connect a@host");
		this.effects.clear();
		return now;
	}

	private void arose(Effect effect) {
		this.effects.add(MembershipTests.describe(effect));
		if (effect instanceof Effect.Connect connect) {
			this.linkPorts.add(connect.linkPort());
		}
	}

	private AnnouncementOutcome heard(InetSocketAddress source, long millis) {
		return this.membership.announcementReceived(A, source, 0, nanos(millis));
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
