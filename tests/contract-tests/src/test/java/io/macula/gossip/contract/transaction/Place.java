package io.macula.gossip.contract.transaction;

/**
 * The places in a transaction from which an application can make a call.
 */
enum Place {

	BODY,

	BEFORE_COMMIT_LISTENER, AFTER_COMMIT_LISTENER, AFTER_ROLLBACK_LISTENER, AFTER_COMPLETION_LISTENER,

	BEFORE_COMMIT_CALLBACK, BEFORE_COMPLETION_CALLBACK, AFTER_COMMIT_CALLBACK, AFTER_COMPLETION_CALLBACK,

	/** The body, with a second manager's transaction inside or around it. */
	SECOND_MANAGER_INSIDE, SECOND_MANAGER_OUTSIDE,

	/** The same, for a manager with {@code SYNCHRONIZATION_NEVER}, like Kafka's. */
	UNSYNCHRONIZED_MANAGER_INSIDE, UNSYNCHRONIZED_MANAGER_OUTSIDE;

	/**
	 * A listener is not part of a reactive transaction, and a reactive manager always
	 * synchronizes.
	 */
	boolean existsWith(Access access) {
		return access != Access.R2DBC || !(name().endsWith("_LISTENER") || name().startsWith("UNSYNCHRONIZED_"));
	}

	boolean isReachedWith(Ending ending) {
		return switch (this) {
			case BEFORE_COMMIT_LISTENER, BEFORE_COMMIT_CALLBACK -> ending != Ending.EXCEPTION;
			case AFTER_COMMIT_LISTENER, AFTER_COMMIT_CALLBACK -> ending == Ending.COMMIT;
			case AFTER_ROLLBACK_LISTENER -> ending == Ending.EXCEPTION;
			default -> true;
		};
	}

	/**
	 * Return whether the transaction is still open, and no other is inside it.
	 */
	boolean seesTransaction() {
		return !name().startsWith("AFTER_") && !name().endsWith("_INSIDE");
	}

}
