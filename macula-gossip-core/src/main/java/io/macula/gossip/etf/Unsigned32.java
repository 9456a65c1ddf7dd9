package io.macula.gossip.etf;

/**
 * Checks that a field of an Erlang pid, port or reference fits in an unsigned 32-bit
 * integer.
 */
final class Unsigned32 {

	private static final long MAX = 0xFFFF_FFFFL;

	private Unsigned32() {
	}

	static void check(String name, long value) {
		if (value < 0 || value > MAX) {
			throw new IllegalArgumentException("The " + name + " is " + value + "; it must be from 0 to " + MAX);
		}
	}

}
