package io.macula.gossip.contract.cache;

/**
 * A way to configure a {@link Store}.
 */
enum Option {

	PLAIN, TRANSACTION_AWARE, BY_VALUE, ASYNC, OFF_HEAP, TIME_TO_IDLE, STATISTICS, LOADER, WRITER,

	/**
	 * A cache writer that is configured through the cache provider's own API, so JCache's
	 * configuration does not show it.
	 */
	NATIVE_WRITER

}
