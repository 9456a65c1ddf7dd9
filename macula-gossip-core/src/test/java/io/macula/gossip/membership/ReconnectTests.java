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
 * Tests for how {@link Membership} reconnects to a node that restarts. Each test starts
 * just after the node's link has closed, at 60 s on the test clock.
 */
@Timeout(5)
class ReconnectTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress OLD_SOURCE = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 40001);

	private static final InetSocketAddress RESTARTED_SOURCE = new InetSocketAddress(OLD_SOURCE.getAddress(), 40002);

	private static final InetSocketAddress OTHER_HOST = new InetSocketAddress(IpLiteral.parse("10.0.0.66"), 40003);

	private static final long LOST_AT = 60_000;

	private final List<String> effects = new ArrayList<>();

	private final List<Integer> linkPorts = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, FailureDetection.forInterval(INTERVAL), 10),
			new Random(1), this::recordEffect, 0);

	@BeforeEach
	void loseALink() {
		receiveAnnouncement(OLD_SOURCE, LOST_AT - 1000);
		this.membership.linkUp(A, OLD_SOURCE.getAddress(), false, false, nanos(LOST_AT - 990));
		receiveAnnouncement(OLD_SOURCE, LOST_AT - 100);
		this.membership.linkDown(A, "it closed", nanos(LOST_AT));
		this.membership.tick(nanos(LOST_AT));
		this.effects.clear();
	}

	@Test
	void whenNodeRestartsAfterRefusedDialShouldRedialImmediately() {
		long dialledAt = tickUntilRedial();
		this.membership.connectRefused(A, "no proof", nanos(dialledAt + 600));
		receiveAnnouncement(RESTARTED_SOURCE, dialledAt + 601);
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void whenNodeRestartsAfterFailedDialShouldRedialImmediately() {
		long dialledAt = tickUntilRedial();
		this.membership.connectFailed(A, "nothing listens there", nanos(dialledAt + 1));
		receiveAnnouncement(RESTARTED_SOURCE, dialledAt + 2);
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "it has just started", nanos(dialledAt + 3));
		assertThat(this.membership.nextDeadline())
			.as("a restart of the node resets the redial back-off to its shortest delay")
			.isLessThanOrEqualTo(nanos(dialledAt + 3 + 1500));
	}

	/**
	 * If the process runs out of memory, the result of a dial may never be reported.
	 * {@link Membership} therefore applies a timeout to each dial.
	 */
	@Test
	void whenDialOutcomeIsNeverReportedShouldEventuallyRedial() {
		long dialledAt = tickUntilRedial();
		long timeoutAt = dialledAt + 16 * INTERVAL.toMillis();
		for (long now = dialledAt; now < timeoutAt; now += 100) {
			receiveAnnouncement(OLD_SOURCE, now);
			this.membership.tick(nanos(now));
		}
		assertThat(this.effects).isEmpty();
		this.membership.tick(nanos(timeoutAt));
		assertThat(this.effects).containsExactly("close a@host", "connect a@host");
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("no link was made within 24000 ms");
	}

	@Test
	void whenNodeRestartsDuringDialShouldRedialAsSoonAsThatDialFails() {
		long dialledAt = tickUntilRedial();
		receiveAnnouncement(RESTARTED_SOURCE, dialledAt + 500);
		assertThat(this.effects).isEmpty();
		this.membership.connectRefused(A, "no proof", nanos(dialledAt + 600));
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "reset", nanos(dialledAt + 700));
		assertThat(this.effects).as("a restart of the node triggers only one immediate redial").hasSize(1);
	}

	@Test
	void whenNodeRestartsShouldResetTheRedialBackOff() {
		long dialledAt = tickUntilRedial();
		receiveAnnouncement(RESTARTED_SOURCE, dialledAt + 500);
		this.membership.connectFailed(A, "reset", nanos(dialledAt + 600));
		assertThat(this.effects).containsExactly("connect a@host");
		this.membership.connectFailed(A, "it has just started", nanos(dialledAt + 700));
		assertThat(this.membership.nextDeadline()).isLessThanOrEqualTo(nanos(dialledAt + 700 + 1500));
	}

	@Test
	void announcementFromARestartedNodeShouldGetAReply() {
		assertThat(receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void whenNodeIsLinkedShouldNotReplyToAnnouncement() {
		this.membership.linkUp(A, OLD_SOURCE.getAddress(), false, false, nanos(LOST_AT + 100));
		assertThat(receiveAnnouncement(OLD_SOURCE, LOST_AT + 2000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveAnnouncement(OTHER_HOST, LOST_AT + 4000)).isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void onlyTheFirstAnnouncementAfterAQuickRestartShouldGetAReply() {
		assertThat(receiveAnnouncement(OLD_SOURCE, LOST_AT + 1))
			.as("a late announcement from the old process does not count as a restart")
			.isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 450))
			.as("only the first announcement after the restart gets a reply")
			.isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void lateAnnouncementFromADisconnectedProcessShouldNotCountAsARestart() {
		assertThat(receiveAnnouncement(OLD_SOURCE, LOST_AT + 749)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveAnnouncement(OLD_SOURCE, LOST_AT + 750)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void announcementFromAnotherAddressShouldNotCountAsARestart() {
		assertThat(receiveAnnouncement(OTHER_HOST, LOST_AT + 400)).isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void repeatedAnnouncementsShouldNotBypassTheBackOffAfterARefusedDial() {
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400);
		this.membership.connectRefused(A, "no proof", nanos(LOST_AT + 400));
		this.effects.clear();
		for (long now = LOST_AT + 401; now < LOST_AT + 1900; now++) {
			receiveAnnouncement(new InetSocketAddress(RESTARTED_SOURCE.getAddress(), (int) (now % 1000) + 1), now);
		}
		assertThat(this.effects).isEmpty();
	}

	@Test
	void whenAnnouncementArrivesDuringBackOffShouldDialAfterTheBackOffEnds() {
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST_AT + 1003));
		this.effects.clear();
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 1900);
		this.membership.tick(nanos(LOST_AT + 1901));
		assertThat(this.effects).as("no dial starts during the back-off").isEmpty();
		assertThat(this.membership.nextDeadline()).as("the redial time is rounded up to a multiple of 10 ms")
			.isEqualTo(nanos(LOST_AT + 2510));
		this.membership.tick(nanos(LOST_AT + 2510));
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void secondFailureReportForTheSameDialShouldRestartTheBackOff() {
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST_AT + 1000));
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 1001);
		this.effects.clear();
		this.membership.connectFailed(A, "the proof came late, and nothing listens there", nanos(LOST_AT + 1010));
		assertThat(this.effects).as("a second failure report for the same attempt causes no immediate redial")
			.isEmpty();
		this.membership.tick(nanos(LOST_AT + 1010 + 749));
		assertThat(this.effects).as("no redial starts within half an announcement interval of the failure").isEmpty();
		this.membership.tick(nanos(LOST_AT + 1010 + 1510));
		assertThat(this.effects).containsExactly("connect a@host");
	}

	@Test
	void whenNodeLinksDuringBackOffShouldNotRedial() {
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 400);
		this.membership.connectRefused(A, "no proof in time", nanos(LOST_AT + 1000));
		receiveAnnouncement(RESTARTED_SOURCE, LOST_AT + 1100);
		this.membership.linkUp(A, RESTARTED_SOURCE.getAddress(), false, false, nanos(LOST_AT + 1200));
		this.effects.clear();
		this.membership.tick(nanos(LOST_AT + 2600));
		assertThat(this.effects).isEmpty();
	}

	@Test
	void redialShouldUseTheMostRecentlyAnnouncedPort() {
		this.membership.announcementReceived(A, RESTARTED_SOURCE, 4711, nanos(LOST_AT + 1));
		this.membership.linkUp(A, RESTARTED_SOURCE.getAddress(), false, false, nanos(LOST_AT + 2));
		this.membership.announcementReceived(A, RESTARTED_SOURCE, 4712, nanos(LOST_AT + 3));
		this.membership.announcementReceived(A, OTHER_HOST, 666, nanos(LOST_AT + 4));
		this.membership.announcementReceived(A, RESTARTED_SOURCE, 0, nanos(LOST_AT + 5));
		this.membership.linkDown(A, "it closed", nanos(LOST_AT + 6));
		this.membership.tick(nanos(LOST_AT + 2000));
		assertThat(this.linkPorts).endsWith(4711, 4712);
	}

	@Test
	void dialShouldNotUseAPortThatWasAnnouncedFromAnotherAddress() {
		this.linkPorts.clear();
		this.membership.announcementReceived(A, OTHER_HOST, 666, nanos(LOST_AT + 1));
		this.membership.connectRefused(A, "its host is another one", nanos(LOST_AT + 2));
		this.membership.announcementReceived(A, RESTARTED_SOURCE, 0, nanos(LOST_AT + 3));
		assertThat(this.linkPorts).containsExactly(666, 0);
	}

	/**
	 * Connection attempts must alternate between the announced port and the port that
	 * EPMD reports. Otherwise, an attacker could block the link by announcing a wrong
	 * port under a real node's name. In this test, port 0 stands for an EPMD look-up.
	 */
	@Test
	void whenDialsFailShouldAlternateBetweenTheAnnouncedPortAndAnEpmdLookUp() {
		this.linkPorts.clear();
		for (int i = 1; i <= 4; i++) {
			this.membership.announcementReceived(A, RESTARTED_SOURCE, 4711, nanos(LOST_AT + 30_000L * i));
			this.membership.connectFailed(A, "nothing listens there", nanos(LOST_AT + 30_000L * i + 1));
		}
		assertThat(this.linkPorts).containsExactly(4711, 0, 4711, 0);
	}

	/**
	 * Advance the clock until the node is redialled. No announcement is delivered
	 * meanwhile.
	 * @return the time of the redial on the test clock, in milliseconds
	 */
	private long tickUntilRedial() {
		long now = LOST_AT;
		while (this.effects.isEmpty()) {
			now++;
			this.membership.tick(nanos(now));
		}
		assertThat(this.effects).containsExactly("connect a@host");
		this.effects.clear();
		return now;
	}

	private void recordEffect(Effect effect) {
		this.effects.add(MembershipTests.describe(effect));
		if (effect instanceof Effect.Connect connect) {
			this.linkPorts.add(connect.linkPort());
		}
	}

	private AnnouncementOutcome receiveAnnouncement(InetSocketAddress source, long millis) {
		return this.membership.announcementReceived(A, source, 0, nanos(millis));
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
