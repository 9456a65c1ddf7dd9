package io.macula.gossip.distribution.handshake;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ConnectingHandshake} and {@link AcceptingHandshake}, connected to each
 * other in memory.
 */
@Timeout(30)
class HandshakeTests {

	private static final HandshakeNode A = MemoryPeer.node("a@host", DistributionFlags.OURS, 7);

	private static final HandshakeNode B = MemoryPeer.node("b@host",
			DistributionFlags.OURS | DistributionFlags.PUBLISHED, 4294967295L);

	private static final Cookie ONE = Cookie.of("one");

	private static final Cookie TWO = Cookie.of("two");

	private final FixedAdmission admission = new FixedAdmission(HandshakeStatus.OK);

	@ParameterizedTest
	@ValueSource(ints = { 2, 4 })
	void whenCookiesMatchShouldAuthenticateBothSides(int headerLength) throws Exception {
		Pair pair = pair(headerLength, "b@host", ONE, List.of(ONE), this.admission, true);
		assertThat(pair.connecting().get()).isEqualTo(B);
		assertThat(pair.accepting().get()).isEqualTo(A);
		assertThat(this.admission.claims()).hasValue(1);
	}

	@Test
	void handshakeShouldSucceedWhenAnyAcceptedCookieMatches() throws Exception {
		Pair pair = pair(2, "b@host", TWO, List.of(ONE, TWO), this.admission, true);
		assertThat(pair.connecting().get()).isEqualTo(B);
		pair.accepting().get();
	}

	@Test
	void whenCookiesDifferShouldReportWrongCookieOnBothSides() throws Exception {
		Pair pair = pair(2, "b@host", TWO, List.of(ONE), this.admission, true);
		assertThatFails(pair.accepting(), Reason.WRONG_COOKIE, "made with another cookie");
		assertThatFails(pair.connecting(), Reason.WRONG_COOKIE, "cookies differ");
		assertThat(this.admission.claims()).hasValue(0);
	}

	@Test
	void handshakeShouldFailWhenTheAcceptingNodeHasAnUnexpectedName() throws Exception {
		Pair pair = pair(2, "c@host", ONE, List.of(ONE), this.admission, true);
		assertThatFails(pair.connecting(), Reason.NAME_MISMATCH, "b@host");
		assertThatFails(pair.accepting(), Reason.CLOSED, "challenge response");
	}

	@Test
	void handshakeShouldFailOnBothSidesWhenASimultaneousConnectionIsRefused() throws Exception {
		Pair pair = pair(2, "b@host", ONE, List.of(ONE), new FixedAdmission(HandshakeStatus.NOK), true);
		assertThatFails(pair.connecting(), Reason.SIMULTANEOUS, "remote node is connecting");
		assertThatFails(pair.accepting(), Reason.SIMULTANEOUS, "this node is connecting");
	}

	@ParameterizedTest
	@EnumSource(names = { "OK", "OK_SIMULTANEOUS", "ALIVE" })
	void handshakeShouldCompleteForEveryStatusThatAllowsTheConnection(HandshakeStatus status) throws Exception {
		Pair pair = pair(2, "b@host", ONE, List.of(ONE), new FixedAdmission(status), true);
		assertThat(pair.connecting().get()).isEqualTo(B);
		pair.accepting().get();
	}

	@Test
	void handshakeShouldFailOnBothSidesWhenTheNodesAreAlreadyLinked() throws Exception {
		Pair pair = pair(2, "b@host", ONE, List.of(ONE), new FixedAdmission(HandshakeStatus.ALIVE), false);
		assertThatFails(pair.connecting(), Reason.ALREADY_CONNECTED, "already linked");
		assertThatFails(pair.accepting(), Reason.ALREADY_CONNECTED, "already linked");
	}

	@Test
	void whenNodeIsNotAllowedShouldReportRefusalOnBothSides() throws Exception {
		Pair pair = pair(2, "b@host", ONE, List.of(ONE), new FixedAdmission(HandshakeStatus.NOT_ALLOWED), true);
		assertThatFails(pair.connecting(), Reason.NOT_ALLOWED, "a@host (status not_allowed)");
		assertThatFails(pair.accepting(), Reason.NOT_ALLOWED, "not for the test");
	}

	private static void assertThatFails(CompletableFuture<?> side, Reason reason, String messagePart) {
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> side.get(20, TimeUnit.SECONDS))
			.havingCause()
			.isInstanceOfSatisfying(HandshakeException.class, (ex) -> assertThat(ex.getReason()).isEqualTo(reason))
			.withMessageContaining(messagePart);
	}

	private static Pair pair(int headerLength, String dialled, Cookie cookie, List<Cookie> accepted,
			FixedAdmission admission, boolean oldLinkDead) throws Exception {
		PipedInputStream toAcceptor = new PipedInputStream(4096);
		PipedInputStream toConnector = new PipedInputStream(4096);
		PipedOutputStream fromConnector = new PipedOutputStream(toAcceptor);
		PipedOutputStream fromAcceptor = new PipedOutputStream(toConnector);
		Deadline deadline = Deadline.after(Duration.ofSeconds(10));
		ConnectingHandshake connecting = new ConnectingHandshake(
				new HandshakeChannel(toConnector, fromConnector, headerLength, deadline), A, NodeName.of(dialled),
				new Challenges());
		AcceptingHandshake accepting = new AcceptingHandshake(
				new HandshakeChannel(toAcceptor, fromAcceptor, headerLength, deadline), B, accepted, new Challenges());
		return new Pair(MemoryPeer.async(() -> {
			try (fromConnector) {
				return MemoryPeer.connect(connecting, cookie, oldLinkDead);
			}
		}), MemoryPeer.async(() -> {
			try (fromAcceptor) {
				return admission.admit(accepting);
			}
		}));
	}

	/**
	 * The results of the two sides of a handshake.
	 *
	 * @param connecting the result of the connecting side
	 * @param accepting the result of the accepting side
	 */
	private record Pair(CompletableFuture<HandshakeNode> connecting, CompletableFuture<HandshakeNode> accepting) {

	}

}
