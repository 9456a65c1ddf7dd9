package io.macula.gossip.distribution.handshake;

import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.distribution.handshake.AcceptingHandshake.Authentication;

/**
 * Runs the accepting side of a handshake, and sends the same status to every connecting
 * node.
 *
 * @param status the status to send
 * @param claims the number of nodes that have authenticated
 */
record FixedAdmission(HandshakeStatus status, AtomicInteger claims) {

	FixedAdmission(HandshakeStatus status) {
		this(status, new AtomicInteger());
	}

	HandshakeNode admit(AcceptingHandshake handshake) throws HandshakeException {
		HandshakeNode peer = handshake.readName();
		if (this.status == HandshakeStatus.NOT_ALLOWED) {
			throw handshake.refuse("not for the test");
		}
		handshake.answer(this.status);
		Authentication authentication = handshake.challenge();
		this.claims.incrementAndGet();
		handshake.confirm(authentication);
		return peer;
	}

}
