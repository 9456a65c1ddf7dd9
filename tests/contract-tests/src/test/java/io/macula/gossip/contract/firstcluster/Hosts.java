package io.macula.gossip.contract.firstcluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Project;
import org.awaitility.Awaitility;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The virtual LAN of one test scenario. It has two hosts: box1 (10.77.0.1) and box2
 * (10.77.0.2). Neither host can resolve the other host's name. The name {@code seed} has
 * box2's address, and an IPv6 address without a route. The name {@code both} has each
 * host in both families.
 */
final class Hosts implements AutoCloseable {

	/** Limits concurrent JVM starts, which would starve the running nodes of CPU. */
	private static final Semaphore starts = new Semaphore(2);

	private final Lan lan = new Lan(2);

	private final List<Host> applications = new ArrayList<>();

	private final List<ChildProcess> others = new ArrayList<>();

	private final List<String> options = new ArrayList<>();

	private final Path directory;

	private final Path keyStore;

	Hosts(Path directory, Path keyStore) {
		this.directory = directory;
		this.keyStore = keyStore;
	}

	/**
	 * Run a command of {@code hosts.sh}.
	 */
	Hosts network(String command, Object... arguments) {
		this.lan.run(command, arguments);
		return this;
	}

	/**
	 * Add a firewall to both hosts. Each firewall accepts only UDP announcements and the
	 * given TCP ports.
	 */
	Hosts firewalls(String tcpPorts) {
		return network("firewall", 1, 45892, tcpPorts).network("firewall", 2, 45892, tcpPorts);
	}

	/**
	 * Add an nftables rule for a host's incoming packets. The {@code heal} command of
	 * {@code hosts.sh} removes the rule.
	 */
	Hosts filter(int host, String rule) {
		return filter(host, "input", rule);
	}

	Hosts filter(int host, String hook, String rule) {
		return network("exec", host, "nft",
				"add table inet faults; add chain inet faults %1$s { type filter hook %1$s priority 0; }; add rule inet faults %1$s %2$s"
					.formatted(hook, rule));
	}

	/**
	 * Start one application on each host, inside a container. Each application lists the
	 * addresses of both hosts as peers.
	 */
	Hosts startContainers(int publishedLinkPort, String... settings) throws Exception {
		network("up", 4);
		for (int host = 1; host <= 2; host++) {
			network("container", host, host + 2, "udp:45892:45892", "tcp:" + publishedLinkPort + ":9100");
			// Enable hairpin mode, so that a container can reach its own published ports,
			// as with Docker
			network("exec", host, "ip", "link", "set", "veth" + (host + 2), "type", "bridge_slave", "hairpin", "on");
			start(host + 2, StringUtils.concatenateStringArrays(forHost(host, settings),
					new String[] { "peers=10.77.0.1,10.77.0.2", "distribution.port=9100" }));
		}
		return this;
	}

	/**
	 * Run EPMD in a container, and publish the EPMD port on the first host. This
	 * simulates a RabbitMQ container that occupies the host's EPMD port.
	 */
	Hosts publishEpmdOfContainer() {
		network("up", 3).network("container", 1, 3, "tcp:4369:4369");
		network("exec", 1, "sysctl", "-w", "net.ipv4.conf.docker0.route_localnet=1");
		network("exec", 1, "nft",
				"add chain ip nat local { type nat hook output priority -100; };"
						+ " add rule ip nat local ip daddr 127.0.0.1 tcp dport 4369 dnat to 172.17.0.3;"
						+ " add rule ip nat outbound ip saddr 127.0.0.1 oifname docker0 masquerade");
		startEpmd(3);
		return this;
	}

	/**
	 * Add JVM options for the applications that start later.
	 */
	Hosts options(String... options) {
		this.options.addAll(List.of(options));
		return this;
	}

	/**
	 * Start two pods, 172.17.0.3 and 172.17.0.4, whose peer is a Service with a cluster
	 * IP. Its proxy leads each pod to itself.
	 */
	Hosts startPodsBehindAService(String... settings) throws Exception {
		network("up", 4).options("-Dspring.main.cloud-platform=kubernetes", "-DHOSTNAME=orders");
		for (int pod = 3; pod <= 4; pod++) {
			network("container", 1, pod).filter(pod, "ip daddr 224.0.0.0/4 drop");
			network("exec", 1, "ip", "link", "set", "veth" + pod, "type", "bridge_slave", "hairpin", "on");
			network("exec", 1, "nft",
					"add rule ip nat published ip saddr 172.17.0.%1$s ip daddr 10.77.0.96 dnat to 172.17.0.%1$s"
						.formatted(pod));
			start(pod, StringUtils.addStringToArray(forHost(pod, settings), "peers=10.77.0.96"));
		}
		return this;
	}

