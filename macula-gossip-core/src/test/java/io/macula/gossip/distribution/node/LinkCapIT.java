package io.macula.gossip.distribution.node;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.CallException;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.MemoryPeer;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests the limits on links, pending calls and handshake time. Also tests that a third
 * node cannot interfere with a call between two nodes.
 */
@Timeout(60)
@Tag("slow")
class LinkCapIT {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private static final byte PASS_THROUGH = 112;

	private static final int SEND = 2;

	private static final int MONITOR = 19;

	private static final int MONITOR_EXIT = 21;

	private final int epmdPort = Loopback.freePort();

	@Test
	void whenLinkLimitIsReachedShouldRefuseAdditionalNodes() throws Exception {
		try (TestNode a = start(2, 10); RawLink b = open(a, "b"); RawLink c = open(a, "c")) {
			assertThat(List.of(a.next(), a.next())).as("both links are reported up, in any order")
				.containsExactlyInAnyOrder("up b@127.0.0.1 hidden", "up c@127.0.0.1 hidden");
			assertThatIOException().isThrownBy(() -> open(a, "d"));
			assertThat(a.next()).startsWith("refused d@127.0.0.1 NOT_ALLOWED: ").contains("limit of 2 links");
			b.close();
			assertThat(a.next()).startsWith("down b@127.0.0.1");
			try (RawLink d = open(a, "d")) {
				assertThat(a.next()).startsWith("up d@127.0.0.1");
			}
		}
	}

	@Test
	void whenClusterIsOpenShouldLimitLinksPerHost() throws Exception {
		List<RawLink> links = new ArrayList<>();
		try (TestNode a = start(66, 10, true)) {
			for (int i = 0; i < 64; i++) {
				links.add(guest(a, "x" + i));
				assertThat(a.next()).startsWith("up x" + i);
			}
			assertThatIOException().isThrownBy(() -> guest(a, "y"));
			assertThat(a.next()).startsWith("refused y@127.0.0.1 NOT_ALLOWED: ").contains("64 links to 127.0.0.1");
		}
		finally {
			for (RawLink link : links) {
				link.close();
			}
		}
	}

	/**
	 * A remote node that uses the publicly known default cookie must connect from the
	 * address in its node name. A remote node that uses the secret cookie may connect
	 * from any address. The node under test accepts both cookies, as it would while a
	 * secret is being added to a running cluster.
	 */
	@Test
	void nodeWithTheDefaultCookieShouldBeRefusedWhenItsNameDoesNotMatchItsAddress() throws Exception {
		Cookies both = new Cookies(List.of(TestNode.COOKIE), List.of(Cookie.WELL_KNOWN));
		try (TestNode a = TestNode.start(this.epmdPort, "a@127.0.0.1", (options) -> options.cookies(both));
				TestNode guest = startPeer("guest@127.0.0.1", Cookie.WELL_KNOWN);
				TestNode impostor = startPeer("orders@10.77.0.9", Cookie.WELL_KNOWN);
				TestNode member = startPeer("member@10.77.0.9", TestNode.COOKIE)) {
			guest.connect("a@127.0.0.1");
			assertThat(a.next()).startsWith("up guest@127.0.0.1");
			impostor.connect("a@127.0.0.1");
			assertThat(a.next()).startsWith("refused orders@10.77.0.9 NOT_ALLOWED: ")
				.contains("connects from 127.0.0.1");
			member.connect("a@127.0.0.1");
			assertThat(a.next()).startsWith("up member@10.77.0.9");
		}
	}

	private TestNode startPeer(String name, Cookie cookie) throws Exception {
		return TestNode.start(this.epmdPort, name, (options) -> options.cookies(cookie));
	}

	@Test
	void newCallShouldBeRefusedWhenTooManyCallsArePending() throws Exception {
		try (TestNode a = start(10, 2); RawLink b = open(a, "b")) {
			assertThat(a.next()).startsWith("up b@127.0.0.1");
			CompletableFuture<Term> first = call(a, Duration.ofMillis(500));
			CompletableFuture<Term> second = call(a, Duration.ofSeconds(50));
			assertCallFails(call(a, Duration.ofSeconds(50)), CallException.Reason.TOO_MANY);
			assertCallFails(first, CallException.Reason.TIMED_OUT);
			assertThat(call(a, Duration.ofSeconds(50))).as("a new call is accepted after a pending call has timed out")
				.isNotDone();
			assertThat(second).isNotDone();
		}
	}

