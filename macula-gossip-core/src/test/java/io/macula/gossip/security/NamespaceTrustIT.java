package io.macula.gossip.security;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a node resists a hostile host on the same LAN. The hostile host uses node
 * names that belong to other hosts. The hostile host also connects to services that are
 * meant only for local programs or for a different LAN.
 */
@Tag("slow")
@Tag("timed")
@Timeout(90)
@Requires(Lan.Possible.class)
class NamespaceTrustIT {

	/**
	 * A script that registers the name {@code intruder} with the EPMD of host 1, and
	 * prints the first two bytes of the response.
	 */
	private static final String REGISTER = "exec 3<>/dev/tcp/10.77.0.1/4369; "
			+ "printf '\\x00\\x15\\x78\\x12\\x67\\x4d\\x00\\x00\\x06\\x00\\x05\\x00\\x08intruder\\x00\\x00' >&3; "
			+ "timeout 10 od -An -tx1 -N2 <&3";

	/**
	 * A script that asks an EPMD for its registered node names. The script prints the
	 * port number from the response (two bytes), followed by the names. It prints nothing
	 * if the connection is refused.
	 */
	private static final String NAMES = "exec 3<>/dev/tcp/%s/%s; printf '\\x00\\x01n' >&3; timeout 10 cat <&3 2>/dev/null | tail -c +3";

	/**
	 * A script that starts a handshake under the node name {@code billing-17@<host>}. The
	 * script prints the handshake status that it receives, or nothing if the connection
	 * is refused.
	 */
	private static final String BEGIN_HANDSHAKE = "exec 3<>/dev/tcp/%s/%s; "
			+ "printf '\\x00\\x23N\\x00\\x00\\x00\\x0d\\x07\\xdf\\x7f\\xbd\\x00\\x00\\x00\\x42\\x00\\x14billing-17@%s' >&3; "
			+ "timeout 10 head -c 5 <&3 2>/dev/null | tail -c +3";

	private static HostLan lan;

	private static JvmPeer victim;

	@BeforeAll
	static void start() {
		lan = new HostLan(2);
		victim = lan.start(1, "cluster=open", "cookie=macula", "port=15901", "name=victim@10.77.0.1", "--",
				"cluster=keyed", "secret=hush", "port=15902", "name=keyed-victim@10.77.0.1", "--", "cluster=two",
				"port=15903", "name=two-lans@10.77.0.1", "interfaces=eth0,eth1", "cookie=macula", "epmd=4370", "--",
				"cluster=all", "port=15904", "name=all@10.77.0.1", "interfaces=eth0", "listen-on=ALL", "cookie=macula",
				"epmd=4371");
		lan.start(2, "cluster=1", "cookie=macula", "port=15901", "name=good@10.77.0.2", "--", "cluster=2",
				"cookie=macula", "port=15901", "name=local@127.0.0.1", "--", "cluster=3", "cookie=macula", "port=15901",
				"name=billing@10.77.0.9", "--", "cluster=4", "secret=hush", "port=15902", "name=keyed-good@10.77.0.2",
				"--", "cluster=5", "secret=hush", "cookie=another", "port=15902", "name=keyed-local@127.0.0.1", "--",
				"cluster=6", "secret=hush", "cookie=another", "port=15902", "name=keyed-billing@10.77.0.9");
	}

	@AfterAll
	static void close() {
		lan.close();
	}

	@Test
	void whenClusterIsOpenShouldNotLinkWithANodeWhoseNameDoesNotMatchItsAddress() {
		awaitErrors("open",
				"local@127.0.0.1 DISCOVERED its announcement came from 10.77.0.2, but its host is 127.0.0.1",
				"local@127.0.0.1 DISCOVERED the node connects from 10.77.0.2, but its host is 127.0.0.1",
				"billing@10.77.0.9 DISCOVERED its announcement came from 10.77.0.2, but its host is 10.77.0.9",
				"billing@10.77.0.9 DISCOVERED the node connects from 10.77.0.2, but its host is 10.77.0.9");
		assertThat(victim.up("open")).containsExactly("good@10.77.0.2");
	}

