package io.macula.gossip.etf;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * A bit string whose length is not a multiple of 8 bits. A whole number of bytes is a
 * {@link BinaryTerm}.
 * <p>
 * Source: ERTS User's Guide, External Term Format, BIT_BINARY_EXT.
 */
public final class BitStringTerm implements Term {

	private final byte[] bytes;

	private final int lastBits;

	private BitStringTerm(byte[] bytes, int lastBits) {
		this.bytes = bytes;
		this.lastBits = lastBits;
	}

	/**
	 * Return a bit string.
	 * @param bytes the bytes, at least one, which are copied; only the upper
	 * {@code lastBits} bits of the last byte are used
	 * @param lastBits the number of bits used in the last byte, 1 to 7
	 * @return the bit string
	 * @throws IllegalArgumentException if {@code bytes} is empty or {@code lastBits} is
	 * out of range
	 */
	public static BitStringTerm of(byte[] bytes, int lastBits) {
		if (bytes.length == 0) {
			throw new IllegalArgumentException("A bit string must have at least one byte; use an empty binary instead");
		}
		if (lastBits < 1 || lastBits > 7) {
			throw new IllegalArgumentException("The last byte of a bit string has 1 to 7 bits, not " + lastBits);
		}
		byte[] copy = bytes.clone();
		// Unused bits say nothing; cleared, equal bit strings have equal bytes
		copy[copy.length - 1] &= (byte) (0xFF << (8 - lastBits));
		return new BitStringTerm(copy, lastBits);
	}

	/**
	 * Return the number of bits used in the last byte.
	 * @return 1 to 7
	 */
	public int lastBits() {
		return this.lastBits;
	}

	/**
	 * Return the bytes. The unused bits of the last byte are 0.
	 * @return a copy, of at least one byte
	 */
	public byte[] bytes() {
		return this.bytes.clone();
	}

	byte[] sharedBytes() {
		return this.bytes;
	}

	@Override
	public Object toJava() {
		return this;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof BitStringTerm bits && this.lastBits == bits.lastBits
				&& Arrays.equals(this.bytes, bits.bytes);
	}

	@Override
	public int hashCode() {
		return 31 * Arrays.hashCode(this.bytes) + this.lastBits;
	}

	@Override
	public String toString() {
		return Notation.of(this);
	}

}
