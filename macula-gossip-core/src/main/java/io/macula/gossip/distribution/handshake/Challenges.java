package io.macula.gossip.distribution.handshake;

import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;

/**
 * The outstanding handshake challenges of a node, across all its connections. The node
 * never responds to one of its own challenges, because an attacker could reflect it to
 * obtain the correct digest. Holds at most one entry per handshake in progress.
 * Thread-safe.
 */
public final class Challenges {

	private static final SecureRandom RANDOM = new SecureRandom();

	private final Set<Integer> outstanding = new HashSet<>();

	/**
	 * Issue a challenge. The caller must pass it to {@link #end(int)} afterwards.
	 * @return an unpredictable number that is not already outstanding
	 */
	synchronized int issue() {
		int challenge = RANDOM.nextInt();
		while (!this.outstanding.add(challenge)) {
			challenge = RANDOM.nextInt();
		}
		return challenge;
	}

	/**
	 * Forget a challenge that has been answered or abandoned.
	 * @param challenge the challenge
	 */
	synchronized void end(int challenge) {
		this.outstanding.remove(challenge);
	}

	/**
	 * Check that it is safe to respond to a remote node's challenge.
	 * @param challenge the challenge
	 * @throws HandshakeException if it is one of this node's outstanding challenges
	 */
	synchronized void check(int challenge) throws HandshakeException {
		if (this.outstanding.contains(challenge)) {
			throw new HandshakeException(HandshakeException.Reason.RELAYED,
					"the remote node sent back this node's own challenge, which indicates a relay attack by a host without the cookie");
		}
	}

}
