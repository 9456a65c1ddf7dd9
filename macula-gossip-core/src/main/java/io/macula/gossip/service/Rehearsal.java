package io.macula.gossip.service;

import java.util.function.Supplier;

/**
 * Does nothing. Kept so that existing callers compile and run.
 *
 * @deprecated remove the call
 */
@Deprecated(since = "0.1.0")
public final class Rehearsal {

	private Rehearsal() {
	}

	/**
	 * Do nothing.
	 * @param builder never called
	 */
	public static void before(Supplier<GossipClusterBuilder> builder) {
	}

}
