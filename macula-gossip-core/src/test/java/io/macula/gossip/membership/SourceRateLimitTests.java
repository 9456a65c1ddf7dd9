package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link Membership} limits the rate at which one address can add node
 * names.
 */
class SourceRateLimitTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final InetAddress OTHER_ADDRESS = IpLiteral.parse("10.0.0.2");

	private static final int PORT = 45892;

	private static final NodeName A = NodeName.of("a@host");

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, FailureDetection.forInterval(INTERVAL), 4096),
			new Random(1), (effect) -> {
			}, 0);

	@Test
	void addressThatAnnouncesManyUnreachableNodesShouldBeRateLimited() {
		int accepted = 0;
		for (int i = 0; i < 10_000; i++) {
			NodeName name = NodeName.of("signed" + i + "@host");
			AnnouncementOutcome outcome = this.membership.announcementReceived(name,
					new InetSocketAddress(ADDRESS, PORT), 0, nanos(i / 10));
			if (outcome == AnnouncementOutcome.NEWCOMER) {
				accepted++;
				this.membership.connectRefused(name, "no proof", nanos(i / 10));
			}
			else {
				assertThat(outcome).isEqualTo(AnnouncementOutcome.CROWDED);
			}
		}
		assertThat(accepted).as("number of node names accepted when one address announces 10,000 names in a second")
			.isBetween(256, 256 + 63);
		assertThat(this.membership.announcementReceived(A, new InetSocketAddress(OTHER_ADDRESS, PORT), 0, nanos(1000)))
			.as("a new name from another address is not rate-limited")
			.isEqualTo(AnnouncementOutcome.NEWCOMER);
		assertThat(this.membership.announcementReceived(NodeName.of("signed0@host"),
				new InetSocketAddress(ADDRESS, PORT), 0, nanos(1000)))
			.as("a known name from the rate-limited address is still accepted")
			.isEqualTo(AnnouncementOutcome.KNOWN);
	}

	@Test
	void nodesThatAreStillBeingDialledShouldNotTriggerThePerAddressRateLimit() {
		for (int i = 0; i < 1000; i++) {
			assertThat(this.membership.announcementReceived(NodeName.of("node" + i + "@host"),
					new InetSocketAddress(ADDRESS, PORT), 0, 0))
				.isEqualTo(AnnouncementOutcome.NEWCOMER);
		}
	}

	@Test
	void addressShouldBeRateLimitedOnceItReachesItsQuotaOfNodeNames() {
		Membership small = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL,
				FailureDetection.forInterval(INTERVAL), 400)
			.withSourceQuota(), new Random(1), (effect) -> {
			}, 0);
		int accepted = 0;
		for (int i = 0; i < 10_000; i++) {
			NodeName name = NodeName.of("forged" + i + "@host");
			if (small.announcementReceived(name, new InetSocketAddress(ADDRESS, PORT), 0,
					nanos(i / 10)) == AnnouncementOutcome.CONTACTED) {
				accepted++;
				small.connectFailed(name, "nothing listens there", nanos(i / 10));
			}
		}
		assertThat(accepted).as("number of node names accepted when one address announces 10,000 names in a second")
			.isBetween(100, 100 + 63);
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
