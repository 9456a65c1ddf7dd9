package io.macula.gossip.distribution.handshake;

import java.util.List;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeMessages.Challenge;

/**
 * The connecting side of the distribution handshake, version 6. Call the methods in
 * order: send the name and read the status, read the challenge, then respond with a
 * counter-challenge and verify the acknowledgement. Not thread-safe.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake".
 */
public final class ConnectingHandshake {

	private final HandshakeChannel channel;

	private final HandshakeNode self;

	private final NodeName peer;

	private final Challenges challenges;

	/**
	 * Create a handshake.
	 * @param channel carries the messages
	 * @param self this node's identity
	 * @param peer the expected remote node
	 * @param challenges this node's outstanding challenges
	 */
	public ConnectingHandshake(HandshakeChannel channel, HandshakeNode self, NodeName peer, Challenges challenges) {
		this.channel = channel;
		this.self = self;
		this.peer = peer;
		this.challenges = challenges;
	}

	/**
	 * Send this node's name and read the status.
	 * @return {@code OK}, {@code OK_SIMULTANEOUS} or {@code ALIVE}; the last means that
	 * the remote node already has a link to this one, and must be told whether it is dead
	 * @throws HandshakeException if the handshake cannot continue
	 */
	public HandshakeStatus sendName() throws HandshakeException {
		this.channel.write(HandshakeMessages.name(this.self));
		String text = HandshakeMessages.readStatus(this.channel.read("status"));
		HandshakeStatus status = HandshakeStatus.of(text);
		if (status == HandshakeStatus.OK || status == HandshakeStatus.OK_SIMULTANEOUS
				|| status == HandshakeStatus.ALIVE) {
			return status;
		}
		if (status == HandshakeStatus.NOK) {
			throw new HandshakeException(Reason.SIMULTANEOUS,
					"the remote node is connecting to this node at the same time");
		}
		if (status == HandshakeStatus.NOT_ALLOWED) {
			throw new HandshakeException(Reason.NOT_ALLOWED,
					"the remote node rejected %s (status not_allowed): its settings exclude this name or require encryption, or another live node uses it. Its log has the reason"
						.formatted(this.self.name()));
		}
		throw new HandshakeException(Reason.MALFORMED,
				(text.startsWith("named:")) ? "the remote node assigned a dynamic name that was not requested"
						: "the remote node sent an unknown status of %d bytes".formatted(text.length()));
	}

	/**
	 * Respond to the status {@code ALIVE}.
	 * @param dead whether the remote node's existing link is dead
	 * @throws HandshakeException if the link is alive, which ends the handshake
	 */
	public void respondToAlive(boolean dead) throws HandshakeException {
		this.channel.write(HandshakeMessages.status((dead) ? HandshakeStatus.TRUE : HandshakeStatus.FALSE));
		if (!dead) {
			throw new HandshakeException(Reason.ALREADY_CONNECTED, "the two nodes are already linked");
		}
	}

	/**
	 * Read the challenge.
	 * @return the challenge and the identity that the remote node claims, not yet
	 * authenticated
	 * @throws HandshakeException if a different node responded, or the node is
	 * incompatible
	 */
	public Challenge readChallenge() throws HandshakeException {
		Challenge challenge = HandshakeMessages.readChallenge(this.channel.read("challenge"));
		HandshakeNode node = challenge.node();
		if (!node.name().equals(this.peer)) {
			throw HandshakeException.nameMismatch(node.name());
		}
		List<String> missing = DistributionFlags.missing(node.flags());
		if (!missing.isEmpty()) {
			throw new HandshakeException(Reason.MISSING_FLAGS,
					"the remote node lacks capabilities that are mandatory since OTP 25: %s"
						.formatted(String.join(", ", missing)));
		}
		return challenge;
	}

	/**
	 * Respond to the challenge, and verify that the remote node knows the same cookie.
	 * @param challenge the remote node's challenge
	 * @param cookie the cookie
	 * @throws HandshakeException if the remote node has another cookie, or has reflected
	 * one of this node's challenges
	 */
	public void authenticate(Challenge challenge, Cookie cookie) throws HandshakeException {
		this.challenges.check(challenge.number());
		int ourChallenge = this.challenges.issue();
		try {
			this.channel.write(HandshakeMessages.reply(ourChallenge, cookie.digest(challenge.number())));
			if (!cookie.verify(ourChallenge, readAck())) {
				throw new HandshakeException(Reason.WRONG_COOKIE, HandshakeException.COOKIES_DIFFER
						+ ": the remote node's challenge response was made with another cookie");
			}
		}
		finally {
			this.challenges.end(ourChallenge);
		}
	}

	// A node that rejects the digest sends no error; it closes the connection
	private byte[] readAck() throws HandshakeException {
		try {
			return HandshakeMessages.readAck(this.channel.read("challenge acknowledgement"));
		}
		catch (HandshakeException ex) {
			if (ex.getReason() == Reason.CLOSED) {
				throw new HandshakeException(Reason.WRONG_COOKIE,
						HandshakeException.COOKIES_DIFFER
								+ ", or the remote node rejected this node (see its log): it closed the "
								+ "connection after the challenge response",
						ex);
			}
			throw ex;
		}
	}

}
