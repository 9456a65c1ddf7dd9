package io.macula.gossip.support;

/**
 * Why a node went down, as far as this node knows.
 *
 * @param cause how its link ended
 * @param trust whether it counted while it was up
 * @param restarted whether it is linked again, and is another process
 */
public record Departure(Cause cause, Trust trust, boolean restarted) {

	/**
	 * What is assumed if nothing is known.
	 */
	public static final Departure UNKNOWN = new Departure(Cause.OTHER, Trust.TRUSTED, false);

	/**
	 * Return whether the departure is no loss.
	 */
	public boolean isOrderly() {
		return this.cause == Cause.LEAVE_MESSAGE || this.cause == Cause.END_OF_VISIT;
	}

	/**
	 * How a link ended.
	 */
	public enum Cause {

		/**
		 * The node said that it was leaving.
		 */
		LEAVE_MESSAGE,

		/**
		 * It was a hidden BEAM node that took no part in the cluster, such as an
		 * operator's shell.
		 */
		END_OF_VISIT,

		/**
		 * It failed a probe.
		 */
		SILENCE,

		/**
		 * Anything else, such as a closed link. The node may still be running.
		 */
		OTHER

	}

	/**
	 * Whether a node counted.
	 */
	public enum Trust {

		/**
		 * It was trusted at some time while it was up.
		 */
		TRUSTED,

		/**
		 * It was on another machine of an open cluster.
		 */
		UNTRUSTED_MACHINE,

		/**
		 * It was never trusted for another reason, such as that a test simulates it.
		 */
		UNTRUSTED

	}

}
