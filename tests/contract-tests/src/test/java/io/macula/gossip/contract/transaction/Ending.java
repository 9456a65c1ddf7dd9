package io.macula.gossip.contract.transaction;

/**
 * The ways in which a transaction that has inserted a row can end.
 */
enum Ending {

	COMMIT,

	/** It commits, and then an earlier {@code afterCommit} callback throws. */
	FAILED_CALLBACK,

	EXCEPTION,

	DATABASE_CONSTRAINT,

	/** JPA only: an entity breaks its {@code @NotNull}, which the commit checks. */
	INVALID_ENTITY,

	/** The connection is lost, so the commit fails. */
	LOST_CONNECTION,

	/** The connection is lost and the application throws, so the rollback fails. */
	FAILED_ROLLBACK,

	/** R2DBC only: the subscriber cancels. */
	CANCELLATION;

	boolean storesRow() {
		return this == COMMIT || this == FAILED_CALLBACK;
	}

}
