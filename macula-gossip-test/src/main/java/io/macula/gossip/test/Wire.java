package io.macula.gossip.test;

import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TermLimits;

/**
 * Copies messages by encoding and decoding them, as a real link does. A sender that later
 * modifies a message does not affect the receiver.
 */
final class Wire {

	private static final TermDecoder DECODER = new TermDecoder(
			new TermLimits(TermLimits.MAX_DEPTH, Integer.MAX_VALUE, TermLimits.MAX_BYTES), true);

	private Wire() {
	}

	/**
	 * Return the message as the receiver would decode it.
	 * @param message the message to send
	 * @return a copy
	 * @throws IllegalArgumentException if it cannot be sent
	 */
	static Term carry(Term message) {
		try {
			return DECODER.decode(TermEncoder.encode(message));
		}
		catch (MalformedTermException ex) {
			throw new IllegalArgumentException("The message cannot be sent", ex);
		}
	}

}