	Hosts startBoth(String... settings) throws Exception {
		return start(1, forHost(1, settings)).start(2, forHost(2, settings));
	}

	Hosts start(int host, String... settings) throws Exception {
		Path names = Files.writeString(names(host),
				"127.0.0.1 localhost\n10.77.0.%1$s box%1$s\n10.77.0.2 seed\nfd00::2 seed\n".formatted(host)
						+ "10.77.0.1 both\n10.77.0.2 both\nfd77::1 both\nfd77::2 both\n");
		List<String> command = new ArrayList<>(this.lan.command(host));
		String bundle = "-Dspring.ssl.bundle.jks.links.";
		command.addAll(ChildProcess.java("-Xmx128m", "-XX:+UseSerialGC", "-Djdk.net.hosts.file=" + names,
				bundle + "key.alias=node"));
		for (String store : List.of("keystore", "truststore")) {
			command.addAll(List.of(bundle + store + ".location=" + this.keyStore.toUri(),
					bundle + store + ".password=changeit"));
		}
		command.addAll(this.options);
		command.add(HostApplication.class.getName());
		starts.acquire();
		try {
			Host application = new Host(command);
			this.applications.add(application);
			application.start(settings);
		}
		finally {
			starts.release();
		}
		return this;
	}

	/**
	 * Let a host's running application resolve the other host's name.
	 */
	Hosts addName(int host, int other) throws IOException {
		Files.writeString(names(host), "10.77.0.%1$s box%1$s\n".formatted(other), StandardOpenOption.APPEND);
		return this;
	}

	private Path names(int host) {
		return this.directory.resolve("hosts" + host);
	}

	/**
	 * Start an Erlang node on host 2. The node uses the cluster's secret, and its cookie
	 * is {@code chocolate}.
	 */
	Hosts startErlang() throws InterruptedException {
		network("exec", 2, "erlc", "-o", this.directory,
				Project.ROOT.resolve("tests/fixtures/src/main/erlang/gossip_peer.erl"));
		startEpmd(2);
		run(2, "erl", "-noshell", "-name", "app@10.77.0.2", "-setcookie", "chocolate", "-start_epmd", "false", "-pa",
				this.directory.toString(), "-eval",
				"gossip_peer:start(macula, {230,1,1,251}, 45892, <<\"hush\">>, {10,77,0,2}, 1).")
			.awaitLine("ready"::equals);
		return this;
	}

	/**
	 * Make the Erlang node stop announcing itself. It keeps its links.
	 */
	void stopErlangGossip() {
		this.others.get(this.others.size() - 1).writeLine("timer:sleep(infinity).");
	}

	private void startEpmd(int host) {
		run(host, "epmd");
		Awaitility.await()
			.ignoreExceptions()
			.until(() -> this.lan.run("exec", host, "epmd", "-names").contains("running"));
	}

	private ChildProcess run(int host, String... command) {
		ChildProcess process = new ChildProcess(
				Stream.concat(this.lan.command(host).stream(), Stream.of(command)).toList());
		this.others.add(process);
		return process;
	}

	/**
	 * Restart the applications with changed settings, one after the other.
	 */
	Hosts restartBoth(String... changes) throws InterruptedException {
		first().start(forHost(1, changes));
		second().start(forHost(2, changes));
		return this;
	}

	private static String[] forHost(int host, String... settings) {
		return Stream.of(settings)
			.map((setting) -> setting.replace("{n}", String.valueOf(host)))
			.toArray(String[]::new);
	}

	Hosts killLast() throws InterruptedException {
		this.applications.remove(this.applications.size() - 1).kill();
		return this;
	}

	Host first() {
		return this.applications.get(0);
	}

	Host second() {
		return this.applications.get(1);
	}

	Hosts awaitLink() {
		for (Host application : this.applications) {
			Awaitility.await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
				assertThat(application.ask("links")).as(this::log).isEqualTo("1");
				assertThat(application.ask("warnings")).doesNotContain("cannot be linked");
			});
		}
		return this;
	}

	String log() {
		return this.applications.stream().map(Host::log).collect(Collectors.joining("\n\n"));
	}

	@Override
	public void close() {
		this.applications.forEach(Host::close);
		this.others.forEach(ChildProcess::close);
		this.lan.close();
	}

}
