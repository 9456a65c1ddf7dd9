package io.macula.gossip.distribution.link;

import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LinkSlot} when two nodes connect to each other at the same time. An
 * outgoing connection attempt (a dial) normally waits for an incoming handshake to end.
 * Each test starts after that wait has timed out, so both connections are in progress.
 * <p>
 * The name of a "lesser" node sorts before the local node's name, and the name of a
 * "greater" node sorts after it.
 */
class LinkSlotTests {

	private static final NodeName SELF = NodeName.of("m@host");

	private static final HandshakeNode LESSER = new HandshakeNode(NodeName.of("a@host"), 0, 1, null);

	private static final HandshakeNode GREATER = new HandshakeNode(NodeName.of("z@host"), 0, 1, null);

	private static final HandshakeNode LESSER_JAVA = new HandshakeNode(LESSER.name(), -1, 1, null);

	private final LinkSlot slot = new LinkSlot();

	private final Dial dial = new Dial(LESSER.name(), null);

	private final IncomingHandshake slow = new IncomingHandshake(LESSER.name());

	@BeforeEach
	void begin() {
		assertThat(this.slot.registerIncoming(this.slow, SELF, 0)).isEqualTo(HandshakeStatus.OK);
		this.slot.dial = this.dial;
		assertThat(this.slot.begin(this.dial, 0)).isTrue();
	}

	@Test
	void whenErlangNodeNameSortsBeforeOursShouldRefuseIncomingConnection() {
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isFalse();
	}

	@Test
	void simultaneousConnectionFromAJavaNodeShouldBeAllowedUntilWeStartAuthenticating() {
		assertThat(this.slot.isFreeFor(this.slow, LESSER_JAVA, SELF, 0)).isTrue();
		assertThat(this.dial.beginAuthentication(0)).isTrue();
		assertThat(this.slot.isFreeFor(this.slow, LESSER_JAVA, SELF, 0)).isFalse();
	}

	@Test
	void shouldAlwaysAllowAConnectionFromANodeWhoseNameSortsAfterOurs() {
		this.dial.beginAuthentication(0);
		assertThat(this.slot.isFreeFor(this.slow, GREATER, SELF, 0)).isTrue();
	}

	@Test
	void whenOurDialIsAbandonedShouldAllowIncomingConnection() {
		this.dial.yieldToPeer();
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isTrue();
	}

	@Test
	void whenDialHasEndedShouldAllowIncomingConnection() {
		this.slot.endDial();
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isTrue();
	}

	@Test
	void shouldAllowAnIncomingConnectionWhenOurDialStallsDuringAuthentication() {
		this.dial.beginAuthentication(0);
		long second = TimeUnit.SECONDS.toNanos(1);
		assertThat(this.slot.isFreeFor(this.slow, LESSER_JAVA, SELF, second)).isFalse();
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, second))
			.isEqualTo(HandshakeStatus.NOK);
		assertThat(this.slot.isFreeFor(this.slow, LESSER_JAVA, SELF, second + 1)).isTrue();
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, second + 1))
			.isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
	}

	@Test
	void whenDialHasBegunShouldNotWaitForAnEarlierIncomingHandshake() {
		assertThat(this.slot.isBlocked(this.dial)).isFalse();
	}

	@Test
	void whenJavaNodeNameSortsBeforeOursShouldDelayAuthenticatingOurDial() {
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, TimeUnit.SECONDS.toNanos(1)))
			.isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER_JAVA, SELF)).isTrue();
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER, SELF))
			.as("our outgoing handshake is not delayed if the remote node is an Erlang node")
			.isFalse();
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER_JAVA, NodeName.of("A@host"))).isFalse();
	}

}
