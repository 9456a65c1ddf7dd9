package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership} in heartbeat mode.
 */
@Timeout(5)
class MembershipTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final MembershipSettings SETTINGS = new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL,
			FailureDetection.forInterval(INTERVAL), 2);

	private static final NodeName A = NodeName.of("a@host");

	private static final NodeName B = NodeName.of("b@host");

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final int PORT = 45892;

	private static final InetAddress OTHER_ADDRESS = IpLiteral.parse("10.0.0.66");

	private final List<String> effects = new ArrayList<>();

	private final Membership membership = new Membership(SETTINGS, new Random(1),
			(effect) -> this.effects.add(describe(effect)), 0);

	@Test
	void repeatedAnnouncementShouldNotRepeatTheDiscoveredAndUpEvents() {
		assertThat(receiveAnnouncement(A, 0)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(receiveAnnouncement(A, 1500)).isEqualTo(AnnouncementOutcome.KNOWN);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
	}

	@Test
	void silentNodeShouldBeSuspectedThenMarkedDownThenForgotten() {
		receiveAnnouncement(A, 0);
		tickEvery500Until(3000);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickEvery500Until(4500);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		tickEvery500Until(5000);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "down a@host SILENT");
		assertThat(state(A)).isEqualTo(NodeState.DISCOVERED);
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("no announcement for 5000 ms");
		tickEvery500Until(34_500);
		assertThat(this.membership.view().member(A))
			.as("a down node stays in the membership table until the forget-after timeout expires")
			.isNotNull();
		tickEvery500Until(35_000);
		assertThat(this.membership.view().member(A)).isNull();
		assertThat(this.effects).hasSize(3);
	}

	@Test
	void whenSuspectedNodeAnnouncesShouldClearSuspicion() {
		receiveAnnouncement(A, 0);
		tickEvery500Until(4000);
		receiveAnnouncement(A, 4400);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickEvery500Until(9000);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
	}

	@Test
	void nodeShouldStayUpWhenItPausesForThreeSeconds() {
		receiveAnnouncement(A, 0);
		for (long now = 0; now < 4500; now += 100) {
			tick(now);
		}
		receiveAnnouncement(A, 4500);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
	}

	@Test
	void whenDownNodeAnnouncesAgainShouldMarkItUpAndReplyToIt() {
		receiveAnnouncement(A, 0);
		tickEvery500Until(5000);
		assertThat(receiveAnnouncement(A, 6000)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "down a@host SILENT", "up a@host");
		assertThat(this.membership.view().member(A).downCause()).isNull();
	}

	@Test
	void whenLocalNodeWasPausedShouldDelayFailureDetection() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 0);
		tick(1000);
		tick(21_000);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		receiveAnnouncement(A, 22_000);
		tickEvery500(21_500, 23_500);
		assertThat(this.effects).doesNotContain("down b@host SILENT");
		tickEvery500(24_000, 24_000);
		assertThat(this.effects).contains("down b@host SILENT").doesNotContain("down a@host SILENT");
	}

	@Test
	void whileReceiverThreadIsStalledShouldMarkNoNodeDown() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 0);
		for (long now = 0; now <= 20_000; now += 500) {
			this.membership.tick(nanos(now));
			assertThat(this.membership.nextDeadline())
				.as("the next deadline is in the future, so the gossip loop does not busy-wait")
				.isGreaterThan(nanos(now));
		}
		this.membership.receiverPolled(nanos(20_100));
		receiveAnnouncement(A, 20_200);
		this.membership.tick(nanos(20_800));
		assertThat(this.effects)
			.as("after the receiver thread resumes, it gets time to read queued datagrams before a node is marked down")
			.doesNotContain("down b@host SILENT");
		tickEvery500(21_000, 21_500);
		assertThat(this.effects).contains("down b@host SILENT").doesNotContain("down a@host SILENT");
	}

	@Test
	void whenOneAddressAnnouncesManyNodeNamesShouldStillAdmitNodesFromOtherAddresses() {
		Membership open = new Membership(
				new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 100)
					.withSourceQuota(),
				new Random(1), (effect) -> {
				}, 0);
		open.announcementReceived(A, new InetSocketAddress(OTHER_ADDRESS, PORT), 0, 0);
		for (int i = 0; i < 1000; i++) {
			AnnouncementOutcome outcome = open.announcementReceived(NodeName.of("forged" + i + "@host"),
					new InetSocketAddress(OTHER_ADDRESS, PORT), 0, 1);
			assertThat(outcome).isEqualTo((i < 63) ? AnnouncementOutcome.NEWCOMER : AnnouncementOutcome.CROWDED);
		}
		assertThat(open.announcementReceived(B, new InetSocketAddress(ADDRESS, PORT), 0, 2))
			.isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(open.view().member(A)).as("a node that is up is not evicted").isNotNull();
		for (int i = 1; i <= 12; i++) {
			open.announcementReceived(B, new InetSocketAddress(ADDRESS, PORT), 0, nanos(500 * i));
			open.receiverPolled(nanos(500 * i));
			open.tick(nanos(500 * i));
		}
		assertThat(open.announcementReceived(NodeName.of("c@host"), new InetSocketAddress(OTHER_ADDRESS, PORT), 0,
				nanos(6000)))
			.as("when an IP address has reached its node limit, a new node replaces a down node from that address")
			.isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(open.view().size()).isEqualTo(65);
	}

	@Test
	void perAddressQuotaShouldNotEvictANodeThatCameBackUp() {
		Membership open = new Membership(
				new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 100)
					.withSourceQuota(),
				new Random(1), (effect) -> {
				}, 0);
		InetSocketAddress source = new InetSocketAddress(ADDRESS, PORT);
		open.announcementReceived(A, source, 0, 0);
		for (int millis = 500; millis <= 5000; millis += 500) {
			open.receiverPolled(nanos(millis));
			open.tick(nanos(millis));
		}
		assertThat(open.view().member(A).state()).isEqualTo(NodeState.DISCOVERED);
		open.announcementReceived(A, source, 0, nanos(6000));
		for (int i = 0; i < 63; i++) {
			open.announcementReceived(NodeName.of("n" + i + "@host"), source, 0, nanos(6000));
		}
		assertThat(open.announcementReceived(B, source, 0, nanos(6000))).isEqualTo(AnnouncementOutcome.CROWDED);
		assertThat(open.view().member(A)).isNotNull();
	}

	@Test
	void forgottenNodesShouldNoLongerCountTowardsThePerAddressQuota() {
		Membership open = new Membership(
				new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 100)
					.withSourceQuota(),
				new Random(1), (effect) -> {
				}, 0);
		InetSocketAddress source = new InetSocketAddress(ADDRESS, PORT);
		for (int i = 0; i < 3; i++) {
			open.announcementReceived(NodeName.of("gone" + i + "@host"), source, 0, 0);
		}
		for (int second = 1; second <= 40; second++) {
			for (int i = 0; i < 61; i++) {
				open.announcementReceived(NodeName.of("stays" + i + "@host"), source, 0, nanos(1000 * second));
			}
			open.receiverPolled(nanos(1000 * second));
			open.tick(nanos(1000 * second));
		}
		assertThat(open.view().size()).isEqualTo(61);
		for (int i = 0; i < 3; i++) {
			assertThat(open.announcementReceived(NodeName.of("new" + i + "@host"), source, 0, nanos(40_000)))
				.isEqualTo(AnnouncementOutcome.NEWCOMER);
		}
		assertThat(open.announcementReceived(NodeName.of("one-too-many@host"), source, 0, nanos(40_000)))
			.isEqualTo(AnnouncementOutcome.CROWDED);
	}

	@Test
	void whenMembershipTableIsFullShouldRejectANewNode() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 0);
		assertThat(receiveAnnouncement(NodeName.of("c@host"), 0)).isEqualTo(AnnouncementOutcome.FULL);
		assertThat(this.membership.view().size()).isEqualTo(2);
		assertThat(receiveAnnouncement(A, 1)).isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void whenTableIsFullShouldEvictTheDownNodeWithTheOldestAnnouncement() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 100);
		tickEvery500Until(6000);
		assertThat(receiveAnnouncement(NodeName.of("c@host"), 6000)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.membership.view().member(A)).isNull();
		assertThat(this.membership.view().member(B)).isNotNull();
		assertThat(this.membership.view().size()).isEqualTo(2);
	}

	@Test
	void whenStoppedShouldReportEveryUpNodeAsDown() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 4000);
		tickEvery500Until(5000);
		this.effects.clear();
		this.membership.stop();
		assertThat(this.effects).containsExactly("down b@host STOPPED");
		assertThat(this.membership.view().members()).isEmpty();
	}

	@Test
	void silentNodeShouldBeMarkedDownExactlyWhenItsTimeoutExpires() {
		receiveAnnouncement(A, 0);
		long now = 0;
		List<Long> downAt = new ArrayList<>();
		while (downAt.isEmpty()) {
			now = Math.min(this.membership.nextDeadline(), now + INTERVAL.toNanos());
			this.membership.receiverPolled(now);
			this.membership.tick(now);
			if (this.effects.contains("down a@host SILENT")) {
				downAt.add(now);
			}
		}
		assertThat(downAt).containsExactly(Duration.ofMillis(4800).toNanos());
	}

	@Test
	void whenClockOverflowsShouldStillDetectSilentNode() {
		long start = Long.MAX_VALUE - Duration.ofMillis(2000).toNanos();
		List<String> wrapped = new ArrayList<>();
		Membership late = new Membership(SETTINGS, new Random(1), (effect) -> wrapped.add(describe(effect)), start);
		late.announcementReceived(A, new InetSocketAddress(ADDRESS, PORT), 0, start);
		for (int step = 1; step <= 12; step++) {
			late.receiverPolled(start + step * Duration.ofMillis(500).toNanos());
			late.tick(start + step * Duration.ofMillis(500).toNanos());
		}
		assertThat(wrapped).containsExactly("discovered a@host", "up a@host", "down a@host SILENT");
	}

	private AnnouncementOutcome receiveAnnouncement(NodeName node, long millis) {
		return this.membership.announcementReceived(node, new InetSocketAddress(ADDRESS, PORT), 0, nanos(millis));
	}

	private void tick(long millis) {
		this.membership.receiverPolled(nanos(millis));
		this.membership.tick(nanos(millis));
	}

	private void tickEvery500Until(long millis) {
		tickEvery500(0, millis);
	}

	private void tickEvery500(long from, long to) {
		for (long now = from; now <= to; now += 500) {
			tick(now);
		}
	}

	private NodeState state(NodeName node) {
		return this.membership.view().member(node).state();
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

	static String describe(Effect effect) {
		Description description = new Description();
		effect.execute(description);
		return description.text;
	}

	/**
	 * Formats an {@link Effect} as text for assertions. The text starts with
	 * {@code probe} for a probe over the link, and with {@code ask} for a probe over UDP.
	 */
	private static final class Description implements Effect.Executor {

		private String text;

		@Override
		public void discovered(Member member) {
			this.text = "discovered " + member.name();
		}

		@Override
		public void up(Member member) {
			this.text = "up " + member.name();
		}

		@Override
		public void down(Member member, NodeDownReason reason) {
			this.text = "down " + member.name() + " " + reason;
		}

		@Override
		public void metadataChanged(Member member) {
			this.text = "metadata " + member.name();
		}

		@Override
		public void slower(Member member, Duration every) {
			this.text = "slower " + member.name();
		}

		@Override
		public void connect(Member member, int linkPort) {
			this.text = "connect " + member.name();
		}

		@Override
		public void probe(Member member, boolean byDatagram) {
			this.text = (byDatagram ? "ask " : "probe ") + member.name();
		}

		@Override
		public void close(Member member, String cause) {
			this.text = "close " + member.name();
		}

	}

}
