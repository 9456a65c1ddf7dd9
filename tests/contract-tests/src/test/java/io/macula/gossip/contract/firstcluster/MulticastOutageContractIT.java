package io.macula.gossip.contract.firstcluster;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a switch that stops forwarding multicast between linked nodes. A node without
 * peers warns once, until multicast returns. Any other silence causes no such warning.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class MulticastOutageContractIT extends AbstractHostsContract {

	private static final String OUTAGE = "New instances may not find the cluster";

	private static final Duration PAST_THE_LIMIT = Duration.ofSeconds(70);

	private static final Duration SEVERAL_INTERVALS = Duration.ofSeconds(10);

	@TestFactory
	List<DynamicTest> nodeShouldWarnOnlyWhenMulticastHasStopped() {
		return List.of(outage("with a secret", (hosts) -> hosts.startBoth().awaitLink()),
				outage("without a secret, and so without unicast", (hosts) -> link(hosts, "secret=")),
				outage("with a second node on this host", (hosts) -> link(hosts).start(1)),
				quiet("an outage with peers",
						(hosts) -> link(hosts, "peers=10.77.0.1,10.77.0.2").network("no-multicast", "all")),
				quiet("a rolling restart",
						(hosts) -> link(hosts, "node-name=app@10.77.0.{n}").restartBoth().awaitLink()),
				quiet("a scale-down to one", (hosts) -> link(hosts).second().terminate()),
				quiet("a member with an interval of 30 s",
						(hosts) -> hosts.start(1).start(2, "interval=30s").awaitLink()),
				quiet("a member with an interval of 90 s",
						(hosts) -> hosts.start(1).start(2, "interval=90s").awaitLink()),
				quiet("a cloud's seed that lists nobody",
						(hosts) -> hosts.network("no-multicast", "all")
							.start(1)
							.start(2, "peers=10.77.0.1")
							.awaitLink()),
				row("a pause that ends the link", MulticastOutageContractIT::pause),
				row("a pause that the link outlasts",
						(hosts) -> pause(hosts, "failure-detection.probe-timeout=3m", "distribution.tick-time=5m")));
	}

	@TestFactory
	@RequiresBeam
	DynamicTest erlangNodeThatStopsItsGossipProcessShouldCauseNoWarning() {
		return row("an Erlang node", (hosts) -> {
			assertQuiet(hosts.start(1, "distribution.cookie=chocolate").startErlang().awaitLink(), SEVERAL_INTERVALS);
			hosts.stopErlangGossip();
			assertQuiet(hosts, PAST_THE_LIMIT);
			assertThat(hosts.first().ask("links")).isEqualTo("1");
		});
	}

	private DynamicTest outage(String name, Step setUp) {
		return row(name, (hosts) -> {
			setUp.run(hosts);
			Host host = hosts.network("no-multicast", "all").first();
			assertQuiet(hosts, Duration.ofSeconds(40));
			await().untilAsserted(() -> assertThat(host.log())
				.containsPattern("WARN .*" + OUTAGE + ".*querier.*macula.gossip.peers"));
			await().during(Duration.ofSeconds(4)).until(() -> host.ask("warnings").contains(OUTAGE));
			assertThat(host.ask("problems")).isEqualTo("[]");
			hosts.network("heal");
			await().until(() -> !host.ask("warnings").contains(OUTAGE));
			assertThat(host.log()).containsOnlyOnce(OUTAGE);
		});
	}

	private DynamicTest quiet(String name, Step setUp) {
		return row(name, (hosts) -> {
			setUp.run(hosts);
			assertQuiet(hosts, PAST_THE_LIMIT);
		});
	}

	private static void pause(Hosts hosts, String... settings) throws Exception {
		link(hosts, settings).second().signal("STOP");
		assertQuiet(hosts, PAST_THE_LIMIT);
		hosts.second().signal("CONT");
		assertQuiet(hosts.awaitLink(), SEVERAL_INTERVALS);
	}

	/**
	 * Link two nodes, and let each learn the other's interval.
	 */
	private static Hosts link(Hosts hosts, String... settings) throws Exception {
		assertQuiet(hosts.startBoth(settings).awaitLink(), SEVERAL_INTERVALS);
		return hosts;
	}

	private static void assertQuiet(Hosts hosts, Duration time) {
		await().during(time).untilAsserted(() -> assertThat(hosts.log()).doesNotContain(OUTAGE));
	}

	private static ConditionFactory await() {
		return Awaitility.await().pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofSeconds(90));
	}

}