	@Test
	void pendingCallShouldIgnoreAnExitSignalFromAnUnrelatedNode() throws Exception {
		try (TestNode a = start(10, 10); RawLink b = open(a, "b"); RawLink c = open(a, "c")) {
			assertThat(List.of(a.next(), a.next())).as("both links are reported up, in any order")
				.containsExactlyInAnyOrder("up b@127.0.0.1 hidden", "up c@127.0.0.1 hidden");
			CompletableFuture<Term> answer = call(a, Duration.ofSeconds(50));
			TupleTerm monitor = read(b.input(), MONITOR);
			PidTerm caller = (PidTerm) monitor.get(1);
			ReferenceTerm reference = (ReferenceTerm) monitor.get(3);
			TupleTerm send = TupleTerm.of(IntegerTerm.of(SEND), AtomTerm.of(""), caller);
			write(c, TupleTerm.of(IntegerTerm.of(MONITOR_EXIT), AtomTerm.of("server"), caller, reference,
					AtomTerm.of("noproc")), null);
			c.awaitRead();
			assertThat(answer).isNotDone();
			write(b, send, TupleTerm.of(reference, AtomTerm.of("right")));
			assertThat(answer).succeedsWithin(Duration.ofSeconds(15)).isEqualTo(AtomTerm.of("right"));
		}
	}

	@Test
	void whenHandshakeStallsShouldCloseConnection() throws Exception {
		try (TestNode a = start(10, 10);
				RawLink silent = RawLink.connect(a.node().port());
				RawLink slow = RawLink.connect(a.node().port())) {
			slow.output().writeShort(50);
			slow.output().writeByte('N');
			assertThat(silent.isEnded()).isTrue();
			assertThat(slow.isEnded()).isTrue();
		}
	}

	private TestNode start(int links, int calls) throws Exception {
		return start(links, calls, false);
	}

	private TestNode start(int links, int calls, boolean open) throws Exception {
		return TestNode.start(this.epmdPort, "a@127.0.0.1", (options) -> {
			options.limits(new DistributionLimits(1024 * 1024, 100, 1024 * 1024, 1024 * 1024, 8 * 1024 * 1024, links, 4,
					16, 10, calls));
			if (open) {
				options.open().cookies(Cookie.WELL_KNOWN);
			}
		});
	}

	private static RawLink open(TestNode node, String name) throws IOException {
		return RawLink.open(node.node().port(), name + "@127.0.0.1", 77, node.name());
	}

	private static RawLink guest(TestNode node, String name) throws IOException {
		return RawLink.open(node.node().port(), MemoryPeer.node(name + "@127.0.0.1", MemoryPeer.OTP_28_FLAGS, 77),
				node.name(), Cookie.WELL_KNOWN);
	}

	private static CompletableFuture<Term> call(TestNode node, Duration timeout) {
		return node.node().call(B, "server", AtomTerm.of("question"), timeout);
	}

	private static void assertCallFails(CompletableFuture<Term> answer, CallException.Reason reason) {
		assertThat(answer).failsWithin(Duration.ofSeconds(15))
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(CallException.class,
					(exception) -> assertThat(exception.getReason()).isEqualTo(reason));
	}

	/**
	 * Read frames until a control message with the given operation arrives.
	 */
	private static TupleTerm read(DataInputStream input, int operation) throws IOException {
		while (true) {
			byte[] frame = new byte[input.readInt()];
			input.readFully(frame);
			if (frame.length > 0) {
				ByteBuffer terms = ByteBuffer.wrap(frame, 1, frame.length - 1);
				TupleTerm control = (TupleTerm) new TermDecoder(TermLimits.DEFAULTS).decode(terms);
				if (control.get(0).equals(IntegerTerm.of(operation))) {
					return control;
				}
			}
		}
	}

	private static void write(RawLink link, TupleTerm control, Term message) throws IOException {
		TermEncoder encoder = new TermEncoder().write(control);
		ByteBuffer terms = ((message != null) ? encoder.write(message) : encoder).asBuffer();
		byte[] frame = new byte[1 + terms.remaining()];
		frame[0] = PASS_THROUGH;
		terms.get(frame, 1, frame.length - 1);
		link.output().writeInt(frame.length);
		link.output().write(frame);
	}

}
