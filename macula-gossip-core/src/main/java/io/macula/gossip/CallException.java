package io.macula.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Exception indicating that a call to a process on another node failed. The message
 * describes the process, the node and the cause. {@link #getSide()} identifies the side
 * that failed.
 */
@SuppressWarnings("serial")
public final class CallException extends Exception {

	private final Reason reason;

	/**
	 * Create an exception.
	 * @param reason the reason for the failure
	 * @param message the detail message, including the process and node
	 */
	public CallException(Reason reason, String message) {
		this(reason, message, null);
	}

	/**
	 * Create an exception.
	 * @param reason the reason for the failure
	 * @param message the detail message, including the process and node
	 * @param cause the cause, or {@code null}
	 */
	public CallException(Reason reason, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
	}

	/**
	 * Return the reason for the failure, for programmatic handling.
	 * @return the reason
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * Return which side failed.
	 * @return the side
	 */
	public Side getSide() {
		return this.reason.side();
	}

	/**
	 * The side of a call that failed.
	 */
	public enum Side {

		/**
		 * The local node.
		 */
		HERE,

		/**
		 * Neither side is known to have failed: there was no link, the link closed, or
		 * the call timed out.
		 */
		BETWEEN,

		/**
		 * The node that was called.
		 */
		THERE

	}

	/**
	 * The reason why a call failed.
	 */
	public enum Reason {

		/**
		 * The local node has no links because the service is not running or its
		 * connection mode is not {@code distribution}. Nothing was sent.
		 */
		NOT_RUNNING(Side.HERE),

		/**
		 * Too many calls are awaiting a response or still running their callbacks, and
		 * nothing was sent. Also used if the response arrived but no thread was available
		 * to process it.
		 */
		TOO_MANY(Side.HERE),

		/**
		 * The outbound queue for the node has no room for the request. Nothing was sent.
		 */
		QUEUE_FULL(Side.HERE),

		/**
		 * There is no link to the node, the node is not trusted, or the link closed
		 * before the response arrived. In the last case, the request may have been
		 * processed.
		 */
		NODE_DOWN(Side.BETWEEN),

		/**
		 * No response arrived within the timeout. The request may have been processed.
		 */
		TIMED_OUT(Side.BETWEEN),

		/**
		 * No process is registered under that name on the remote node, or that node does
		 * not trust this one.
		 */
		NO_PROCESS(Side.THERE),

		/**
		 * The process terminated before responding, or its queue is full.
		 */
		PROCESS_ENDED(Side.THERE),

		/**
		 * The request cannot be converted to the type that the remote handler expects.
		 */
		REQUEST_UNREADABLE(Side.THERE),

		/**
		 * The remote handler failed. See the remote node's log for details.
		 */
		HANDLER_FAILED(Side.THERE),

		/**
		 * The response cannot be read or cannot be converted to the requested type. See
		 * the exception message for details.
		 */
		ANSWER_UNREADABLE(Side.HERE);

		private final Side side;

		Reason(Side side) {
			this.side = side;
		}

		/**
		 * Return which side failed.
		 * @return the side
		 */
		public Side side() {
			return this.side;
		}

	}

}
