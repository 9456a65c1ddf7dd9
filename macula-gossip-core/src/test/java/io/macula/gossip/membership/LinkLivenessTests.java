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
 * What ends with a link, or with room for one.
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
	void aLinkEndsTheBackOff() {
		long now = failFiveTimes();
		this.membership.linkUp(A, ADDRESS, false, false, nanos(now));
		this.membership.linkDown(A, "it closed", nanos(now));
		assertThat(dialledWhileHeard(now + 10, now + 20)).as("at once, since it is heard").containsExactly(now + 10);
		this.membership.connectFailed(A, "refused", nanos(now + 10));
		assertThat(dialledWhileHeard(now + 20, now + 2000)).as("the back-off begins anew")
			.singleElement()
			.satisfies((at) -> assertThat(at - now).isBetween(750L, 1600L));
	}

	@Test
	void whenPeerLinksFirstShouldEndDial() {
		heard(A, 0);
		assertThat(this.effects).endsWith("connect a@host");
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.linkDown(A, "it closed", nanos(20));
		assertThat(dialledWhileHeard(30, 50)).containsExactly(30L);
	}

	@Test
	void whenSuspectedNodeAnnouncesShouldClearSuspicionAndResetTimer() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		heard(A, 0);
		tickThrough(0, 3200);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		heard(A, 4900);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickThrough(4900, 4900 + 3100);
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		tickThrough(8000, 8100);
		assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host", "probe a@host", "ask a@host",
				"probe a@host", "ask a@host");
	}

	@Test
	void whenNodeRespondsOnlyByDatagramShouldStayUp() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		heard(A, 0);
		for (long now = 0; now < 60_000; now += 100) {
			tickThrough(now, now + 99);
			if (this.effects.remove("ask a@host")) {
				assertThat(state(A)).isEqualTo(NodeState.SUSPECTED);
				heard(A, now + 99);
			}
		}
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(this.effects).hasSizeGreaterThan(15).doesNotContain("down a@host UNRESPONSIVE");
	}

	@Test
	void whenAnnouncementIsMissingShouldProbeBeforeSuspecting() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		heard(A, 0);
		tickThrough(0, 1700);
		assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(1800));
		tickThrough(1800, 3100);
		assertThat(this.effects).as("probed once").containsExactly("discovered a@host", "up a@host", "probe a@host");
		assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(3150));
		this.membership.tick(nanos(3150));
		assertThat(this.effects).as("then by datagram, eight times an interval").endsWith("ask a@host");
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(3150) + INTERVAL.toNanos() / 8);
	}

	/**
	 * TCP sends what was lost again after ever longer times: a probe of long ago would
	 * wait for too long.
	 */
	@ParameterizedTest
	@CsvSource({ "10000, 8650", "3150, 1800", "2000, 1800", "1000, 1000" })
	void shouldProbeShortlyBeforeConfiguredSuspicion(long suspectAfter, long probed) {
		FailureDetection limits = new FailureDetection(Duration.ofMillis(suspectAfter), Duration.ofMinutes(1),
				Duration.ofMinutes(2), Duration.ofSeconds(2));
		Membership patient = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, limits, 2),
				new Random(1), (effect) -> this.effects.add(MembershipTests.describe(effect)), 0);
		patient.linkUp(A, ADDRESS, true, false, 0);
		patient.metadataReceived(A, PublishedMetadata.NONE, 0);
		patient.tick(nanos(probed - 1));
		assertThat(this.effects).doesNotContain("probe a@host");
		patient.tick(nanos(probed));
		assertThat(withoutQuestions()).endsWith("probe a@host");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenNodeNeverAnnouncedShouldSuspectItOnlyIfItIsAJavaNode(boolean introducesItself) {
		this.membership.linkUp(A, ADDRESS, introducesItself, false, 0);
		this.membership.metadataReceived(A, PublishedMetadata.NONE, 0);
		tickThrough(0, 600_000);
		if (introducesItself) {
			assertThat(withoutQuestions()).startsWith("discovered a@host", "up a@host", "probe a@host",
					"down a@host UNRESPONSIVE", "close a@host");
		}
		else {
			assertThat(this.effects).containsExactly("discovered a@host", "up a@host");
			assertThat(state(A)).isEqualTo(NodeState.CONNECTED);
		}
	}

	@Test
	void whenNodeAnnouncedFromItsLinkAddressShouldProbeItWhenSilent() {
		heard(A, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		tickThrough(10, 4000);
		assertThat(withoutQuestions()).endsWith("probe a@host");
	}

	@Test
	void whenAnnouncementComesFromAnotherAddressShouldNotCauseSuspicion() throws Exception {
		InetSocketAddress elsewhere = new InetSocketAddress(InetAddress.getByName("10.0.0.66"), 45892);
		this.membership.announcementReceived(A, elsewhere, 0, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.announcementReceived(A, elsewhere, 0, nanos(20));
		tickThrough(20, 60_000);
		assertThat(this.effects).containsExactly("discovered a@host", "connect a@host", "up a@host");
		heard(A, 60_100);
		tickThrough(60_100, 61_800);
		assertThat(this.effects).as("just after it announced itself").hasSize(3);
		tickThrough(61_800, 62_000);
		assertThat(this.effects).endsWith("probe a@host");
	}

	@Test
	void whenNodeRelinksFromSameAddressShouldKeepMonitoringIt() {
		heard(A, 0);
		this.membership.linkUp(A, ADDRESS, false, false, nanos(10));
		this.membership.linkDown(A, "it closed", nanos(20));
		this.membership.linkUp(A, ADDRESS, false, false, nanos(30));
		tickThrough(30, 4000);
		assertThat(withoutQuestions()).endsWith("probe a@host");
	}

	@Test
	void whenTableIsFullOfUnreachableNodesShouldAdmitNewNode() {
		heard(A, 0);
		heard(B, 1);
		assertThat(heard(C, 2)).as("both are being connected to").isEqualTo(AnnouncementOutcome.CROWDED);
		this.membership.connectFailed(A, "refused", nanos(3));
		assertThat(heard(C, 4)).isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.membership.view().member(A)).isNull();
		assertThat(heard(A, 5)).isEqualTo(AnnouncementOutcome.CROWDED);
		this.membership.connectRefused(B, "it came from elsewhere", nanos(6));
		assertThat(heard(A, 7)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	@Test
	void whenLinkedNodesAreForgottenShouldFreeFullTable() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		this.membership.linkUp(B, ADDRESS, false, false, 0);
		assertThat(heard(C, 1)).isEqualTo(AnnouncementOutcome.FULL);
		this.membership.linkDown(A, "it closed", nanos(2));
		assertThat(heard(C, 3)).as("who was lost stays, for a name that was merely heard")
			.isEqualTo(AnnouncementOutcome.FULL);
		for (long now = 3; now < 62_000; now += 100) {
			if (tick(now).contains("connect a@host")) {
				this.membership.connectFailed(A, "refused", nanos(now));
			}
			this.membership.probeAnswered(B, nanos(now));
		}
		assertThat(heard(C, 62_000)).isEqualTo(AnnouncementOutcome.NEWCOMER);
	}

	private long failFiveTimes() {
		long now = 0;
		for (int i = 0; i < 5; i++) {
			List<Long> dialled = new ArrayList<>();
			for (; dialled.isEmpty(); now += 10) {
				if (hearAndGet(now).contains("connect a@host")) {
					dialled.add(now);
				}
			}
			this.membership.connectFailed(A, "refused", nanos(now));
		}
		return now;
	}

	private List<Long> dialledWhileHeard(long from, long to) {
		List<Long> dialled = new ArrayList<>();
		for (long now = from; now < to; now += 10) {
			if (hearAndGet(now).contains("connect a@host")) {
				dialled.add(now);
			}
		}
		return dialled;
	}

	private List<String> hearAndGet(long millis) {
		int before = this.effects.size();
		heard(A, millis);
		return List.copyOf(this.effects.subList(before, this.effects.size()));
	}

	private List<String> tick(long millis) {
		int before = this.effects.size();
		this.membership.tick(nanos(millis));
		return List.copyOf(this.effects.subList(before, this.effects.size()));
	}

	/**
	 * Return what came of all, but the datagrams that ask a suspected node again and
	 * again.
	 */
	private List<String> withoutQuestions() {
		return this.effects.stream().filter((effect) -> !effect.startsWith("ask")).toList();
	}

	private void tickThrough(long from, long to) {
		for (long now = from; now <= to; now += 100) {
			tick(now);
		}
	}

	private AnnouncementOutcome heard(NodeName node, long millis) {
		return this.membership.announcementReceived(node, new InetSocketAddress(ADDRESS, 45892), 0, nanos(millis));
	}

	private NodeState state(NodeName node) {
		return this.membership.view().member(node).state();
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
