package io.macula.gossip.etf;

import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A binary: a sequence of bytes.
 * <p>
 * Source: ERTS User's Guide, External Term Format, BINARY_EXT.
 */
public final class BinaryTerm implements Term {

	private final byte[] array;

	private final int offset;

	private final int length;

	private BinaryTerm(byte[] array, int offset, int length) {
		this.array = array;
		this.offset = offset;
		this.length = length;
	}

	/**
	 * Return a binary of the given bytes.
	 * @param bytes the bytes, which are copied
	 * @return the binary
	 */
	public static BinaryTerm of(byte... bytes) {
		return wrap(bytes.clone());
	}

	/**
	 * Return a binary of the given bytes without copying them.
	 * @param bytes the bytes, which must not change while the binary is in use
	 * @return the binary
	 */
	public static BinaryTerm wrap(byte[] bytes) {
		return new BinaryTerm(bytes, 0, bytes.length);
	}

	/**
	 * Return a binary of the given text, encoded as UTF-8.
	 * @param text the text
	 * @return the binary
	 * @throws IllegalArgumentException if the text contains an unpaired surrogate
	 */
	public static BinaryTerm ofUtf8(String text) {
		return wrap(Utf8.encode(text));
	}

	static BinaryTerm within(byte[] array, int offset, int length) {
		return new BinaryTerm(array, offset, length);
	}

	/**
	 * Return the number of bytes.
	 * @return the number of bytes, 0 or more
	 */
	public int length() {
		return this.length;
	}

	/**
	 * Return the bytes.
	 * @return a copy
	 */
	public byte[] bytes() {
		return Arrays.copyOfRange(this.array, this.offset, this.offset + this.length);
	}

	/**
	 * Return the bytes without copying them.
	 * @return a read-only buffer over all the bytes
	 */
	public ByteBuffer asBuffer() {
		return ByteBuffer.wrap(this.array, this.offset, this.length).slice().asReadOnlyBuffer();
	}

	/**
	 * Return the bytes decoded as UTF-8.
	 * @return the text, or {@code null} if the bytes are not valid UTF-8
	 */
	public @Nullable String utf8() {
		return Utf8.decode(this.array, this.offset, this.length);
	}

	void write(TermOutput output) {
		output.writeBytes(this.array, this.offset, this.length);
	}

	int compareBytes(BinaryTerm other) {
		return Arrays.compareUnsigned(this.array, this.offset, this.offset + this.length, other.array, other.offset,
				other.offset + other.length);
	}

	@Override
	public Object toJava() {
		String text = utf8();
		return (text != null) ? text : bytes();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof BinaryTerm binary && this.length == binary.length && compareBytes(binary) == 0;
	}

	@Override
	public int hashCode() {
		return ByteBuffer.wrap(this.array, this.offset, this.length).hashCode();
	}

	@Override
	public String toString() {
		return Notation.of(this);
	}

}
