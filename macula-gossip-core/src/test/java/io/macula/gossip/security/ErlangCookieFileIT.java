package io.macula.gossip.security;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the user's {@code .erlang.cookie} file in an open cluster. A node accepts the
 * file's cookie on incoming connections. It must never use that cookie on outgoing
 * connections. Otherwise, an attacker could relay the node's handshake to the user's BEAM
 * nodes.
 */
@Timeout(60)
class ErlangCookieFileIT {

	private static final String EVIL = "evil@127.0.0.1";

	private static final int ATTEMPTS = 4;

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final WireScript script = new WireScript(this.epmdPort);

	private JvmPeer victim;

	@BeforeEach
	void start(@TempDir Path home) throws Exception {
		Files.writeString(home.resolve(".erlang.cookie"), "from-file");
		ProcessBuilder process = JvmPeer.processBuilder(List.of(),
				List.of("name=victim@127.0.0.1", "cookie=", "port=" + this.port, "epmd=" + this.epmdPort, "ttl=0",
						"interval=100", "interfaces=" + String.join(",", Loopback.INTERFACES)));
		process.command().add(1, "-Duser.home=" + home);
		List.of("MACULA_COOKIE", "RELEASE_COOKIE", "ERLANG_COOKIE").forEach(process.environment()::remove);
		this.victim = new JvmPeer(process);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.victim.isReady() && this.victim.status().contains("health UP"));
	}

	@AfterEach
	void close() throws Exception {
		this.script.close();
		this.victim.close();
	}

	@Test
	void whenDialIsRefusedShouldNotRetryWithTheCookieFromTheFile() throws Exception {
		try (ServerSocket server = this.script.listenAs("evil")) {
			assertDialsUseOnlyTheOpenClusterCookie(server);
		}
	}

	@Test
	void redialShouldNotUseTheCookieFileEvenIfThePreviousLinkDid() throws Exception {
		try (ServerSocket server = this.script.listenAs("evil")) {
			this.script.link(this.script.portOf("victim"), EVIL, "from-file").close();
			assertDialsUseOnlyTheOpenClusterCookie(server);
		}
		assertThat(this.victim.seen(EVIL)).as("a remote node can link with the cookie from .erlang.cookie")
			.contains("up " + EVIL);
	}

	private void assertDialsUseOnlyTheOpenClusterCookie(ServerSocket server) throws IOException {
		for (int i = 0; i < ATTEMPTS; i++) {
			try (Socket dialler = accept(server)) {
				assertThat(WireScript.usesCookie(dialler, EVIL, 77, "macula")).isTrue();
			}
		}
	}

	/**
	 * Keep announcing the attacker's node until the victim dials the attacker, and return
	 * the accepted connection.
	 */
	private Socket accept(ServerSocket server) throws IOException {
		server.setSoTimeout(100);
		while (true) {
			announce();
			try {
				return server.accept();
			}
			catch (SocketTimeoutException ex) {
				// The victim has not dialled yet, so send another announcement
			}
		}
	}

	private void announce() throws IOException {
		try (DatagramChannel sender = Loopback.openSender()) {
			Loopback.send(sender, this.port, ("MACULA_GOSSIP:" + EVIL).getBytes(StandardCharsets.UTF_8));
		}
	}

}
