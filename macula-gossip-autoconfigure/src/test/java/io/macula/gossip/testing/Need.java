package io.macula.gossip.testing;

import java.util.Optional;

/**
 * A test prerequisite other than the JDK and Maven. Each is created with its no-argument
 * constructor and checked once per run.
 *
 * @see Requires
 */
public interface Need {

	/**
	 * Check the prerequisite.
	 * @return what is missing and how to get it, or empty if it is available
	 * @throws Exception if the check fails
	 */
	Optional<String> missing() throws Exception;

	/**
	 * Return whether the prerequisite is mandatory on CI.
	 * @return {@code false} if CI may also skip the tests
	 */
	default boolean isDueOnCi() {
		return true;
	}

}
