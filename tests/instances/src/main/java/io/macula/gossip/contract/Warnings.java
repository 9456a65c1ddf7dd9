package io.macula.gossip.contract;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the starter's warnings in a log.
 */
public final class Warnings {

	private Warnings() {
	}

	public static List<String> in(CharSequence log) {
		return log.toString()
			.lines()
			.filter(Pattern.compile(" (WARN|ERROR) .*\\] io?\\.m(acula)?\\.g").asPredicate())
			.toList();
	}

}
