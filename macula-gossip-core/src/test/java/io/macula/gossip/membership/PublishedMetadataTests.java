package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link Membership} handles {@link PublishedMetadata}. A node's up event
 * includes its metadata. The event is therefore delayed until the metadata arrives, but
 * only for a limited time.
 */
class PublishedMetadataTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final PublishedMetadata ORDERS = new PublishedMetadata("orders", Map.of("zone", "a"));

	private final List<String> effects = new ArrayList<>();

	private final Membership membership = membership(INTERVAL);

	@Test
	void metadataObjectsWithTheSameContentShouldBeEqual() {
		assertThat(ORDERS).isEqualTo(new PublishedMetadata("orders", Map.of("zone", "a")))
			.hasSameHashCodeAs(new PublishedMetadata("orders", Map.of("zone", "a")))
			.isNotEqualTo(new PublishedMetadata("orders", Map.of("zone", "b")))
			.isNotEqualTo(new PublishedMetadata(null, Map.of("zone", "a")))
			.isNotEqualTo(null);
	}

	@Test
	void whenMetadataArrivesShouldReportNodeUpWithMetadata() {
		linkUp(0);
		assertThat(this.effects).containsExactly("discovered a@host {}");
		assertThat(this.membership.view().member(A).state()).isEqualTo(NodeState.DISCOVERED);
		this.membership.metadataReceived(A, ORDERS, 0);
		assertThat(this.membership.view().member(A).state()).isEqualTo(NodeState.CONNECTED);
		assertThat(this.effects).containsExactly("discovered a@host {}", "up a@host orders {zone=a}");
		tickThrough(0, 1000);
		assertThat(this.effects).hasSize(2);
	}

	@Test
	void whenMetadataIsEmptyShouldStillReportNodeUp() {
		linkUp(0);
		this.membership.metadataReceived(A, PublishedMetadata.NONE, 0);
		assertThat(this.effects).containsExactly("discovered a@host {}", "up a@host {}");
	}

	@Test
	void nodeWhoseMetadataIsLateShouldBeReportedUpOnceItAnswersAProbe() {
		linkUp(0);
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(500));
		this.membership.tick(nanos(499));
		assertThat(this.effects).hasSize(1);
		assertThat(this.membership.nextDeadline()).isEqualTo(nanos(500));
		this.membership.tick(nanos(500));
		assertThat(this.effects).containsExactly("discovered a@host {}", "probe a@host {}");
		this.membership.probeAnswered(A, nanos(501));
		assertThat(this.effects).containsExactly("discovered a@host {}", "probe a@host {}", "up a@host {}");
		this.effects.clear();
		this.membership.metadataReceived(A, ORDERS, 0);
		this.membership.metadataReceived(A, ORDERS, 0);
		assertThat(this.effects).containsExactly("metadata a@host orders {zone=a}");
	}

	@Test
	void probeForMissingMetadataShouldBePostponedByAtMostFiveSeconds() {
		Membership many = membership(INTERVAL, 100);
		many.linkUp(A, ADDRESS, true, false, 0);
		for (int now = 0; now < 10_000; now += 100) {
			if (now < 7000) {
				many.linkUp(NodeName.of("n" + now + "@host"), ADDRESS, true, false, nanos(now));
			}
			many.announcementReceived(A, new InetSocketAddress(ADDRESS, 45892), 0, nanos(now));
			many.tick(nanos(now));
			assertThat(this.effects.contains("probe a@host {}"))
				.as("a node that sends no metadata is first probed at 5000 ms (current time: %d ms)", now)
				.isEqualTo(now >= 5000);
		}
		this.effects.clear();
		many.linkUp(NodeName.of("b@host"), ADDRESS, true, false, nanos(10_000));
		many.tick(nanos(10_500));
		assertThat(this.effects).contains("probe b@host {}");
	}

	@Test
	void probeForMissingMetadataShouldBePostponedWhenAnotherNodesMetadataArrives() {
		Membership three = membership(INTERVAL, 3);
		NodeName other = NodeName.of("b@host");
		three.linkUp(A, ADDRESS, true, false, 0);
		three.linkUp(other, ADDRESS, true, false, nanos(5));
		three.metadataReceived(other, PublishedMetadata.NONE, nanos(10));
		three.tick(nanos(505));
		assertThat(this.effects).doesNotContain("probe a@host {}");
		assertThat(three.nextDeadline()).isEqualTo(nanos(510));
		three.tick(nanos(510));
		assertThat(this.effects).contains("probe a@host {}");
	}

	@Test
	void announcementsShouldNotPostponeTheProbeForMissingMetadata() {
		linkUp(0);
		for (long now = 100; now <= 500; now += 100) {
			this.membership.announcementReceived(A, new InetSocketAddress(ADDRESS, 45892), 0, nanos(now));
			this.membership.tick(nanos(now));
		}
		assertThat(this.effects).containsExactly("discovered a@host {}", "probe a@host {}");
	}

	@Test
	void linkedNodeThatNeverRespondsShouldCauseNoUpOrDownEvent() {
		linkUp(0);
		tickThrough(0, 5000);
		assertThat(this.effects).contains("probe a@host {}").endsWith("close a@host {}");
		assertThat(this.effects).filteredOn((effect) -> effect.startsWith("up") || effect.startsWith("down")).isEmpty();
	}

	@Test
	void whenNodeDoesNotSupportMetadataExchangeShouldReportItUpImmediately() {
		this.membership.linkUp(A, ADDRESS, false, false, 0);
		assertThat(this.effects).containsExactly("discovered a@host {}", "up a@host {}");
		this.membership.metadataReceived(A, ORDERS, 0);
		assertThat(this.effects).endsWith("metadata a@host orders {zone=a}");
	}

	@Test
	void whenLinkClosesBeforeMetadataArrivesShouldPublishNoUpOrDownEvent() {
		linkUp(0);
		this.membership.linkDown(A, "it closed", nanos(10));
		this.membership.metadataReceived(A, ORDERS, 0);
		assertThat(this.membership.view().member(A).downCause()).isEqualTo("it closed");
		assertThat(this.effects).containsExactly("discovered a@host {}");
		linkUp(20);
		this.membership.metadataReceived(A, ORDERS, 0);
		this.membership.linkDown(A, "it closed", nanos(30));
		assertThat(this.effects).containsExactly("discovered a@host {}", "up a@host orders {zone=a}",
				"down a@host LINK_CLOSED orders {zone=a}");
	}

	@Test
	void whenNodeReconnectsShouldNotReuseMetadataFromItsPreviousLink() {
		linkUp(0);
		this.membership.metadataReceived(A, ORDERS, 0);
		this.membership.linkDown(A, "it closed", nanos(10));
		this.membership.metadataReceived(A, new PublishedMetadata("orders", Map.of("zone", "b")), 0);
		this.effects.clear();
		linkUp(20);
		assertThat(this.effects).isEmpty();
		this.membership.tick(nanos(520));
		this.membership.probeAnswered(A, nanos(530));
		assertThat(this.effects).containsExactly("probe a@host {}", "up a@host {}");
	}

	@Test
	void whenStoppedShouldPublishNoDownEventForANodeThatWasNeverReportedUp() {
		linkUp(0);
		this.membership.stop();
		assertThat(this.effects).containsExactly("discovered a@host {}");
	}

	@Test
	void shortAnnouncementIntervalShouldNotShortenTheWaitForMetadata() {
		Membership fast = membership(Duration.ofMillis(100));
		fast.linkUp(A, ADDRESS, true, false, 0);
		assertThat(fast.nextDeadline()).isEqualTo(nanos(120));
		fast.tick(nanos(120));
		assertThat(this.effects).containsExactly("discovered a@host {}", "probe a@host {}");
		for (int now = 120; now <= 500; now += 190) {
			fast.tick(nanos(now));
			fast.probeAnswered(A, nanos(now + 1));
			assertThat(this.effects.contains("up a@host {}"))
				.as("a node that sends no metadata is first reported up at 500 ms (current time: %d ms)", now)
				.isEqualTo(now == 500);
		}
	}

	@Test
	void nodeInHeartbeatModeShouldBeReportedUpWithoutWaitingForItsMetadata() {
		Membership heartbeat = new Membership(
				new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 2),
				new Random(1), this::recordEffect, 0);
		heartbeat.linkUp(A, ADDRESS, true, false, 0);
		heartbeat.announcementReceived(A, new InetSocketAddress(ADDRESS, 45892), 0, 1);
		assertThat(this.effects).containsExactly("discovered a@host {}", "up a@host {}");
	}

	private Membership membership(Duration interval) {
		return membership(interval, 2);
	}

	private Membership membership(Duration interval, int nodes) {
		return new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, interval,
				FailureDetection.forInterval(interval), nodes), new Random(1), this::recordEffect, 0);
	}

	private void recordEffect(Effect effect) {
		PublishedMetadata published = effect.member().published();
		String kind = MembershipTests.describe(effect);
		String application = (published.application() != null) ? published.application() + " " : "";
		this.effects.add(kind + " " + application + published.metadata());
	}

	private void linkUp(long millis) {
		this.membership.linkUp(A, ADDRESS, true, false, nanos(millis));
	}

	private void tickThrough(long from, long to) {
		for (long now = from; now <= to; now += 100) {
			this.membership.tick(nanos(now));
		}
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
