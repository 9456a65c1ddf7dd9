package io.macula.gossip.message;

/**
 * Limits the number of JSON values in one message, so that a small message cannot expand
 * into a large object graph: two bytes of JSON make an object that takes fifty. The count
 * assumes strict JSON. Not thread-safe.
 */
final class JsonBudget {

	/**
	 * Maximum number of values. They take about 60 MB at worst.
	 */
	static final int MAX_VALUES = 1_000_000;

	private int values;

	/**
	 * Count the values of a JSON document.
	 * @return whether the total is within the limit and the document is UTF-8
	 */
	boolean add(byte[] json) {
		boolean inString = false;
		for (int index = 0; index < json.length; index++) {
			byte next = json[index];
			if (next == 0) {
				// UTF-16 or UTF-32, where each structural character has a zero byte
				return false;
			}
			if (next == '"') {
				inString = !inString;
			}
			else if (inString) {
				// An escaped character does not end the string
				index += (next == '\\') ? 1 : 0;
			}
			else if (next == ',' || next == ':' || next == '[' || next == '{') {
				this.values++;
			}
		}
		return this.values <= MAX_VALUES;
	}

}
