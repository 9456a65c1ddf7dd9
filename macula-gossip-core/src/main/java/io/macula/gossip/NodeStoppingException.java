package io.macula.gossip;

/**
 * The cause of a {@link CallException} if the called JVM node has refused the call,
 * because it is stopping.
 */
@Internal
@SuppressWarnings("serial")
public final class NodeStoppingException extends Exception {

	/**
	 * Create an exception without a stack trace.
	 */
	public NodeStoppingException() {
		super("The node is stopping", null, false, false);
	}

}