	@Test
	void whenClusterHasASecretShouldNotDialANodeWhoseNameDoesNotMatchItsAddress() {
		awaitErrors("keyed",
				"keyed-local@127.0.0.1 DISCOVERED its announcement came from 10.77.0.2, but its host is 127.0.0.1",
				"keyed-billing@10.77.0.9 DISCOVERED its announcement came from 10.77.0.2, but its host is 10.77.0.9");
		assertThat(victim.up("keyed")).containsExactly("keyed-good@10.77.0.2");
	}

	@Test
	void embeddedEpmdShouldAcceptRegistrationsOnlyFromItsOwnHost() {
		awaitErrors("open");
		assertThat(lan.run("exec", 2, "bash", "-c", REGISTER)).as("EPMD's response to a registration from another host")
			.isBlank();
		assertThat(lan.run("exec", 1, "bash", "-c", REGISTER)).isEqualToIgnoringWhitespace("76 00");
	}

	@Test
	void nodeShouldRefuseRemoteConnectionsOnAnInterfaceThatIsNotConfigured() {
		awaitErrors("open");
		lan.run("plug", 1, 2);
		lan.run("plug", 2, 2);
		Awaitility.await("EPMD responds on the newly added interface")
			.atMost(Duration.ofSeconds(10))
			.untilAsserted(() -> assertThat(names(2, "10.78.0.1", 4370)).contains("name two-lans at port "));
		assertThat(beginHandshake("10.78.0", port("two-lans", 4370))).isEqualTo("sok");
		assertThat(names(2, "10.78.0.1", 4371)).contains("name all at port ");
		assertThat(beginHandshake("10.78.0", port("all", 4371))).isEqualTo("sok");

		assertThat(names(2, "10.77.0.1", 4369)).contains("name victim at port ");
		assertThat(names(2, "10.78.0.1", 4369))
			.as("EPMD ignores a remote host on an interface that the node does not use")
			.isEmpty();
		assertThat(beginHandshake("10.77.0", port("victim", 4369))).isEqualTo("sok");
		assertThat(beginHandshake("10.78.0", port("victim", 4369)))
			.as("the node answers no remote handshake on an interface that it does not use")
			.isEmpty();
		assertThat(names(1, "10.78.0.1", 4369)).as("EPMD answers a local client on every interface")
			.contains("name victim at port ");
		Awaitility.await("the refused connection is logged")
			.until(() -> victim.log(),
					(log) -> log.stream()
						.anyMatch((line) -> line
							.contains("Node 'victim@10.77.0.1' refused a connection from 10.78.0.2 to 10.78.0.1")));
	}

	private static String names(int host, String address, int port) {
		return lan.run("exec", host, "bash", "-c", NAMES.formatted(address, port));
	}

	private static String port(String name, int epmdPort) {
		return names(2, "10.77.0.1", epmdPort).replaceAll("(?s).*name " + name + " at port (\\d+).*", "$1");
	}

	private static String beginHandshake(String network, String port) {
		return lan.run("exec", 2, "bash", "-c", BEGIN_HANDSHAKE.formatted(network + ".1", port, network + ".2"));
	}

	/**
	 * Wait until the victim node reports at least one remote node as up, and has shown
	 * every expected error in its status. Each prefix is the start of an expected status
	 * line, after the word {@code member}.
	 */
	private static void awaitErrors(String cluster, String... prefixes) {
		Set<String> seen = new TreeSet<>();
		Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
			seen.addAll(victim.status(cluster));
			assertThat(victim.up(cluster)).isNotEmpty();
			for (String prefix : prefixes) {
				assertThat(seen).anyMatch((line) -> line.startsWith("member " + prefix));
			}
		});
	}

}
