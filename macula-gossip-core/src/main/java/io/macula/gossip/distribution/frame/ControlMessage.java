package io.macula.gossip.distribution.frame;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * The content of one frame: a control tuple and, for some operations, a payload.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Protocol between Connected
 * Nodes".
 *
 * @param operation the tuple's first element, an {@link Operation} code
 * @param control the control tuple
 * @param payload the undecoded payload, or {@code null}
 */
public record ControlMessage(int operation, TupleTerm control, @Nullable ByteBuffer payload) {

	/**
	 * The type byte of every message when no distribution header was negotiated.
	 */
	private static final int PASS_THROUGH = 112;

	/**
	 * The tag of a compressed term. It follows the version byte and precedes the size.
	 */
	private static final byte COMPRESSED = 80;

	private static final int COMPRESSED_HEADER = 6;

	private static final byte VERSION = (byte) 131;

	/**
	 * The version byte and the small tuple tag, which the arity follows.
	 */
	private static final short SMALL_TUPLE = (short) (131 << 8 | 104);

	private static final int TUPLE_HEADER = 3;

	/**
	 * Enough bytes to decode a message's sender, even with the longest names.
	 */
	private static final int BEGINNING_BYTES = 4096;

	public static ControlMessage read(ByteBuffer bytes, TermDecoder decoder) throws IOException {
		int type = bytes.get() & 0xFF;
		if (type != PASS_THROUGH) {
			throw new ProtocolException("the message type is %d, expected %d".formatted(type, PASS_THROUGH));
		}
		if (!(decoder.decode(bytes) instanceof TupleTerm control) || control.size() == 0
				|| !(control.get(0) instanceof IntegerTerm operation) || !operation.isLong()) {
			throw new ProtocolException("the message does not begin with a control tuple");
		}
		return new ControlMessage((int) operation.longValue(), control, (bytes.hasRemaining()) ? bytes.slice() : null);
	}

	public static byte[] write(TupleTerm control, @Nullable Term payload) {
		TermEncoder encoder = new TermEncoder((byte) PASS_THROUGH).write(control);
		return ((payload != null) ? encoder.write(payload) : encoder).take();
	}

	/**
	 * Return the recipient of the message. Local processes have no aliases and cannot be
	 * made to exit, so such signals have no recipient.
	 * @return the pid or registered name, or {@code null} if the message cannot be for a
	 * local process
	 * @throws ProtocolException if the control tuple is malformed
	 */
	public @Nullable Term target() throws ProtocolException {
		return switch (this.operation) {
			case Operation.SEND, Operation.SEND_TT, Operation.SEND_SENDER, Operation.SEND_SENDER_TT -> pid(2);
			case Operation.REG_SEND, Operation.REG_SEND_TT -> atom(3);
			case Operation.ALTACT_SIG_SEND -> {
				long flags = number(1);
				if ((flags & (SignalFlags.EXIT | SignalFlags.ALIAS)) != 0) {
					yield null;
				}
				yield ((flags & SignalFlags.NAME) != 0) ? atom(3) : pid(3);
			}
			default -> null;
		};
	}

	public Term get(int index) throws ProtocolException {
		if (index >= this.control.size()) {
			throw new ProtocolException(
					"the control tuple of operation %d has %d elements".formatted(this.operation, this.control.size()));
		}
		return this.control.get(index);
	}

	public PidTerm pid(int index) throws ProtocolException {
		return element(index, PidTerm.class);
	}

	public AtomTerm atom(int index) throws ProtocolException {
		return element(index, AtomTerm.class);
	}

	public ReferenceTerm reference(int index) throws ProtocolException {
		return element(index, ReferenceTerm.class);
	}

	public long number(int index) throws ProtocolException {
		IntegerTerm number = element(index, IntegerTerm.class);
		if (!number.isLong()) {
			throw new ProtocolException(
					"element %d of the control tuple of operation %d is too large".formatted(index, this.operation));
		}
		return number.longValue();
	}

	/**
	 * Decode the payload.
	 * @param decoder the decoder to use
	 * @return the payload
	 * @throws IOException if the payload is missing or is not a valid term
	 */
	public Term message(TermDecoder decoder) throws IOException {
		return decoder.decode(bytes().duplicate());
	}

	/**
	 * Return the payload's size for memory accounting.
	 * @return the size in bytes, plus the inflated size if the payload is compressed
	 * @throws ProtocolException if there is no payload
	 */
	public long messageBytes() throws ProtocolException {
		ByteBuffer bytes = bytes();
		boolean compressed = bytes.remaining() >= COMPRESSED_HEADER && bytes.get(1) == COMPRESSED;
		return bytes.remaining() + ((compressed) ? Integer.toUnsignedLong(bytes.getInt(2)) : 0);
	}

	/**
	 * Decode the first elements of a tuple payload that cannot be decoded in full.
	 * @param size the expected arity
	 * @param count the number of elements to decode
	 * @param decoder the decoder to use
	 * @return the elements, or an empty list if the payload is not such a tuple
	 * @throws ProtocolException if there is no payload
	 */
	public List<Term> beginning(int size, int count, TermDecoder decoder) throws ProtocolException {
		ByteBuffer bytes = ByteBuffer.allocate(Math.min(bytes().remaining(), BEGINNING_BYTES));
		bytes.put(bytes().slice().limit(bytes.capacity())).flip();
		if (bytes.remaining() < TUPLE_HEADER || bytes.getShort() != SMALL_TUPLE || bytes.get() != size) {
			return List.of();
		}
		List<Term> elements = new ArrayList<>();
		try {
			while (elements.size() < count) {
				// A standalone term must begin with the version byte
				int start = bytes.position() - 1;
				elements.add(decoder.decode(bytes.put(start, VERSION).position(start)));
			}
			return elements;
		}
		catch (MalformedTermException ex) {
			return List.of();
		}
	}

	private ByteBuffer bytes() throws ProtocolException {
		if (this.payload == null) {
			throw new ProtocolException("operation %d has no payload".formatted(this.operation));
		}
		return this.payload;
	}

	private <T extends Term> T element(int index, Class<T> type) throws ProtocolException {
		Term element = get(index);
		if (!type.isInstance(element)) {
			throw new ProtocolException("element %d of the control tuple of operation %d is not of type %s"
				.formatted(index, this.operation, type.getSimpleName()));
		}
		return type.cast(element);
	}

}
