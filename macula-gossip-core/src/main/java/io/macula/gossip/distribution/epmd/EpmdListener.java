package io.macula.gossip.distribution.epmd;

/**
 * Receives changes in the state of a node's EPMD registration. It is called on the
 * registrar's thread, never concurrently, so a blocking call delays the next attempt.
 * Exceptions that it throws are logged.
 */
public interface EpmdListener {

	/**
	 * Called when the node has been registered.
	 * @param creation the number that distinguishes this registration from earlier ones
	 * of the same name, 0 to 4294967295
	 */
	default void registered(long creation) {
	}

	/**
	 * Called when the registration is lost, most likely because the process that served
	 * EPMD has exited. A new attempt follows immediately.
	 * @param reason a description of the cause
	 */
	default void lost(String reason) {
	}

	/**
	 * Called when an attempt fails. The next attempt follows within a second. Called
	 * again only if the reason changes or a registration has succeeded in between.
	 * @param reason a description of the cause and its fix
	 * @param nameRefused whether EPMD refused the name, most likely because another node
	 * uses it
	 */
	default void failed(String reason, boolean nameRefused) {
	}

}
