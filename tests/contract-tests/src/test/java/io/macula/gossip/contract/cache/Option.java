package io.macula.gossip.contract.cache;

/**
 * A way to configure a {@link Store}.
 */
enum Option {

	PLAIN, TRANSACTION_AWARE, BY_VALUE, ASYNC, OFF_HEAP, TIME_TO_IDLE, STATISTICS, LOADER, WRITER,

	/**
	 * A writer in the provider's own configuration, not in JCache's.
	 */
	NATIVE_WRITER

}
