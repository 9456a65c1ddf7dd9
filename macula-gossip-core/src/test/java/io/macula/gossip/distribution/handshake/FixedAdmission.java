package io.macula.gossip.distribution.handshake;

import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.distribution.handshake.AcceptingHandshake.Authentication;

/**
 * Runs the accepting side of a handshake, and gives every connecting node the same
 * handshake status, such as {@code ok} or {@code not_allowed}.
 *
 * @param status the status to send
 * @param claims a counter of the connecting nodes that have authenticated successfully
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
