package io.macula.gossip.etf;

/**
 * A 64-bit IEEE 754 float. It is always finite, because Erlang has neither infinity nor
 * NaN. As in OTP 27 and later, 0.0 and -0.0 are not equal.
 * <p>
 * Source: ERTS User's Guide, External Term Format, NEW_FLOAT_EXT and FLOAT_EXT.
 *
 * @param value the number
 */
public record FloatTerm(double value) implements Term {

	/**
	 * Create a float.
	 * @throws IllegalArgumentException if the number is infinite or NaN
	 */
	public FloatTerm {
		if (!Double.isFinite(value)) {
			throw new IllegalArgumentException("Erlang cannot represent the float " + value);
		}
	}

	/**
	 * Return the term for the given number.
	 * @param value the number
	 * @return the term
	 * @throws IllegalArgumentException if the number is infinite or NaN
	 */
	public static FloatTerm of(double value) {
		return new FloatTerm(value);
	}

	@Override
	public Object toJava() {
		return this.value;
	}

	@Override
	public String toString() {
		return Notation.of(this);
	}

}
