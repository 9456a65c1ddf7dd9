package io.macula.gossip.etf;

import java.nio.ByteBuffer;

/**
 * Decodes terms from untrusted bytes. Supports all encodings of OTP 25 to 28, and the
 * older encodings that those releases still read. Any input results in either a term or a
 * {@link MalformedTermException}, with heap and stack usage bounded by the
 * {@link TermLimits}.
 * <p>
 * Like OTP, the decoder rejects encodings that are only meaningful in another context:
 * the function encoding that OTP 23 removed (FUN_EXT), atom cache references
 * (ATOM_CACHE_REF) and terms that are local to the encoding node (LOCAL_EXT). Unlike OTP,
 * it also rejects an integer sign other than 0 or 1, and trailing bytes inside a
 * compressed term.
 * <p>
 * A decoder is stateless and thread-safe.
 * <p>
 * Source: ERTS User's Guide, chapter "External Term Format".
 */
public final class TermDecoder {

	private final TermLimits limits;

	private final boolean lasting;

	/**
	 * Create a decoder with {@link TermLimits#DEFAULTS}.
	 */
	public TermDecoder() {
		this(TermLimits.DEFAULTS);
	}

	/**
	 * Create a decoder.
	 * @param limits the resource limits for each term
	 */
	public TermDecoder(TermLimits limits) {
		this(limits, false);
	}

	/**
	 * Create a decoder.
	 * @param limits the resource limits for each term
	 * @param lasting whether the input arrays are never modified afterwards; if so, a
	 * binary that occupies at least half of its array is not copied, and keeps the whole
	 * array in memory
	 */
	public TermDecoder(TermLimits limits, boolean lasting) {
		this.limits = limits;
		this.lasting = lasting;
	}

	/**
	 * Decode the given bytes as exactly one term, beginning with the version byte 131.
	 * @param bytes the bytes
	 * @return the term
	 * @throws MalformedTermException if the bytes are not exactly one term within the
	 * limits
	 */
	public Term decode(byte[] bytes) throws MalformedTermException {
		ByteBuffer source = ByteBuffer.wrap(bytes);
		Term term = decode(source);
		if (source.hasRemaining()) {
			throw new MalformedTermException(source.position(), "",
					"unexpected bytes after the term: " + source.remaining());
		}
		return term;
	}

	/**
	 * Decode one term, beginning with the version byte 131. Other bytes may follow it,
	 * such as the message that follows the control term on a distribution link.
	 * @param source the buffer, which is read from its current position regardless of its
	 * byte order; the position is advanced past the term, or left unchanged if an
	 * exception is thrown
	 * @return the term
	 * @throws MalformedTermException if the bytes do not begin with a term within the
	 * limits
	 */
	public Term decode(ByteBuffer source) throws MalformedTermException {
		TermInput input = TermInput.of(source, this.lasting, this.limits);
		int version = input.readUnsignedByte("The version of the format");
		if (version != Tag.VERSION) {
			throw input.malformed(0, "the version of the format is " + version + ", not " + Tag.VERSION);
		}
		return decode(source, input);
	}

	private Term decode(ByteBuffer source, TermInput input) throws MalformedTermException {
		Term term = (input.nextIs(Tag.COMPRESSED)) ? decodeCompressed(input) : TermReader.read(input, this.limits);
		source.position(source.position() + input.position());
		return term;
	}

	private Term decodeCompressed(TermInput input) throws MalformedTermException {
		int offset = input.position();
		input.readUnsignedByte("A tag");
		TermInput inflated = TermInput.ofInflated(Inflation.inflate(input, offset, this.limits), this.limits);
		Term term = TermReader.read(inflated, this.limits);
		if (inflated.remaining() > 0) {
			throw inflated.malformed(inflated.position(), "unexpected bytes after the term: " + inflated.remaining());
		}
		return term;
	}

}
