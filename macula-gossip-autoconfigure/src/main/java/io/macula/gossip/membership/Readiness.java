package io.macula.gossip.membership;

/**
 * Whether a node's application accepts traffic.
 *
 * @param ready whether it does
 * @param serial how often that has changed, so that an acknowledgement names the change
 */
public record Readiness(boolean ready, long serial) {

	/**
	 * The readiness of a node that reports none.
	 */
	public static final Readiness UNREPORTED = new Readiness(true, 0);

}
