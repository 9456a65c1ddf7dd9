package io.macula.gossip.distribution.link;

import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two connections of two nodes that cross, where ours began once it had waited for the
 * other one in vain.
 */
class LinkSlotTests {

	private static final NodeName SELF = NodeName.of("m@host");

	private static final HandshakeNode LESSER = new HandshakeNode(NodeName.of("a@host"), 0, 1, null);

	private static final HandshakeNode GREATER = new HandshakeNode(NodeName.of("z@host"), 0, 1, null);

	private static final HandshakeNode LESSER_OF_OURS = new HandshakeNode(LESSER.name(), -1, 1, null);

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
	void whenLesserPeerIsBeamNodeShouldRejectIncomingConnection() {
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isFalse();
	}

	@Test
	void whenLesserPeerIsJavaNodeShouldAllowIncomingUntilDialAuthenticates() {
		assertThat(this.slot.isFreeFor(this.slow, LESSER_OF_OURS, SELF, 0)).isTrue();
		assertThat(this.dial.beginAuthentication(0)).isTrue();
		assertThat(this.slot.isFreeFor(this.slow, LESSER_OF_OURS, SELF, 0)).isFalse();
	}

	@Test
	void whenPeerHasGreaterNameShouldAlwaysAllowIncoming() {
		this.dial.beginAuthentication(0);
		assertThat(this.slot.isFreeFor(this.slow, GREATER, SELF, 0)).isTrue();
	}

	@Test
	void whenDialHasYieldedShouldAllowIncoming() {
		this.dial.yieldToPeer();
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isTrue();
	}

	@Test
	void whenDialHasEndedShouldAllowIncoming() {
		this.slot.endDial();
		assertThat(this.slot.isFreeFor(this.slow, LESSER, SELF, 0)).isTrue();
	}

	@Test
	void whenDialAuthenticationStallsShouldAllowIncoming() {
		this.dial.beginAuthentication(0);
		long second = TimeUnit.SECONDS.toNanos(1);
		assertThat(this.slot.isFreeFor(this.slow, LESSER_OF_OURS, SELF, second)).isFalse();
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, second))
			.isEqualTo(HandshakeStatus.NOK);
		assertThat(this.slot.isFreeFor(this.slow, LESSER_OF_OURS, SELF, second + 1)).isTrue();
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, second + 1))
			.isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
	}

	@Test
	void whenDialHasAlreadyWaitedForIncomingShouldNotBlockItAgain() {
		assertThat(this.slot.isBlocked(this.dial)).isFalse();
	}

	@Test
	void whenLesserJavaNodeConnectsLaterShouldDelayDialAuthentication() {
		assertThat(this.slot.registerIncoming(new IncomingHandshake(LESSER.name()), SELF, TimeUnit.SECONDS.toNanos(1)))
			.isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER_OF_OURS, SELF)).isTrue();
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER, SELF)).as("a BEAM node has given up its own")
			.isFalse();
		assertThat(this.slot.mustDelayAuthentication(this.dial, LESSER_OF_OURS, NodeName.of("A@host"))).isFalse();
	}

}
