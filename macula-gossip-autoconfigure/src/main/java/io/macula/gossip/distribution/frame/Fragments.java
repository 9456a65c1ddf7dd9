package io.macula.gossip.distribution.frame;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * What fragments of a frame begin with: a header of Erlang's External Term Format,
 * "Distribution Header for fragmented messages", without a reference to its atom cache.
 * Behind it is a piece of the frame as it would be in one. JVM nodes alone send them, to
 * each other: who agrees to OTP's flag for them agrees to such a header before every
 * message.
 */
public final class Fragments {

	/**
	 * How much of a frame one fragment has: with its header no more than a link may read
	 * without asking for memory, and than fits into one packet of a loopback interface.
	 */
	public static final int BYTES = 64 * 1024 - 128;

	/**
	 * What no frame begins with that is not in fragments.
	 */
	static final byte VERSION = (byte) 131;

	private static final byte FIRST = 69;

	private static final byte NEXT = 70;

	private static final int NEXT_HEADER = 2 + 2 * Long.BYTES;

	private static final int FIRST_HEADER = NEXT_HEADER + 1;

	private Fragments() {
	}

	/**
	 * Return how many fragments a frame has.
	 */
	static int count(int length) {
		return (length + BYTES - 1) / BYTES;
	}

	public static byte[] header(long sequence, long id, boolean first) {
		ByteBuffer header = ByteBuffer.allocate((first) ? FIRST_HEADER : NEXT_HEADER);
		return header.put(VERSION).put((first) ? FIRST : NEXT).putLong(sequence).putLong(id).array();
	}

	/**
	 * Read what a fragment begins with.
	 * @param input where to read
	 * @param length how many bytes the fragment has, with its header
	 * @return the header
	 * @throws IOException if there is none that can be
	 */
	static Header read(DataInputStream input, long length) throws IOException {
		if (length <= NEXT_HEADER) {
			throw new ProtocolException("a fragment is empty");
		}
		input.readByte();
		int tag = input.readByte();
		long sequence = input.readLong();
		long id = input.readLong();
		if (tag == NEXT) {
			return new Header(false, sequence, id, length - NEXT_HEADER);
		}
		int atoms = input.readByte();
		if (tag != FIRST || sequence == 0 || id < 1 || atoms != 0) {
			throw new ProtocolException(
					"invalid first fragment: tag %d, sequence %d, id %d, %d atoms".formatted(tag, sequence, id, atoms));
		}
		if (length == FIRST_HEADER) {
			throw new ProtocolException("a fragment is empty");
		}
		return new Header(true, sequence, id, length - FIRST_HEADER);
	}

	/**
	 * What a fragment says of itself.
	 *
	 * @param first whether it is the first of its frame
	 * @param sequence which frame it is of
	 * @param id how many are to come, itself among them
	 * @param size how many bytes of the frame it has, 1 or more
	 */
	record Header(boolean first, long sequence, long id, long size) {

	}

}
