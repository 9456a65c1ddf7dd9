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

/**
 * Tests for how {@link Membership} handles leave messages in heartbeat mode.
 */
@Timeout(5)
class LeaveMessageTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final MembershipSettings SETTINGS = new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL,
			FailureDetection.forInterval(INTERVAL), 2);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final int PORT = 45892;

	private static final InetAddress OTHER_ADDRESS = IpLiteral.parse("10.0.0.66");

	private static final long WALL_CLOCK = 1_790_000_000_000L;

	private final List<String> effects = new ArrayList<>();

	private final Membership membership = new Membership(SETTINGS, new Random(1),
			(effect) -> this.effects.add(MembershipTests.describe(effect)), 0);

	@Test
	void leaveMessageShouldRemoveTheNodeImmediately() {
		receiveAnnouncement(A, 0);
		assertThat(receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 100)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "down a@host LEFT");
		assertThat(this.membership.view().member(A)).isNull();
	}

	@Test
	void openClusterShouldRejectALeaveMessageFromAnImpersonatingHost() {
		Membership open = new Membership(SETTINGS.withSourceQuota(), new Random(1),
				(effect) -> this.effects.add(MembershipTests.describe(effect)), 0);
		InetSocketAddress otherSource = new InetSocketAddress(OTHER_ADDRESS, PORT);
		for (long now = 0; now <= 15_000; now += 1500) {
			open.announcementReceived(A, new InetSocketAddress(ADDRESS, PORT), 0, nanos(now));
			open.announcementReceived(A, otherSource, 0, nanos(now + 100));
			assertThat(open.leaveReceived(A, OTHER_ADDRESS, WALL_CLOCK + now, WALL_CLOCK + now, nanos(now + 100)))
				.isEqualTo(AnnouncementOutcome.STALE);
		}
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		open.announcementReceived(A, otherSource, 0, nanos(18_000));
		assertThat(open.leaveReceived(A, OTHER_ADDRESS, WALL_CLOCK + 20_000, WALL_CLOCK + 20_000, nanos(18_100)))
			.as("after the node has moved, a leave message from its new address is accepted")
			.isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void replayedLeaveMessageShouldNotMarkARestartedNodeDown() {
		receiveAnnouncement(A, 0);
		receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 100);
		receiveAnnouncement(A, 1000);
		assertThat(receiveLeave(A, WALL_CLOCK, WALL_CLOCK + 1100, 1100)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveLeave(A, WALL_CLOCK - 1, WALL_CLOCK + 1100, 1100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(receiveLeave(A, WALL_CLOCK + 1200, WALL_CLOCK + 1200, 1200)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.membership.view().member(A)).isNull();
	}

	@Test
	void leaveMessageShouldBeRejectedWhenItsTimestampIsFarFromTheLocalTime() {
		receiveAnnouncement(A, 0);
		assertThat(receiveLeave(A, WALL_CLOCK - 30_001, WALL_CLOCK, 100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(receiveLeave(A, WALL_CLOCK + 30_001, WALL_CLOCK, 100)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		receiveLeave(A, WALL_CLOCK - 30_000, WALL_CLOCK, 100);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void futureDatedLeaveMessageShouldBeIgnoredWhenReplayedAMinuteLater() {
		receiveAnnouncement(A, 10_000);
		receiveLeave(A, WALL_CLOCK + 30_000, WALL_CLOCK, 10_000);
		receiveAnnouncement(A, 69_000);
		this.membership.tick(nanos(70_000));
		receiveLeave(A, WALL_CLOCK + 30_000, WALL_CLOCK + 60_000, 70_000);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void leaveMessageShouldBeAcceptedAfterTheClockIsSetBack() {
		receiveAnnouncement(A, 0);
		receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 0);
		receiveAnnouncement(A, 61_000);
		this.membership.tick(nanos(61_000));
		long setBack = WALL_CLOCK - Duration.ofDays(1).toMillis();
		receiveLeave(A, setBack, setBack, 61_000);
		assertThat(this.effects).endsWith("up a@host", "down a@host LEFT");
	}

	@Test
	void numberOfRememberedLeaveMessagesShouldNotExceedTheNodeLimit() {
		NodeName b = NodeName.of("b@host");
		NodeName c = NodeName.of("c@host");
		receiveAnnouncement(A, 0);
		receiveAnnouncement(b, 0);
		receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 1);
		receiveLeave(b, WALL_CLOCK, WALL_CLOCK, 1);
		assertThat(receiveAnnouncement(A, 2)).isEqualTo(AnnouncementOutcome.LEFT);
		receiveAnnouncement(c, 2);
		receiveLeave(c, WALL_CLOCK, WALL_CLOCK, 2);
		assertThat(receiveAnnouncement(A, 3))
			.as("node A can rejoin immediately, because only the two latest leave messages are remembered")
			.isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(receiveAnnouncement(b, 3)).isEqualTo(AnnouncementOutcome.LEFT);
	}

	@Test
	void replayedLeaveMessageShouldBeIgnoredEvenAfterTheNodeHasLeftASecondTime() {
		receiveAnnouncement(A, 0);
		receiveLeave(A, WALL_CLOCK + 29_000, WALL_CLOCK, 0);
		receiveAnnouncement(A, 1000);
		receiveLeave(A, WALL_CLOCK + 28_000, WALL_CLOCK + 1000, 1000);
		receiveAnnouncement(A, 2000);
		assertThat(receiveLeave(A, WALL_CLOCK + 29_000, WALL_CLOCK + 2000, 2000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void whenLeaveMessageNamesAnUnknownNodeShouldNotRememberTheMessage() {
		for (int i = 0; i < 100; i++) {
			assertThat(receiveLeave(NodeName.of("n" + i + "@host"), WALL_CLOCK, WALL_CLOCK, 0))
				.isEqualTo(AnnouncementOutcome.KNOWN);
		}
		assertThat(receiveLeave(A, WALL_CLOCK + 10, WALL_CLOCK, 0)).isEqualTo(AnnouncementOutcome.KNOWN);
		receiveAnnouncement(A, 1);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		receiveLeave(A, WALL_CLOCK + 2, WALL_CLOCK + 2, 2);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void whenManyNodesHaveLeftShouldStillAcceptTheNextLeaveMessage() {
		for (int i = 0; i < 100; i++) {
			NodeName name = NodeName.of("n" + i + "@host");
			receiveAnnouncement(name, i);
			receiveLeave(name, WALL_CLOCK + i, WALL_CLOCK + i, i);
		}
		receiveAnnouncement(A, 200);
		receiveLeave(A, WALL_CLOCK + 200, WALL_CLOCK + 200, 200);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void leaveMessageShouldBeAcceptedOnlyFromTheAddressOfTheLeavingNode() {
		receiveAnnouncement(A, 0);
		assertThat(this.membership.leaveReceived(A, OTHER_ADDRESS, WALL_CLOCK + 29_000, WALL_CLOCK, nanos(1)))
			.isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(receiveLeave(A, WALL_CLOCK + 2, WALL_CLOCK + 2, 2)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void genuineLeaveMessageShouldBeAcceptedAfterAForgeryWithAFutureTimestamp() {
		receiveAnnouncement(A, 0);
		receiveLeave(A, WALL_CLOCK + 29_000, WALL_CLOCK, 1);
		receiveAnnouncement(A, 1500);
		this.effects.clear();
		assertThat(receiveLeave(A, WALL_CLOCK + 29_000, WALL_CLOCK + 1600, 1600))
			.as("a duplicate leave message is ignored, not reported as stale")
			.isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(receiveLeave(A, WALL_CLOCK, WALL_CLOCK + 1600, 1600))
			.as("a leave message with an outdated timestamp is rejected as stale")
			.isEqualTo(AnnouncementOutcome.STALE);
		assertThat(this.effects).isEmpty();
		receiveLeave(A, WALL_CLOCK + 1700, WALL_CLOCK + 1700, 1700);
		assertThat(this.effects).containsExactly("down a@host LEFT");
	}

	@Test
	void whenNodeAnnouncesFromTwoAddressesShouldAcceptLeaveMessageFromEitherAddress() {
		receiveAnnouncement(A, 0);
		this.membership.announcementReceived(A, new InetSocketAddress(OTHER_ADDRESS, PORT), 0, nanos(1));
		assertThat(this.membership.view().member(A).address()).isEqualTo(OTHER_ADDRESS);
		receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 100);
		assertThat(this.effects).endsWith("down a@host LEFT");
	}

	@Test
	void leaveMessageFromANodesOldAddressShouldBeAcceptedOnlyBriefly() {
		InetSocketAddress otherSource = new InetSocketAddress(OTHER_ADDRESS, PORT);
		receiveAnnouncement(A, 0);
		this.membership.announcementReceived(A, otherSource, 0, nanos(1000));
		assertThat(receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 4000)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).endsWith("down a@host LEFT");
		receiveAnnouncement(A, 10_000);
		this.membership.announcementReceived(A, otherSource, 0, nanos(11_000));
		assertThat(receiveLeave(A, WALL_CLOCK + 1, WALL_CLOCK + 1, 14_001)).isEqualTo(AnnouncementOutcome.STALE);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void announcementShouldBeIgnoredWhenItArrivesJustAfterALeaveMessage() {
		receiveAnnouncement(A, 0);
		receiveLeave(A, WALL_CLOCK, WALL_CLOCK, 100);
		assertThat(receiveAnnouncement(A, 101)).isEqualTo(AnnouncementOutcome.LEFT);
		assertThat(receiveAnnouncement(A, 800)).isEqualTo(AnnouncementOutcome.LEFT);
		assertThat(this.effects).endsWith("down a@host LEFT");
		assertThat(receiveAnnouncement(A, 850)).as("the node can rejoin half an interval after its leave message")
			.isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.effects).endsWith("down a@host LEFT", "discovered a@host", "up a@host");
	}

	private AnnouncementOutcome receiveAnnouncement(NodeName node, long millis) {
		return this.membership.announcementReceived(node, new InetSocketAddress(ADDRESS, PORT), 0, nanos(millis));
	}

	private AnnouncementOutcome receiveLeave(NodeName node, long sentMillis, long wallMillis, long millis) {
		return this.membership.leaveReceived(node, ADDRESS, sentMillis, wallMillis, nanos(millis));
	}

	private NodeState state(NodeName node) {
		return this.membership.view().member(node).state();
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
