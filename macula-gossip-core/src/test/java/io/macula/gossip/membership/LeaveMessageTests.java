package io.macula.gossip.membership;

import java.net.InetAddress;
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
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(5)
class LeaveMessageTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final MembershipSettings SETTINGS = new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL,
			FailureDetection.forInterval(INTERVAL), 2);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final int PORT = 45892;

	private static final InetAddress ELSEWHERE = IpLiteral.parse("10.0.0.66");

	private static final long WALL = 1_790_000_000_000L;

	private final List<String> effects = new ArrayList<>();

	private final Membership membership = new Membership(SETTINGS, new Random(1),
			(effect) -> this.effects.add(MembershipTests.describe(effect)), 0);

	@Test
	void whenNodeLeavesShouldBeDownAndForgottenAtOnce() {
		heard(A, 0);
		assertThat(farewell(A, WALL, WALL, 100)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "down a@host LEFT");
		assertThat(this.membership.view().member(A)).isNull();
	}

	@Test
	void whenThereIsNoSecretShouldRejectLeaveFromSecondAnnouncingAddress() {
		Membership open = new Membership(SETTINGS.withSourceQuota(), new Random(1),
				(effect) -> this.effects.add(MembershipTests.describe(effect)), 0);
		InetSocketAddress elsewhere = new InetSocketAddress(ELSEWHERE, PORT);
		for (long now = 0; now <= 15_000; now += 1500) {
			open.announcementReceived(A, new InetSocketAddress(ADDRESS, PORT), 0, nanos(now));
			open.announcementReceived(A, elsewhere, 0, nanos(now + 100));
			assertThat(open.leaveReceived(A, ELSEWHERE, WALL + now, WALL + now, nanos(now + 100)))
				.isEqualTo(AnnouncementOutcome.STALE);
		}
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		open.announcementReceived(A, elsewhere, 0, nanos(18_000));
		assertThat(open.leaveReceived(A, ELSEWHERE, WALL + 20_000, WALL + 20_000, nanos(18_100)))
			.as("it was no longer heard where it was: it has moved")
			.isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void whenLeaveIsReplayedShouldNotTakeRestartedNodeDown() {
		heard(A, 0);
		farewell(A, WALL, WALL, 100);
		heard(A, 1000);
		assertThat(farewell(A, WALL, WALL + 1100, 1100)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(farewell(A, WALL - 1, WALL + 1100, 1100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(farewell(A, WALL + 1200, WALL + 1200, 1200)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.membership.view().member(A)).isNull();
	}

	@Test
	void whenLeaveTimestampIsOutOfRangeShouldRejectIt() {
		heard(A, 0);
		assertThat(farewell(A, WALL - 30_001, WALL, 100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(farewell(A, WALL + 30_001, WALL, 100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		farewell(A, WALL - 30_000, WALL, 100);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenFutureDatedLeaveIsReplayedShouldRememberItWhileValid() {
		heard(A, 10_000);
		farewell(A, WALL + 30_000, WALL, 10_000);
		heard(A, 69_000);
		this.membership.tick(nanos(70_000));
		farewell(A, WALL + 30_000, WALL + 60_000, 70_000);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void whenLeaveExpiresShouldForgetItSoThatClockCanBeSetBack() {
		heard(A, 0);
		farewell(A, WALL, WALL, 0);
		heard(A, 61_000);
		this.membership.tick(nanos(61_000));
		long setBack = WALL - Duration.ofDays(1).toMillis();
		farewell(A, setBack, setBack, 61_000);
		assertThat(this.effects).endsWith("up a@host", "down a@host LEFT");
	}

	@Test
	void shouldRememberAtMostMaxNodesLeaveMessages() {
		NodeName b = NodeName.of("b@host");
		NodeName c = NodeName.of("c@host");
		heard(A, 0);
		heard(b, 0);
		farewell(A, WALL, WALL, 1);
		farewell(b, WALL, WALL, 1);
		assertThat(heard(A, 2)).isEqualTo(AnnouncementOutcome.LEFT);
		heard(c, 2);
		farewell(c, WALL, WALL, 2);
		assertThat(heard(A, 3)).as("the first is forgotten").isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(heard(b, 3)).isEqualTo(AnnouncementOutcome.LEFT);
	}

	@Test
	void whenEarlierFutureDatedLeaveIsReplayedShouldIgnoreIt() {
		heard(A, 0);
		farewell(A, WALL + 29_000, WALL, 0);
		heard(A, 1000);
		farewell(A, WALL + 28_000, WALL + 1000, 1000);
		heard(A, 2000);
		assertThat(farewell(A, WALL + 29_000, WALL + 2000, 2000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void whenUnknownNodeLeavesShouldKeepNoState() {
		for (int i = 0; i < 100; i++) {
			assertThat(farewell(NodeName.of("n" + i + "@host"), WALL, WALL, 0)).isEqualTo(AnnouncementOutcome.KNOWN);
		}
		assertThat(farewell(A, WALL + 10, WALL, 0)).isEqualTo(AnnouncementOutcome.KNOWN);
		heard(A, 1);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		farewell(A, WALL + 2, WALL + 2, 2);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenManyNodesLeaveShouldStillHonourNextLeave() {
		for (int i = 0; i < 100; i++) {
			NodeName name = NodeName.of("n" + i + "@host");
			heard(name, i);
			farewell(name, WALL + i, WALL + i, i);
		}
		heard(A, 200);
		farewell(A, WALL + 200, WALL + 200, 200);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenLeaveComesFromAnotherAddressShouldRejectItAndAcceptGenuineOne() {
		heard(A, 0);
		assertThat(this.membership.leaveReceived(A, ELSEWHERE, WALL + 29_000, WALL, nanos(1)))
			.isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(farewell(A, WALL + 2, WALL + 2, 2)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenFutureDatedLeaveIsForgedShouldStillAcceptGenuineOne() {
		heard(A, 0);
		farewell(A, WALL + 29_000, WALL, 1);
		heard(A, 1500);
		this.effects.clear();
		assertThat(farewell(A, WALL + 29_000, WALL + 1600, 1600)).as("a copy").isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(farewell(A, WALL, WALL + 1600, 1600)).as("sent before that came")
			.isEqualTo(AnnouncementOutcome.STALE);
		assertThat(this.effects).isEmpty();
		farewell(A, WALL + 1700, WALL + 1700, 1700);
		assertThat(this.effects).containsExactly("down a@host LEFT");
	}

	@Test
	void whenNodeHasTwoInterfacesShouldAcceptLeaveOnEither() {
		heard(A, 0);
		this.membership.announcementReceived(A, new InetSocketAddress(ELSEWHERE, PORT), 0, nanos(1));
		assertThat(this.membership.view().member(A).address()).isEqualTo(ELSEWHERE);
		farewell(A, WALL, WALL, 100);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenNodeMovesShouldAcceptLeaveFromOldAddressForTwoIntervals() {
		InetSocketAddress elsewhere = new InetSocketAddress(ELSEWHERE, PORT);
		heard(A, 0);
		this.membership.announcementReceived(A, elsewhere, 0, nanos(1000));
		assertThat(farewell(A, WALL, WALL, 4000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).endsWith("down a@host LEFT");
		heard(A, 10_000);
		this.membership.announcementReceived(A, elsewhere, 0, nanos(11_000));
		assertThat(farewell(A, WALL + 1, WALL + 1, 14_001)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void whenAnnouncementPredatesLeaveShouldNotReviveNode() {
		heard(A, 0);
		farewell(A, WALL, WALL, 100);
		assertThat(heard(A, 101)).isEqualTo(AnnouncementOutcome.LEFT);
		assertThat(heard(A, 800)).isEqualTo(AnnouncementOutcome.LEFT);
		assertThat(this.effects).endsWith("down a@host LEFT");
		assertThat(heard(A, 850)).as("it was started again").isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.effects).endsWith("down a@host LEFT", "discovered a@host", "up a@host");
	}

	private AnnouncementOutcome heard(NodeName node, long millis) {
		return this.membership.announcementReceived(node, new InetSocketAddress(ADDRESS, PORT), 0, nanos(millis));
	}

	private AnnouncementOutcome farewell(NodeName node, long sentMillis, long wallMillis, long millis) {
		return this.membership.leaveReceived(node, ADDRESS, sentMillis, wallMillis, nanos(millis));
	}

	private NodeState state(NodeName node) {
		return this.membership.view().member(node).state();
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
