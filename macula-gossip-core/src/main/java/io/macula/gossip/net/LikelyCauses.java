package io.macula.gossip.net;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists the possible causes of a network failure for a message, the most likely first.
 */
public final class LikelyCauses {

	private static final String PAUSED = "one of the two nodes is paused, as in a debugger";

	private LikelyCauses() {
	}

	/**
	 * Return a sentence about a node that does not respond, without its full stop.
	 * @param linkedBefore whether the node has been linked, which makes a pause likelier
	 * than any mistake in the set-up
	 * @param causes the other causes
	 */
	public static String ofSilence(boolean linkedBefore, List<String> causes) {
		List<String> all = new ArrayList<>(causes);
		if (linkedBefore) {
			all.add(0, PAUSED);
		}
		return (all.size() == 1) ? "Likely cause: " + all.get(0) : "Likely causes: " + number(all);
	}

	/**
	 * Return the causes as {@code 1) first; 2) second}.
	 */
	public static String number(List<String> causes) {
		return IntStream.range(0, causes.size())
			.mapToObj((i) -> (i + 1) + ") " + causes.get(i))
			.collect(Collectors.joining("; "));
	}

}
