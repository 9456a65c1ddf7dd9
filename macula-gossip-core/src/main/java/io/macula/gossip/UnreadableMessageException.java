package io.macula.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Exception thrown when a message from another node is malformed or cannot be converted
 * to the type that the receiver expects. Only that message is affected. A call fails with
 * {@link CallException.Reason#REQUEST_UNREADABLE} if its request is unreadable, and with
 * {@link CallException.Reason#ANSWER_UNREADABLE} if its response is unreadable.
 */
@SuppressWarnings("serial")
public final class UnreadableMessageException extends RuntimeException {

	/**
	 * Create an exception.
	 * @param message the detail message
	 */
	public UnreadableMessageException(String message) {
		this(message, null);
	}

	/**
	 * Create an exception.
	 * @param message the detail message
	 * @param cause the cause, or {@code null}
	 */
	public UnreadableMessageException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
