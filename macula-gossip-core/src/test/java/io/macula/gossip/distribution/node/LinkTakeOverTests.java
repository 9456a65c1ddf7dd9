package io.macula.gossip.distribution.node;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.WireScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests a new connection that uses the name of an already linked node. This happens
 * legitimately when a node reconnects before the loss of its old link is detected.
 */
@Timeout(60)
class LinkTakeOverTests {

	private static final String LINKED = "b@127.0.0.1";

	/**
	 * The value of {@link TestNode#COOKIE}.
	 */
	private static final String COOKIE = "epmdtests";

	private static final int OTHER_CREATION = WireScript.CREATION + 1;

	private final int epmdPort = Loopback.freePort();

	@Test
	void newConnectionWithCorrectCookieShouldReplaceUnresponsiveLink() throws Exception {
		try (TestNode a = start(); WireScript script = new WireScript(this.epmdPort)) {
			Socket silent = script.link(a.node().port(), LINKED, COOKIE);
			assertThat(a.next()).startsWith("up " + LINKED);
			Socket newcomer = script.takeOver(a.node().port(), LINKED, WireScript.CREATION, COOKIE);
			assertThat(a.next()).startsWith("down b@127.0.0.1: ").contains("replaced");
			assertThat(a.next()).startsWith("up " + LINKED);
			assertReachedBy(newcomer, a);
			assertThatExceptionOfType(EOFException.class).isThrownBy(() -> assertReachedBy(silent, a));
		}
	}

	/**
	 * A new connection with a wrong cookie must not close an existing link, even if that
	 * link does not respond. The linked node might only be paused.
	 */
	@ParameterizedTest
	@ValueSource(ints = { WireScript.CREATION, OTHER_CREATION })
	void newConnectionWithWrongCookieShouldNotReplaceUnresponsiveLink(int creation) throws Exception {
		try (TestNode a = start(); WireScript script = new WireScript(this.epmdPort)) {
			Socket silent = script.link(a.node().port(), LINKED, COOKIE);
			assertThat(a.next()).startsWith("up " + LINKED);
			for (int i = 0; i < 2; i++) {
				assertThatIOException().isThrownBy(() -> script.takeOver(a.node().port(), LINKED, creation, "a-guess"));
				assertThat(a.next()).startsWith("refused b@127.0.0.1 WRONG_COOKIE: ");
			}
			assertReachedBy(silent, a);
			assertThat(a.events().isEmpty())
				.as("connections with a wrong cookie do not close or replace the existing link")
				.isTrue();
		}
	}

	@Test
	void newConnectionWithWrongCookieShouldNotReplaceResponsiveLink() throws Exception {
		try (TestNode a = start();
				TestNode b = TestNode.start(this.epmdPort, LINKED);
				WireScript script = new WireScript(this.epmdPort)) {
			b.connect("a@127.0.0.1");
			assertThat(b.next()).startsWith("up a@127.0.0.1");
			assertThat(a.next()).startsWith("up " + LINKED);
			int creation = (int) a.events().incarnation();
			assertThatIOException().isThrownBy(() -> script.takeOver(a.node().port(), LINKED, creation, "a-guess"));
			assertThat(a.next()).startsWith("refused b@127.0.0.1 WRONG_COOKIE: ");
			assertThatIOException().isThrownBy(() -> script.takeOver(a.node().port(), LINKED, creation + 1, "a-guess"));
			assertThat(a.next()).startsWith("refused b@127.0.0.1 NOT_ALLOWED: another live node of this name");
			assertThat(b.node().probe(a.name())).isTrue();
			assertThat(b.next()).isEqualTo("alive a@127.0.0.1");
			assertThat(a.events().isEmpty())
				.as("connections with a wrong cookie do not close or replace the existing link")
				.isTrue();
		}
	}

	private TestNode start() throws Exception {
		return TestNode.start(this.epmdPort, "a@127.0.0.1");
	}

	/**
	 * Assert that a message to the linked node arrives on the given socket.
	 */
	private static void assertReachedBy(Socket link, TestNode from) throws IOException {
		assertThat(from.node().send(NodeName.of(LINKED), "anyone", AtomTerm.of("still-there"))).isTrue();
		DataInputStream input = new DataInputStream(link.getInputStream());
		String frame = "";
		while (!frame.endsWith("still-there")) {
			frame = new String(input.readNBytes(input.readInt()), StandardCharsets.ISO_8859_1);
		}
	}

}
