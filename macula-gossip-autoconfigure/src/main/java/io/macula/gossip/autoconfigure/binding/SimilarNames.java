package io.macula.gossip.autoconfigure.binding;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the property that an unknown name was meant to be. Names are without the prefix.
 */
final class SimilarNames {

	private static final Pattern NOT_A_LETTER = Pattern.compile("[^a-z]");

	/**
	 * Our names for the options of {@code macula_cluster_gossip} and libcluster, and for
	 * the switch that cache eviction lacks.
	 */
	private static final Map<String, String> SYNONYMS = Map.of("multicastaddr", "addr", "broadcastinterval", "interval",
			"multicastttl", "ttl", "multicastif", "interfaces", "ifaddr", "interfaces", "cacheenabled", "cache.names");

	/** A shorter part of a name matches by chance. */
	private static final int MIN_PART = 3;

	private SimilarNames() {
	}

	/**
	 * Return the real name that is nearest to a typed one, if the two resemble each
	 * other.
	 * @param typed the {@link #letters} of the typed name
	 */
	static Optional<String> nearest(String typed, Collection<String> realNames) {
		return SYNONYMS.keySet()
			.stream()
			.filter(typed::startsWith)
			.findAny()
			.map(SYNONYMS::get)
			.or(() -> realNames.stream()
				.min(Comparator.<String>comparingInt((real) -> difference(typed, real))
					.thenComparingInt((real) -> EditDistance.between(typed, letters(real))))
				.filter((real) -> resembles(typed, real)));
	}

	/**
	 * A group in common, such as {@code distribution}, is no resemblance.
	 */
	private static boolean resembles(String typed, String real) {
		String group = letters(real.substring(0, real.indexOf('.') + 1));
		if (!group.isEmpty() && typed.startsWith(group) && typed.length() >= group.length() + MIN_PART) {
			return resembles(typed.substring(group.length()), real.substring(real.indexOf('.') + 1));
		}
		return isVariant(typed, letters(real)) || isVariant(typed, lastPart(real));
	}

	/**
	 * Return whether a name is another one that is mistyped, shortened or extended.
	 */
	private static boolean isVariant(String typed, String real) {
		boolean mistyped = EditDistance.between(typed, real) <= (Math.max(typed.length(), real.length()) + 1) / 3
				|| Arrays.equals(typed.chars().sorted().toArray(), real.chars().sorted().toArray());
		boolean shortened = (typed.length() >= MIN_PART && real.contains(typed))
				|| typed.regionMatches(0, real, 0, MIN_PART + 1);
		boolean extended = typed.endsWith(real)
				|| IntStream.rangeClosed(MIN_PART, Math.min(typed.length(), real.length() + 1))
					.anyMatch((end) -> EditDistance.between(typed.substring(0, end), real) <= real.length() / 4);
		return mistyped || shortened || extended;
	}

	/**
	 * Return the distance between a typed name and a real one, 0 being closest. The typed
	 * name may omit the real name's group, or have a suffix such as a map key.
	 */
	private static int difference(String typed, String real) {
		String whole = letters(real);
		int asPrefix = EditDistance.between(typed.substring(0, Math.min(typed.length(), whole.length())), whole) + 1;
		return Math.min(Math.min(EditDistance.between(typed, whole), EditDistance.between(typed, lastPart(real)) + 1),
				asPrefix);
	}

	private static String lastPart(String real) {
		return letters(real.substring(real.lastIndexOf('.') + 1));
	}

	static String letters(String name) {
		return NOT_A_LETTER.matcher(name).replaceAll("");
	}

}
