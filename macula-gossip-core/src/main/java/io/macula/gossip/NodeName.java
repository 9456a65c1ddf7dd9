package io.macula.gossip;

/**
 * Name of a node, in Erlang's {@code name@host} format. Immutable and always valid: a
 * name has exactly one {@code @} with text on both sides and at most {@value #MAX_LENGTH}
 * characters. It contains no control, format or space characters, and no {@code |}, which
 * terminates a name on the wire.
 *
 * @param value the whole name, {@code name@host}
 */
public record NodeName(String value) implements Comparable<NodeName> {

	/**
	 * Maximum length of a name in Unicode code points, which is Erlang's limit for an
	 * atom.
	 */
	public static final int MAX_LENGTH = 255;

	/**
	 * Create a name.
	 * @param value the whole name, {@code name@host}
	 * @throws IllegalArgumentException if it is not a valid name
	 */
	public NodeName {
		if (!isValid(value)) {
			throw new IllegalArgumentException(
					"'%s' is not a node name: write name@host, with at most %d characters and no space, control character or '|'"
						.formatted(printable(value), MAX_LENGTH));
		}
	}

	/**
	 * Create a name from the given string.
	 * @param value the whole name, {@code name@host}
	 * @return the name
	 * @throws IllegalArgumentException if it is not a valid name
	 */
	public static NodeName of(String value) {
		return new NodeName(value);
	}

	/**
	 * Return whether the given string is a valid name.
	 * @param value the string to check
	 * @return whether {@link #of(String)} would accept it
	 */
	public static boolean isValid(String value) {
		int at = value.indexOf('@');
		if (at <= 0 || at == value.length() - 1 || value.indexOf('@', at + 1) != -1) {
			return false;
		}
		return value.codePointCount(0, value.length()) <= MAX_LENGTH
				&& value.codePoints().allMatch(NodeName::isAllowed);
	}

	/**
	 * Return whether the given character is allowed in a name. The {@code @} separator
	 * counts as allowed.
	 * @param codePoint the character
	 * @return whether the character is allowed
	 */
	public static boolean isAllowed(int codePoint) {
		return switch (Character.getType(codePoint)) {
			case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.SPACE_SEPARATOR,
					Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
				false;
			default -> codePoint != '|';
		};
	}

	/**
	 * Return the part before the {@code @}.
	 * @return the part before the {@code @}
	 */
	public String localPart() {
		return this.value.substring(0, this.value.indexOf('@'));
	}

	/**
	 * Return the part after the {@code @}: a host name or an address.
	 * @return the part after the {@code @}
	 */
	public String host() {
		return this.value.substring(this.value.indexOf('@') + 1);
	}

	@Override
	public int compareTo(NodeName other) {
		return this.value.compareTo(other.value);
	}

	@Override
	public String toString() {
		return this.value;
	}

	private static String printable(String value) {
		StringBuilder printable = new StringBuilder();
		value.codePoints()
			.limit(MAX_LENGTH)
			.forEach((codePoint) -> printable
				.appendCodePoint((isAllowed(codePoint) || codePoint == '|' || codePoint == ' ') ? codePoint : '?'));
		return printable.toString();
	}

}
