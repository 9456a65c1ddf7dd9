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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership} in distribution mode. The tests cover how linked nodes are
 * probed, when the redial back-off is reset, and which nodes are evicted from a full
 * membership table.
 */
@Timeout(5)
class LinkLivenessTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final NodeName A = NodeName.of("a@host");

	private static final NodeName B = NodeName.of("b@host");

	private static final NodeName C = NodeName.of("c@host");

	private final List<String> effects = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, FailureDetection.forInterval(INTERVAL), 2),
			new Random(1), (effect) -> this.effects.add(MembershipTests.describe(effect)), 0);

	@Test
	void redialBackOffShouldBeResetWhenALinkIsEstablished() {
		long now = failFiveTimes();
		this.membership.linkUp(A, ADDRESS, false, false, nanos(now));
		this.membership.linkDown(A, "it closed", nanos(now));
		assertThat(dialTimesWhileAnnouncing(now + 10, now + 20))
			.as("the first announcement after the link closed triggers a dial")
			.containsExactly(now + 10);
		this.membership.connectFailed(A, "refused", nanos(now + 10));
		assertThat(dialTimesWhileAnnouncing(now + 20, now + 2000))
			.as("after a successful link, the redial back-off restarts from its shortest delay")
			.singleElement()
			.satisfies((at) -> assertThat(at - now).isBetween(750L, 1600L));
	}

	@Test
	void pendingDialShouldCountAsFinishedWhenTheRemoteNodeConnectsFirst() {
		receiveAnnouncement(A, 0);
		assertThat(this.effects).endsWith("connect a@host");
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.linkDown(A, "it closed", nanos(20));
		assertThat(dialTimesWhileAnnouncing(30, 50)).containsExactly(30L);
	}

	@Test
	void announcementFromASuspectedNodeShouldRestartFailureDetection() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		receiveAnnouncement(A, 0);
		tickThrough(0, 3200);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		receiveAnnouncement(A, 4900);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickThrough(4900, 4900 + 3100);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickThrough(8000, 8100);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "probe a@host", "ask a@host",
				"probe a@host", "ask a@host");
	}

	@Test
	void nodeThatAnswersOnlyUdpProbesShouldStayUp() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		receiveAnnouncement(A, 0);
		for (long now = 0; now < 60_000; now += 100) {
			tickThrough(now, now + 99);
			if (this.effects.remove("ask a@host")) {
				assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
				receiveAnnouncement(A, now + 99);
			}
		}
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(this.effects).hasSizeGreaterThan(15).doesNotContain("down a@host UNRESPONSIVE");
	}

	@Test
	void whenAnnouncementIsOverdueShouldProbeTheNodeBeforeSuspectingIt() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		receiveAnnouncement(A, 0);
		tickThrough(0, 1700);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(1800));
		tickThrough(1800, 3100);
		assertThat(this.effects).as("a silent node is probed once over its link")
			.containsExactly("discovered a@host", "up a@host", "probe a@host");
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(3150));
		this.membership.tick(nanos(3150));
		assertThat(this.effects).as("a suspected node is probed by UDP").endsWith("ask a@host");
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(3150) + INTERVAL.toNanos() / 8);
	}

	/**
	 * A silent node must be probed only shortly before its {@code suspect-after} timeout
	 * expires. If the probe is lost, TCP retransmits it at ever longer intervals. Had the
	 * probe been sent much earlier, those intervals could grow so long that a healthy
	 * node is marked down before the next retransmission.
	 */
	@ParameterizedTest
	@CsvSource({ "10000, 8650", "3150, 1800", "2000, 1800", "1000, 1000" })
	void silentNodeShouldBeProbedShortlyBeforeItWouldBeSuspected(long suspectAfter, long probed) {
		FailureDetection limits = new FailureDetection(Duration.ofMillis(suspectAfter), Duration.ofMinutes(1),
				Duration.ofMinutes(2), Duration.ofSeconds(2));
		Membership configured = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, limits, 2),
				new Random(1), (effect) -> this.effects.add(MembershipTests.describe(effect)), 0);
		configured.linkUp(A, ADDRESS, true, false, 0);
		configured.metadataReceived(A, PublishedMetadata.NONE, 0);
		configured.tick(nanos(probed - 1));
		assertThat(this.effects).doesNotContain("probe a@host");
		configured.tick(nanos(probed));
		assertThat(effectsWithoutUdpProbes()).endsWith("probe a@host");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void linkedNodeThatNeverAnnouncesItselfShouldBeProbedOnlyIfItIsAJvmNode(boolean sendsMetadata) {
		this.membership.linkUp(A, ADDRESS, sendsMetadata, false, 0);
		this.membership.metadataReceived(A, PublishedMetadata.NONE, 0);
		tickThrough(0, 600_000);
		if (sendsMetadata) {
			assertThat(effectsWithoutUdpProbes()).startsWith("discovered a@host", "up a@host", "probe a@host",
					"down a@host UNRESPONSIVE", "close a@host");
		}
		else {
			assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
			assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		}
	}

	@Test
	void linkedNodeShouldBeProbedWhenItsAnnouncementsStop() {
		receiveAnnouncement(A, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		tickThrough(10, 4000);
		assertThat(effectsWithoutUdpProbes()).endsWith("probe a@host");
	}

	/**
	 * A linked non-JVM node is probed only if it has sent announcements and then stops
	 * sending them. Announcements from an IP address other than the link's address must
	 * not count as sent by that node.
	 */
	@Test
	void announcementsFromAnotherAddressShouldNotCauseProbesOfALinkedNode() throws Exception {
		InetSocketAddress otherSource = new InetSocketAddress(InetAddress.getByName("10.0.0.66"), 45892);
		this.membership.announcementReceived(A, otherSource, 0, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.announcementReceived(A, otherSource, 0, nanos(20));
		tickThrough(20, 60_000);
		assertThat(this.effects).containsExactly("discovered a@host", "connect a@host", "up a@host");
		receiveAnnouncement(A, 60_100);
		tickThrough(60_100, 61_800);
		assertThat(this.effects).as("a node is not probed until its next announcement is late").hasSize(3);
		tickThrough(61_800, 62_000);
		assertThat(this.effects).endsWith("probe a@host");
	}

	@Test
	void reconnectedNodeShouldStillBeProbedWhenItGoesSilent() {
		receiveAnnouncement(A, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.linkDown(A, "it closed", nanos(20));
		this.membership.linkUp(A, ADDRESS, false, false, nanos(30));
		tickThrough(30, 4000);
		assertThat(effectsWithoutUdpProbes()).endsWith("probe a@host");
	}

	@Test
	void newNodeShouldReplaceAnUnreachableNodeWhenTheMemberTableIsFull() {
		receiveAnnouncement(A, 0);
		receiveAnnouncement(B, 1);
		assertThat(receiveAnnouncement(C, 2)).as("nodes that are being dialled are not evicted")
			.isEqualTo(AnnouncementOutcome.CROWDED);
		this.membership.connectFailed(A, "refused", nanos(3));
		assertThat(receiveAnnouncement(C, 4)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.membership.view().member(A)).isNull();
		assertThat(receiveAnnouncement(A, 5)).isEqualTo(AnnouncementOutcome.CROWDED);
		this.membership.connectRefused(B, "it came from elsewhere", nanos(6));
		assertThat(receiveAnnouncement(A, 7)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void fullMemberTableShouldAdmitANewNodeOnlyAfterADisconnectedNodeExpires() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		this.membership.linkUp(B, ADDRESS, false, false, 0);
		assertThat(receiveAnnouncement(C, 1)).isEqualTo(AnnouncementOutcome.FULL);
		this.membership.linkDown(A, "it closed", nanos(2));
		assertThat(receiveAnnouncement(C, 3)).as("a newly announced node does not evict a node whose link was lost")
			.isEqualTo(AnnouncementOutcome.FULL);
		for (long now = 3; now < 62_000; now += 100) {
			if (tick(now).contains("connect a@host")) {
				this.membership.connectFailed(A, "refused", nanos(now));
			}
			this.membership.probeAnswered(B, nanos(now));
		}
		assertThat(receiveAnnouncement(C, 62_000)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	private long failFiveTimes() {
		long now = 0;
		for (int i = 0; i < 5; i++) {
			List<Long> dialled = new ArrayList<>();
			for (; dialled.isEmpty(); now += 10) {
				if (effectsOfAnnouncement(now).contains("connect a@host")) {
					dialled.add(now);
				}
			}
			this.membership.connectFailed(A, "refused", nanos(now));
		}
		return now;
	}

	private List<Long> dialTimesWhileAnnouncing(long from, long to) {
		List<Long> dialled = new ArrayList<>();
		for (long now = from; now < to; now += 10) {
			if (effectsOfAnnouncement(now).contains("connect a@host")) {
				dialled.add(now);
			}
		}
		return dialled;
	}

	private List<String> effectsOfAnnouncement(long millis) {
		int before = this.effects.size();
		receiveAnnouncement(A, millis);
		return List.copyOf(this.effects.subList(before, this.effects.size()));
	}

	private List<String> tick(long millis) {
		int before = this.effects.size();
		this.membership.tick(nanos(millis));
		return List.copyOf(this.effects.subList(before, this.effects.size()));
	}

	/**
	 * Return the recorded actions of {@link Membership}, except for UDP probes. A UDP
	 * probe is recorded as {@code ask}.
	 */
	private List<String> effectsWithoutUdpProbes() {
		return this.effects.stream().filter((effect) -> !effect.startsWith("ask")).toList();
	}

	private void tickThrough(long from, long to) {
		for (long now = from; now <= to; now += 100) {
			tick(now);
		}
	}

	private AnnouncementOutcome receiveAnnouncement(NodeName node, long millis) {
		return this.membership.announcementReceived(node, new InetSocketAddress(ADDRESS, 45892), 0, nanos(millis));
	}

	private NodeState state(NodeName node) {
		return this.membership.view().member(node).state();
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
