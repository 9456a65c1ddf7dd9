package io.macula.gossip.distribution.handshake;

import java.nio.ByteBuffer;
import java.util.List;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeMessages.Reply;

/**
 * The accepting side of the distribution handshake, version 6. Call the methods in order:
 * read the name, send a status, challenge the remote node, and respond to its challenge.
 * Not thread-safe.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake".
 */
public final class AcceptingHandshake {

	private final HandshakeChannel channel;

	private final HandshakeNode self;

	private final List<Cookie> cookies;

	private final Challenges challenges;

	/**
	 * Create a handshake.
	 * @param channel carries the messages
	 * @param self this node's identity
	 * @param cookies the accepted cookies, one of which the remote node must know
	 * @param challenges this node's outstanding challenges
	 */
	public AcceptingHandshake(HandshakeChannel channel, HandshakeNode self, List<Cookie> cookies,
			Challenges challenges) {
		this.channel = channel;
		this.self = self;
		this.cookies = cookies;
		this.challenges = challenges;
	}

	/**
	 * Read the name message. A node with an unsupported protocol version is refused.
	 * @return the identity that the remote node claims, not yet authenticated
	 * @throws HandshakeException if no name arrives, or the node is incompatible
	 */
	public HandshakeNode readName() throws HandshakeException {
		ByteBuffer message = this.channel.read("name");
		if (message.get(0) == HandshakeMessages.OLD_NAME) {
			throw refuse(Reason.MISSING_FLAGS,
					"the remote node uses handshake version 5 (before OTP 23), which is not supported");
		}
		if (message.get(0) == HandshakeMessages.NAME && message.remaining() > Long.BYTES
				&& (message.getLong(1) & DistributionFlags.NAME_ME) != 0) {
			throw refuse(Reason.NOT_ALLOWED,
					"the remote node requested a dynamic name, which is not supported; start it with a name");
		}
		HandshakeNode node = HandshakeMessages.readName(message);
		List<String> missing = DistributionFlags.missing(node.flags());
		if (!missing.isEmpty()) {
			throw refuse(Reason.MISSING_FLAGS, "the remote node lacks capabilities that are mandatory since OTP 25: %s"
				.formatted(String.join(", ", missing)));
		}
		return node;
	}

	/**
	 * Refuse the remote node by sending the status {@code not_allowed}.
	 * @param description the reason
	 * @return the exception for the caller to throw
	 * @throws HandshakeException if the status cannot be sent
	 */
	public HandshakeException refuse(String description) throws HandshakeException {
		return refuse(Reason.NOT_ALLOWED, description);
	}

	private HandshakeException refuse(Reason reason, String description) throws HandshakeException {
		this.channel.write(HandshakeMessages.status(HandshakeStatus.NOT_ALLOWED));
		return new HandshakeException(reason, description);
	}

	/**
	 * Send the status in response to the name.
	 * @param status {@code OK}, {@code OK_SIMULTANEOUS}, {@code NOK} or {@code ALIVE}
	 * @throws HandshakeException if the handshake ends here: the status is {@code NOK},
	 * or the remote node also considers the existing link alive
	 */
	public void answer(HandshakeStatus status) throws HandshakeException {
		this.channel.write(HandshakeMessages.status(status));
		if (status == HandshakeStatus.NOK) {
			throw new HandshakeException(Reason.SIMULTANEOUS,
					"this node is connecting to the remote node at the same time");
		}
		if (status == HandshakeStatus.ALIVE) {
			String answer = HandshakeMessages.readStatus(this.channel.read("response to the status 'alive'"));
			if (HandshakeStatus.of(answer) != HandshakeStatus.TRUE) {
				throw new HandshakeException(Reason.ALREADY_CONNECTED, "the two nodes are already linked");
			}
		}
	}

	/**
	 * Challenge the remote node and verify its response.
	 * @return evidence that it knows an accepted cookie
	 * @throws HandshakeException if it knows none
	 */
	public Authentication challenge() throws HandshakeException {
		int ourChallenge = this.challenges.issue();
		try {
			return challenge(ourChallenge);
		}
		finally {
			this.challenges.end(ourChallenge);
		}
	}

	private Authentication challenge(int ourChallenge) throws HandshakeException {
		this.channel.write(HandshakeMessages.challenge(this.self, ourChallenge));
		Reply reply = HandshakeMessages.readReply(this.channel.read("challenge response"));
		this.challenges.check(reply.challenge());
		for (Cookie cookie : this.cookies) {
			if (cookie.verify(ourChallenge, reply.digest())) {
				return new Authentication(cookie, cookie.digest(reply.challenge()));
			}
		}
		throw new HandshakeException(Reason.WRONG_COOKIE, HandshakeException.COOKIES_DIFFER
				+ ": the remote node's challenge response was made with another cookie");
	}

	/**
	 * Complete the handshake by responding to the remote node's challenge.
	 * @param authentication the result of its authentication
	 * @throws HandshakeException if the connection has closed
	 */
	public void confirm(Authentication authentication) throws HandshakeException {
		this.channel.write(HandshakeMessages.ack(authentication.digest));
	}

	/**
	 * Evidence that the remote node knows an accepted cookie. Only {@link #challenge()}
	 * creates one.
	 */
	public static final class Authentication {

		private final Cookie cookie;

		/**
		 * The response to the remote node's challenge.
		 */
		private final byte[] digest;

		private Authentication(Cookie cookie, byte[] digest) {
			this.cookie = cookie;
			this.digest = digest;
		}

		/**
		 * Return the cookie that the remote node used.
		 * @return the cookie
		 */
		public Cookie cookie() {
			return this.cookie;
		}

	}

}
