package io.macula.gossip.membership;

/**
 * Whether a node's application accepts traffic.
 *
 * @param ready whether it accepts traffic
 * @param serial the number of changes so far, so that an acknowledgement can identify a
 * change
 */
public record Readiness(boolean ready, long serial) {

	/**
	 * The readiness of a node that reports none.
	 */
	public static final Readiness UNREPORTED = new Readiness(true, 0);

}
