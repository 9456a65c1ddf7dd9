package io.macula.gossip.contract.firstcluster;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests common set-up mistakes with two nodes on two hosts. If the nodes cannot link, the
 * first node must log advice within a minute. Following that advice must fix the mistake.
 * A correct set-up must log no such advice.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class FirstClusterContractIT extends AbstractHostsContract {

	private static final String UNLINKED = "keeps announcing itself";

	private static final String DROPS_TCP = "at TCP port \\d+. Likely causes: 1\\) a firewall drops TCP: set macula.gossip.distribution.port|port \\d+: connection timed out";

	private static final String PAUSED = "Likely causes: 1\\) one of the two nodes is paused, as in a debugger; ";

	private static final String REJECT = "iifname eth0 tcp flags == syn reject with icmp type host-prohibited";

	private static final String BUNDLE = "distribution.ssl.bundle=links";

	/**
	 * How long to watch the log for unwanted warnings. A node reports a failure to link
	 * in less time than this.
	 */
	private static final Duration QUIET = Duration.ofSeconds(45);

	private static final int MAX_LINE_LENGTH = 700;

	@TestFactory
	List<DynamicTest> nodeShouldLogAdviceOnceWhenItCannotLinkToADiscoveredNode() {
		return List.of(
				unlinked("a name that only its host resolves", (hosts) -> hosts.startBoth("node-name=app@box{n}"),
						"WARN", "'box2' does not resolve: add it to DNS.* default without macula.gossip.node-name",
						(hosts) -> hosts.restartBoth("node-name=")),
				unlinked("a name at localhost", (hosts) -> hosts.startBoth("node-name=app{n}@localhost"), "WARN",
						"is 127.0.0.1. Other hosts cannot reach it there: remove or correct macula.gossip.node-name",
						(hosts) -> hosts.restartBoth("node-name=")),
				unlinked("a name at 0.0.0.0", (hosts) -> hosts.startBoth("node-name=app{n}@0.0.0.0"), "WARN",
						"remove or correct macula.gossip.node-name", (hosts) -> hosts.restartBoth("node-name=")),
				unlinked("a name in quotes", (hosts) -> hosts.startBoth("node-name=\"app@10.77.0.{n}\""), "WARN",
						"remove the quotes from macula.gossip.node-name",
						(hosts) -> hosts.restartBoth("node-name=app@10.77.0.{n}")),
				unlinked("a name with the address of another interface",
						(hosts) -> hosts.startBoth("node-name=app@10.78.0.{n}"), "WARN",
						"1\\) its name has the wrong address[^;]*node-name",
						(hosts) -> hosts.restartBoth("node-name=app@10.77.0.{n}")),
				unlinked("a mistyped advertised-host", (hosts) -> hosts.startBoth("advertised-host=10.77.0.1{n}"),
						"WARN",
						"but its host is 10.77.0.12. Likely causes: 1\\)[^;]*correct macula.gossip.advertised-host",
						(hosts) -> hosts.restartBoth("advertised-host=10.77.0.{n}")),
				unlinked("a linked node that stops responding to UDP",
						(hosts) -> hosts.startBoth()
							.awaitLink()
							.filter(2, "ip saddr 10.77.0.1 meta l4proto udp drop")
							.network("reset", 1),
						"WARN", PAUSED + "2\\) a firewall on its host drops UDP", (hosts) -> hosts.network("heal")),
				unlinked("a linked node that stops responding to TCP",
						(hosts) -> hosts.startBoth().awaitLink().firewalls("22").network("reset", 1), "WARN",
						PAUSED + "2\\) a firewall drops TCP", (hosts) -> hosts.network("heal")),
				unlinked("containers without advertised-host", (hosts) -> hosts.startContainers(9100), "WARN",
						"1\\) it is behind NAT: set macula.gossip.advertised-host",
						(hosts) -> hosts.restartBoth("advertised-host=10.77.0.{n}")),
				unlinked("a link port that is published under another number",
						(hosts) -> hosts.startContainers(31001, "advertised-host=10.77.0.{n}"), "WARN",
						"1\\)[^;]*macula.gossip.distribution.advertised-port",
						(hosts) -> hosts.restartBoth("distribution.advertised-port=31001")),
				unlinked("a firewall that drops UDP from other hosts",
						(hosts) -> hosts.filter(2, "ip saddr 10.77.0.1 meta l4proto udp drop").startBoth(), "WARN",
						"1\\) a firewall on its host drops UDP: open UDP port 45892",
						(hosts) -> hosts.network("exec", 2, "nft",
								"insert rule inet faults input udp dport 45892 accept")),
				unlinked("firewalls that drop TCP", (hosts) -> hosts.firewalls("22").startBoth(), "WARN", DROPS_TCP,
						(hosts) -> hosts.restartBoth("distribution.port=9100").firewalls("9100")),
				unlinked("firewalls that drop TCP, without a secret",
						(hosts) -> hosts.firewalls("22").startBoth("secret="), "INFO", DROPS_TCP,
						(hosts) -> hosts.restartBoth("distribution.port=9100").firewalls("9100")),
				unlinked("firewalls that drop TCP, with only a cookie",
						(hosts) -> hosts.firewalls("22").startBoth("secret=", "distribution.cookie=chocolate"), "WARN",
						DROPS_TCP, (hosts) -> hosts.restartBoth("distribution.port=9100").firewalls("9100")),
				unlinked("firewalls that reject TCP", (hosts) -> hosts.filter(1, REJECT).filter(2, REJECT).startBoth(),
						"WARN", "a firewall (rejects it|drops TCP): set macula.gossip.distribution.port",
						(hosts) -> hosts.restartBoth("distribution.port=9100").network("heal").firewalls("9100")),
				unlinked("firewalls that drop TCP, where EPMD has the port",
						(hosts) -> hosts.firewalls("22").startBoth("secret=", "protocol=libcluster"), "INFO",
						"port 4369. Likely causes: 1\\) a firewall[^;]*distribution.port",
						(hosts) -> hosts.restartBoth("distribution.port=9100").firewalls("4369, 9100")),
				unlinked("two EPMD ports",
						(hosts) -> hosts.startBoth("distribution.connect-to=announced",
								"distribution.epmd-port=437{n}"),
						"WARN", "set the same macula.gossip.distribution.epmd-port",
						(hosts) -> hosts.restartBoth("distribution.epmd-port=4371")),
				unlinked("heartbeat mode on one node", (hosts) -> hosts.start(1).start(2, "connection-mode=heartbeat"),
						"WARN", "connection-mode=heartbeat", (hosts) -> hosts.second().start("connection-mode=")),
				unlinked("heartbeat mode on one node, without a secret",
						(hosts) -> hosts.start(1, "secret=").start(2, "secret=", "connection-mode=heartbeat"), "INFO",
						"1\\) it has macula.gossip.connection-mode=heartbeat",
						(hosts) -> hosts.second().start("connection-mode=")),
				unlinked("a bundle on this node", (hosts) -> hosts.start(1, BUNDLE).start(2), "WARN",
						"both nodes set macula.gossip.distribution.ssl.bundle",
						(hosts) -> hosts.second().start(BUNDLE)),
				unlinked("a bundle on the other node", (hosts) -> hosts.start(1).start(2, BUNDLE), "WARN",
						"both nodes set macula.gossip.distribution.ssl.bundle", (hosts) -> hosts.first().start(BUNDLE)),
				row("a name at localhost on one node, without a secret",
						FirstClusterContractIT::startWithOneNameAtLocalhost));
	}

	@TestFactory
	List<DynamicTest> specificWarningAboutALinkFailureShouldReplaceTheGenericWarning() {
		return List.of(
				ownWarning("two cookies", (hosts) -> hosts.startBoth("distribution.cookie=cookie{n}"),
						"set the same macula.gossip.distribution.cookie",
						(hosts) -> hosts.restartBoth("distribution.cookie=cookie1")),
				ownWarning("two cookies, when nodes are dialled without a challenge",
						(hosts) -> hosts.startBoth("distribution.cookie=cookie{n}", "distribution.connect-to=announced",
								"distribution.encryption=off"),
						"the cookies differ.*macula.gossip.distribution.cookie",
						(hosts) -> hosts.restartBoth("distribution.cookie=cookie1")),
				ownWarning("two protocols",
						(hosts) -> hosts.start(1, "protocol=libcluster", "addr=230.1.1.251").start(2),
						"set the same macula.gossip.protocol", (hosts) -> hosts.first().start("protocol=")),
				ownWarning("a secret on the other node only", (hosts) -> hosts.start(1, "secret=").start(2),
						"has no secret.*set the same one here", (hosts) -> hosts.first().start("secret=hush")),
				ownWarning("two environments", (hosts) -> hosts.startBoth("environment=stage{n}"),
						"its macula.gossip.environment is 'stage2'", (hosts) -> {
							assertThat(hosts.first().log()).contains("correct that setting",
									"its own macula.gossip.secret");
							hosts.second().start("environment=stage1");
						}),
				ownWarning("encryption required on this node and off on the other",
						(hosts) -> hosts.start(1, "distribution.encryption=required")
							.start(2, "distribution.encryption=off"),
						"it does not encrypt links.*'preferred'",
						(hosts) -> hosts.first().start("distribution.encryption=preferred")),
				ownWarning("one name twice on a host",
						(hosts) -> hosts.start(1, "node-name=app@10.77.0.1").start(1, "node-name=app@10.77.0.1"),
						"unique macula.gossip.node-name", (hosts) -> hosts.second().start("node-name=")),
				ownWarning("a path that drops large packets",
						(hosts) -> hosts.network("drop-large", 1400)
							.start(1)
							.start(2, "metadata.a=" + "x".repeat(900), "metadata.b=" + "x".repeat(900)),
						"lower the MTU", (hosts) -> hosts.network("exec", 1, "ip", "link", "set", "eth0", "mtu", 1400)
							.network("exec", 2, "ip", "link", "set", "eth0", "mtu", 1400)));
	}

	@TestFactory
	List<DynamicTest> adviceAboutAnnouncementsShouldNameTheLikeliestCauseFirst() {
		String notHeadless = "1\\) the Service in macula.gossip.peers is not headless[^;]*clusterIP: None";
		Step listThePods = (hosts) -> {
			assertThat(hosts.first().ask("explain-self")).containsPattern(notHeadless);
			hosts.restartBoth("peers=172.17.0.3,172.17.0.4");
		};
		return List.of(
				ownWarning("a Service that is not headless", Hosts::startPodsBehindAService, notHeadless, listThePods),
				ownWarning("a Service that is not headless, with node names",
						(hosts) -> hosts.startPodsBehindAService("node-name=app@172.17.0.{n}"), notHeadless,
						listThePods),
				ownWarning("an IPv6 seed in a JVM without IPv6",
						(hosts) -> hosts.network("no-multicast", "all")
							.options("-Djava.net.preferIPv4Stack=true")
							.start(1, "peers=[fd00::2]")
							.start(2),
						"no IPv6.*java.net.preferIPv4Stack", (hosts) -> hosts.first().start("peers=10.77.0.2")),
				row("a seed that answers from another address", (hosts) -> {
					hosts.network("no-multicast", "all").network("add-address", 2, "10.77.0.12");
					hosts.start(2).start(1, "peers=10.77.0.12").awaitLink();
					awaitLine(hosts.second(), "WARN ",
							"1\\) it answers from another address, which is harmless.*split");
				}),
				row("a seed that is off",
						(hosts) -> awaitLine(hosts.start(1, "peers=seed").first(), "WARN ",
								"has responded: check that a node")),
				row("a seed whose name never resolves", (hosts) -> awaitLine(hosts.start(1, "peers=box1,box2").first(),
						"WARN ", "the name does not resolve")),
				row("a firewall that drops outgoing UDP", (hosts) -> {
					Host host = hosts.filter(1, "output", "meta l4proto udp drop").startBoth().first();
					awaitLine(host, "WARN ", "firewall.*allow outgoing UDP to port 45892");
					assertThat(host.ask("problems")).contains("allow outgoing UDP to port 45892");
					hosts.network("exec", 1, "nft", "insert rule inet faults output udp dport 45892 accept")
						.awaitLink();
				}), row("a seed's name that includes this node, whose other node fails in both families", (hosts) -> {
					hosts.network("add-address", 1, "fd77::1")
						.filter(1, "output", "ip daddr 10.77.0.2 drop")
						.filter(1, "output", "ip6 daddr fd77::2 drop");
					awaitLine(hosts.start(1, "peers=both").first(), "WARN .*Announcing to", "not permitted");
					assertThat(hosts.log() + hosts.first().ask("reasons")).doesNotContain("address family",
							"only over");
				}),
				quiet("a seed that lists itself, with an IPv6 address that has no route",
						(hosts) -> hosts.network("no-multicast", "all")
							.start(2, "peers=seed")
							.start(1, "peers=seed")
							.awaitLink()),
				quiet("a seed with an IPv6 address that has no route", (hosts) -> {
					hosts.network("no-multicast", "all").start(2).start(1, "peers=seed").awaitLink();
					awaitLine(hosts.second(), "INFO .*'seed'", "Network is unreachable");
				}));
	}

	@TestFactory
	List<DynamicTest> whenTheSetUpIsCorrectShouldLogNoProblem() {
		return List.of(
				quiet("a rolling restart",
						(hosts) -> hosts.startBoth().awaitLink().restartBoth().awaitLink().restartBoth().awaitLink()),
				quiet("a slow start", FirstClusterContractIT::startSlowly),
				quiet("a seed whose name appears while the JVM caches the failure",
						(hosts) -> hosts.start(2).start(1, "peers=box1,box2").addName(1, 2).awaitLink()),
				quiet("a key rotation",
						(hosts) -> hosts.startBoth()
							.restartBoth("accepted-secrets=next")
							.awaitLink()
							.restartBoth("secret=next", "accepted-secrets=hush")
							.awaitLink()
							.restartBoth("accepted-secrets=")
							.awaitLink()),
				quiet("a firewall that lets only one side dial",
						(hosts) -> hosts.network("firewall", 1, 45892, 22).startBoth().awaitLink()),
				quiet("a name that does not resolve, on one node",
						(hosts) -> hosts.start(1).start(2, "node-name=app@box2").awaitLink()),
				quiet("a crash",
						(hosts) -> hosts.startBoth("failure-detection.forget-after=5m").awaitLink().second().kill()));
	}

	@TestFactory
	@RequiresBeam
	List<DynamicTest> erlangNodeShouldCauseAWarningOnlyIfItsCookieDiffers() {
		return List.of(
				ownWarning("an Erlang node with its own cookie", (hosts) -> hosts.start(1).startErlang(),
						"another cookie.*macula.gossip.distribution.cookie",
						(hosts) -> hosts.first().start("distribution.cookie=chocolate")),
				quiet("an Erlang node with the same cookie",
						(hosts) -> hosts.start(1, "distribution.cookie=chocolate").startErlang().awaitLink()),
				row("a container that publishes its EPMD", FirstClusterContractIT::startBesideAContainer));
	}

	/**
	 * The first node refuses the incoming link with a warning, and also refuses to dial.
	 * It logs the latter at INFO once the other node's random back-off exceeds 20 s, so
	 * that line may or may not appear during the test.
	 */
	private static void startWithOneNameAtLocalhost(Hosts hosts) throws Exception {
		Host host = hosts.start(1, "secret=").start(2, "secret=", "node-name=app@localhost").first();
		awaitLine(host, "WARN ", "macula.gossip.node-name");
		assertQuiet(() -> String.join("\n", Warnings.in(host.log())), QUIET);
		assertThat(host.lines()).filteredOn((line) -> line.contains(UNLINKED))
			.hasSizeLessThanOrEqualTo(1)
			.allSatisfy((line) -> assertThat(line).contains(" INFO ", "remove or correct macula.gossip.node-name"));
		assertThat(hosts.log()).doesNotContain("different secret");
		hosts.second().start("node-name=app@10.77.0.2");
		hosts.awaitLink();
	}

	private static void startBesideAContainer(Hosts hosts) throws Exception {
		Host host = hosts.publishEpmdOfContainer().start(1).first();
		Awaitility.await().untilAsserted(() -> assertThat(host.log()).contains("BEAM nodes cannot connect"));
		assertThat(host.ask("problems")).isEqualTo("[]");
		assertThat(host.ask("warnings")).contains("EPMD closed the connection", "a container");
		assertThat(Warnings.in(hosts.start(2).awaitLink().log())).isEmpty();
	}

	/**
	 * Start both nodes while TCP is blocked, so that they announce themselves before they
	 * can link. This simulates nodes behind a proxy that is still starting.
	 */
	private static void startSlowly(Hosts hosts) throws Exception {
		hosts.network("no-tcp").startBoth();
		assertQuiet(hosts::log, Duration.ofSeconds(10));
		hosts.network("heal").awaitLink();
	}

	private DynamicTest unlinked(String name, Step mistake, String level, String reason, Step fix) {
		return row(name, (hosts) -> {
			mistake.run(hosts);
			Host host = hosts.first();
			String line = awaitLine(host, level + " .*" + UNLINKED, reason);
			assertThat(line.substring(line.indexOf("Cluster '"))).hasSizeLessThan(MAX_LINE_LENGTH);
			assertThat(line).as("the log line does not repeat the node's name or address")
				.doesNotContainPattern("(\\S+@\\S+) keeps announcing.*\\1")
				.doesNotContainPattern("@(10\\.77\\.0\\.2) keeps announcing.*\\1\\b");
			assertThat(host.ask("warnings").contains(UNLINKED)).isEqualTo(level.equals("WARN"));
			assertThat(host.ask("problems")).isEqualTo("[]");
			assertThat(host.log()).containsOnlyOnce(UNLINKED);
			assertThat(hosts.log()).doesNotContain("Set a unique", "set the same macula.gossip.secret", "start EPMD");
			fix.run(hosts);
			hosts.awaitLink();
		});
	}

	private DynamicTest ownWarning(String name, Step mistake, String reason, Step fix) {
		return row(name, (hosts) -> {
			mistake.run(hosts);
			awaitLine(hosts.first(), "WARN ", reason);
			assertQuiet(hosts.first()::log, QUIET);
			assertThat(hosts.log()).doesNotContain("different secret");
			fix.run(hosts);
			hosts.awaitLink();
		});
	}

	private DynamicTest quiet(String name, Step setUp) {
		return row(name, (hosts) -> {
			setUp.run(hosts);
			assertQuiet(hosts::log, QUIET);
			assertThat(Warnings.in(hosts.log())).isEmpty();
			assertThat(hosts.log()).doesNotContain("Refused");
		});
	}

	/**
	 * Wait for a log line that gives {@code reason} as the cause of a problem. Check that
	 * the Actuator endpoint shows the same reason.
	 */
	private static String awaitLine(Host host, String start, String reason) throws InterruptedException {
		Pattern pattern = Pattern.compile(start + ".*(" + reason + ")");
		Awaitility.await()
			.pollInterval(Duration.ofMillis(500))
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(host.log()).containsPattern(pattern));
		assertThat(host.ask("reasons")).containsPattern(reason);
		return host.lines().stream().filter(pattern.asPredicate()).findFirst().orElseThrow();
	}

	private static void assertQuiet(Supplier<String> log, Duration time) {
		Awaitility.await()
			.pollInterval(Duration.ofSeconds(1))
			.during(time)
			.untilAsserted(() -> assertThat(log.get()).doesNotContain(UNLINKED));
	}

}
