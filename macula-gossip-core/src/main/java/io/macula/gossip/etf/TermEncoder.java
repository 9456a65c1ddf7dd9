package io.macula.gossip.etf;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * Encodes a sequence of terms into a growable buffer. It uses the smallest encodings that
 * OTP 25 and all later releases can read: UTF-8 atoms, 32-bit creations, and V4_PORT_EXT
 * only for a port whose number exceeds the 28 bits of NEW_PORT_EXT.
 * <p>
 * The output matches OTP's {@code term_to_binary} with three exceptions, none of which
 * affects the decoded value: a list of bytes is a LIST_EXT, never a STRING_EXT; atoms are
 * in UTF-8, which OTP itself uses only from version 26; and map entries are written in
 * the term's order. The output is never compressed.
 * <p>
 * An encoder is not thread-safe.
 * <p>
 * Source: ERTS User's Guide, chapter "External Term Format".
 */
public final class TermEncoder {

	private final TermOutput output = new TermOutput();

	private final PlainWriter plain = new PlainWriter(this.output);

	/**
	 * Create an encoder.
	 */
	public TermEncoder() {
	}

	/**
	 * Create an encoder whose output begins with a prefix byte.
	 * @param first the byte to write before the terms
	 */
	public TermEncoder(byte first) {
		this.output.writeByte(first);
	}

	/**
	 * Encode one term, beginning with the version byte 131.
	 * @param term the term
	 * @return the bytes
	 * @throws IllegalArgumentException if values are nested deeper than
	 * {@link TermLimits#MAX_DEPTH}
	 */
	public static byte[] encode(Term term) {
		return new TermEncoder().write(term).take();
	}

	/**
	 * Write a term preceded by the version byte 131.
	 * @param term the term
	 * @return this encoder
	 * @throws IllegalArgumentException if values are nested deeper than
	 * {@link TermLimits#MAX_DEPTH}; in that case nothing is written
	 */
	public TermEncoder write(Term term) {
		int size = this.output.size();
		boolean written = false;
		try {
			this.output.writeByte(Tag.VERSION);
			write(term, 0);
			written = true;
		}
		finally {
			if (!written) {
				this.output.truncate(size);
			}
		}
		return this;
	}

	/**
	 * Return the number of bytes written since creation or the last {@link #clear()}.
	 * @return the number of bytes, 0 or more
	 */
	public int size() {
		return this.output.size();
	}

	/**
	 * Return the written bytes.
	 * @return a copy
	 */
	public byte[] toByteArray() {
		return this.output.toByteArray();
	}

	/**
	 * Return the written bytes and reset this encoder. Copies less than
	 * {@link #toByteArray()}.
	 * @return the bytes
	 */
	public byte[] take() {
		return this.output.take();
	}

	/**
	 * Return the written bytes without copying them.
	 * @return a read-only buffer, valid until this encoder is used again
	 */
	public ByteBuffer asBuffer() {
		return this.output.asBuffer();
	}

	/**
	 * Discard the written bytes and keep the buffer for reuse.
	 * @return this encoder
	 */
	public TermEncoder clear() {
		this.output.truncate(0);
		return this;
	}

	private void write(Term term, int depth) {
		if (term instanceof TupleTerm tuple) {
			checkDepth(depth);
			this.output.writeSize(Tag.SMALL_TUPLE_EXT, Tag.LARGE_TUPLE_EXT, tuple.size());
			for (Term element : tuple.elements()) {
				write(element, depth + 1);
			}
		}
		else if (term instanceof ListTerm list && !list.elements().isEmpty()) {
			checkDepth(depth);
			writeList(list, depth + 1);
		}
		else if (term instanceof MapTerm map) {
			checkDepth(depth);
			this.output.writeByte(Tag.MAP_EXT);
			this.output.writeInt(map.size());
			for (Map.Entry<Term, Term> entry : map.entries()) {
				write(entry.getKey(), depth + 1);
				write(entry.getValue(), depth + 1);
			}
		}
		else {
			this.plain.write(term);
		}
	}

	private void writeList(ListTerm list, int depth) {
		this.output.writeByte(Tag.LIST_EXT);
		this.output.writeInt(list.elements().size());
		if (!writeBinaries(list.elements())) {
			for (Term element : list.elements()) {
				write(element, depth);
			}
		}
		Term tail = list.tail();
		write((tail != null) ? tail : ListTerm.EMPTY, depth);
	}

	/**
	 * Write a list's elements if all are binaries, as in a batch of events. The buffer
	 * then grows only once.
	 */
	private boolean writeBinaries(List<Term> elements) {
		long bytes = 0;
		for (Term element : elements) {
			if (!(element instanceof BinaryTerm binary)) {
				return false;
			}
			bytes += 1 + Integer.BYTES + binary.length();
		}
		// With the end of the list
		this.output.grow(Math.toIntExact(bytes + 1));
		for (Term element : elements) {
			this.plain.writeBinary((BinaryTerm) element);
		}
		return true;
	}

	private static void checkDepth(int depth) {
		if (depth >= TermLimits.MAX_DEPTH) {
			throw new IllegalArgumentException("Values are nested deeper than " + TermLimits.MAX_DEPTH);
		}
	}

}
