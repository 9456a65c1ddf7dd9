package io.macula.gossip.contract.firstcluster;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests, with a real firewall and NAT, that nodes notice a path which has stopped
 * working, and link again once there is one.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class BrokenPathContractIT extends AbstractHostsContract {

	private static final Duration POLL = Duration.ofMillis(500);

	@TestFactory
	List<DynamicTest> brokenPathShouldBeReplaced() {
		return List.of(row("a firewall drops TCP, and announcements still arrive", (hosts) -> {
			hosts.startBoth().awaitLink().network("no-tcp");
			// Well before the tick time
			Awaitility.await()
				.pollInterval(POLL)
				.atMost(Duration.ofSeconds(30))
				.until(() -> hosts.first().ask("links").equals("0") && hosts.second().ask("links").equals("0"));
			assertThat(hosts.log()).contains("although its announcements arrive");
			hosts.network("heal").awaitLink();
		}), row("an idle link outlasts a pause", (hosts) -> {
			hosts.startBoth("failure-detection.probe-timeout=40s").awaitLink();
			hosts.second().signal("STOP");
			assertLinked(hosts.first(), Duration.ofSeconds(16));
			hosts.second().signal("CONT");
			assertLinked(hosts.second(), Duration.ofSeconds(5));
			assertThat(hosts.log()).doesNotContain("stalled", "is down");
		}), row("an overload delays both the announcements and the link's data", (hosts) -> {
			hosts.startBoth().awaitLink().network("no-tcp");
			for (int stall = 0; stall < 4; stall++) {
				hosts.second().signal("STOP");
				assertLinked(hosts.first(), Duration.ofSeconds(2));
				hosts.second().signal("CONT");
				assertLinked(hosts.second(), Duration.ZERO);
			}
			hosts.network("heal");
			assertLinked(hosts.first(), Duration.ofSeconds(10));
			assertThat(hosts.log()).doesNotContain("is down");
		}), row("an idle link that works stays", (hosts) -> {
			assertLinked(hosts.startBoth().awaitLink().first(), Duration.ofSeconds(20));
			assertThat(hosts.log()).doesNotContain("stalled", "is down");
		}), row("the only seed returns behind its host's NAT with another address", (hosts) -> {
			String[] seed = { "advertised-host=10.77.0.1", "advertised-port=31000", "distribution.port=9100",
					"distribution.advertised-port=31001" };
			hosts.network("up", 4).network("container", 1, 3, "udp:31000:45892", "tcp:31001:9100");
			hosts.start(2, "peers=10.77.0.1:31000").start(3, seed).awaitLink();
			hosts.killLast().network("exec", 1, "nft", "flush chain ip nat published");
			hosts.network("container", 1, 4, "udp:31000:45892", "tcp:31001:9100").start(4, seed).awaitLink();
		}));
	}

	private static void assertLinked(Host host, Duration time) {
		Awaitility.await()
			.pollInterval(POLL)
			.during(time)
			.atMost(time.plusSeconds(30))
			.until(() -> host.ask("links").equals("1"));
	}

}
