package io.macula.gossip.etf;

import java.io.IOException;

/**
 * Thrown when bytes are not a valid term in the External Term Format, or when the term
 * exceeds the {@link TermLimits}. The message describes the error, its position and its
 * cause. It never includes the content of atoms or binaries, so it is safe to log.
 * <p>
 * This is an {@link IOException} because the sender of such bytes is faulty or hostile,
 * and should be handled like a broken link.
 */
public class MalformedTermException extends IOException {

	private final int offset;

	MalformedTermException(int offset, String place, String why) {
		super("Malformed term at byte " + offset + place + ": " + why);
		this.offset = offset;
	}

	/**
	 * Return the position of the error.
	 * @return the offset in bytes, 0 or more, from the start of the term (its version
	 * byte, if it has one) to the invalid part; for an error inside a compressed term,
	 * the offset refers to the decompressed bytes, and the message says so
	 */
	public int getOffset() {
		return this.offset;
	}

}
