package io.macula.gossip.etf;

/**
 * Resource limits for decoding one term. A term that exceeds a limit is rejected with a
 * {@link MalformedTermException} before memory is allocated for it.
 *
 * @param depth the maximum nesting depth of tuples, lists, maps and functions, from 0
 * (none allowed) to {@value #MAX_DEPTH}; 256 by default. A higher limit needs more thread
 * stack: decoding, comparing, printing and encoding each use up to 1 KiB per level,
 * depending on how the JVM has compiled the code. The maximum fits in a default stack of
 * 1 MiB. A lower limit rejects recursive structures from other nodes, such as trees.
 * @param elements the maximum number of values in a term, including the term itself, 1 or
 * more; 100,000 by default. Each atom, number, tuple and so on counts as one, each map
 * entry as two, the tail of each list as one more, and each byte of a STRING_EXT as one.
 * A higher limit needs more heap: at worst about 300 bytes per value (30 MB at the
 * default). A lower limit rejects long lists.
 * @param bytes the maximum size of a term in bytes, from 1 to {@value #MAX_BYTES}; 16 MiB
 * by default. It applies separately to the bytes read and to the decompressed bytes. A
 * higher limit lets binaries use correspondingly more heap, and a compressed term can
 * expand to a thousand times its size, up to this limit. A lower limit rejects large
 * binaries.
 */
public record TermLimits(int depth, int elements, int bytes) {

	/**
	 * Maximum depth that can be configured, and that {@link TermEncoder} writes.
	 */
	public static final int MAX_DEPTH = 512;

	/**
	 * Maximum size that can be configured: 128 MiB. Integers of twice that size exceed
	 * the capacity of {@link java.math.BigInteger}.
	 */
	public static final int MAX_BYTES = 128 * 1024 * 1024;

	/**
	 * Default limits, suitable for a link to a cluster member.
	 */
	public static final TermLimits DEFAULTS = new TermLimits(256, 100_000, 16 * 1024 * 1024);

	/**
	 * Create limits.
	 * @throws IllegalArgumentException if a number is out of range
	 */
	public TermLimits {
		check("depth", depth, 0, MAX_DEPTH);
		check("elements", elements, 1, Integer.MAX_VALUE);
		check("bytes", bytes, 1, MAX_BYTES);
	}

	private static void check(String name, int value, int least, int most) {
		if (value < least || value > most) {
			throw new IllegalArgumentException(
					"The limit '" + name + "' is " + value + "; it must be from " + least + " to " + most);
		}
	}

}
