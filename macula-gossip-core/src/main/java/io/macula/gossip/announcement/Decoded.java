package io.macula.gossip.announcement;

import io.macula.gossip.NodeName;

/**
 * The result of decoding a datagram.
 */
public sealed interface Decoded {

	/**
	 * A node's announcement of its presence.
	 *
	 * @param node the node
	 * @param linkPort the TCP port on which it accepts links, or 0 if not announced
	 */
	record Announcement(NodeName node, int linkPort) implements Decoded {

	}

	/**
	 * A node's leave message.
	 *
	 * @param node the node
	 * @param epochMillis when it was sent by the sender's clock, in milliseconds since
	 * 1970-01-01T00:00Z
	 */
	record Leave(NodeName node, long epochMillis) implements Decoded {

	}

	/**
	 * A challenge, in which a node that has the key asks another to prove that it has it
	 * too.
	 *
	 * @param node the challenged node
	 * @param nonce the value to echo, 32 hexadecimal digits
	 * @param key the index of the local key that verified the challenge
	 */
	record Challenge(NodeName node, String nonce, int key) implements Decoded {

	}

	/**
	 * A response to a challenge, which proves that a node has the key.
	 *
	 * @param node the node
	 * @param nonce the echoed value, 32 hexadecimal digits
	 * @param port the TCP port at which it accepts links
	 * @param incarnation its incarnation, 0 to 4294967295; 0 if not reported
	 * @param key the index of the local key that verified the response; it proves nothing
	 * about the other keys
	 * @param encrypts whether the node encrypts links
	 */
	record Response(NodeName node, String nonce, int port, long incarnation, int key,
			boolean encrypts) implements Decoded {

	}

	/**
	 * The reason why a datagram was refused.
	 */
	enum Refusal implements Decoded {

		/**
		 * Not a datagram of this format.
		 */
		FOREIGN,

		/**
		 * In this format, but without a valid node name.
		 */
		MALFORMED,

		/**
		 * Not signed, although a signature is required.
		 */
		UNSIGNED,

		/**
		 * Its signature was not made with an accepted secret.
		 */
		FORGED,

		/**
		 * Authentic, but its time is too far from this node's clock.
		 */
		STALE,

		/**
		 * Authentic, but a copy of one that was accepted, or older.
		 */
		REPEATED

	}

}
