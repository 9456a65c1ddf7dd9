package io.macula.gossip.beam;

import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Exception indicating that a call of an Erlang or Elixir function failed.
 */
@SuppressWarnings("serial")
public final class RpcException extends RuntimeException {

	private final Reason reason;

	private final transient @Nullable Term remoteReason;

	/**
	 * Create an exception.
	 * @param reason the kind of failure
	 * @param message the detail message
	 * @param remoteReason the term that the other node gave, or {@code null}
	 * @param cause the cause, or {@code null}
	 */
	public RpcException(Reason reason, String message, @Nullable Term remoteReason, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
		this.remoteReason = remoteReason;
	}

	/**
	 * Return the kind of failure.
	 * @return the reason
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * Return what the function raised, threw or exited with, or the second element of its
	 * error tuple.
	 * @return the term, or {@code null} if the other node gave none
	 */
	public @Nullable Term getRemoteReason() {
		return this.remoteReason;
	}

	/**
	 * The kind of failure.
	 */
	public enum Reason {

		/**
		 * The node has no such module, or no such function with that many arguments.
		 */
		UNDEFINED_FUNCTION,

		/**
		 * The function raised an exception, threw or exited.
		 */
		EXCEPTION,

		/**
		 * No result arrived in time. The function is not stopped.
		 */
		TIMED_OUT,

		/**
		 * The function returned an error tuple to {@link ErlangRpc#callOk}.
		 */
		ERROR_RESULT,

		/**
		 * The result does not fit the declared type.
		 */
		UNREADABLE_RESULT,

		/**
		 * The node is not a trusted Erlang or Elixir node, or the link failed. In the
		 * latter case, the function may have run.
		 */
		UNREACHABLE

	}

}
