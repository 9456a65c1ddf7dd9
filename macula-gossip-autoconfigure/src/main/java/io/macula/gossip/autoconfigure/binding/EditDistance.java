package io.macula.gossip.autoconfigure.binding;

import java.util.stream.IntStream;

/**
 * The Levenshtein distance, for suggesting the name that a user meant.
 */
public final class EditDistance {

	private EditDistance() {
	}

	/**
	 * Return how many characters must be added, removed or replaced.
	 */
	public static int between(String first, String second) {
		int[] row = IntStream.rangeClosed(0, second.length()).toArray();
		for (int i = 1; i <= first.length(); i++) {
			int diagonal = row[0]++;
			for (int j = 1; j < row.length; j++) {
				int replaced = diagonal + ((first.charAt(i - 1) == second.charAt(j - 1)) ? 0 : 1);
				diagonal = row[j];
				row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
			}
		}
		return row[second.length()];
	}

}
