package io.macula.gossip.distribution;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.etf.Term;

/**
 * Receives notifications about a node's links. All methods are called on one thread, one
 * at a time, in the order of the events. For each node, {@code linkUp} and {@code
 * linkDown} alternate, once each per link. A method that blocks delays only later
 * notifications. Exceptions are logged.
 */
public interface DistributionListener {

	/**
	 * The reason for a JVM node's link that was closed or reset, without a further cause.
	 * Only a leave message tells a stop from a crash.
	 */
	String CONNECTION_ENDED = "the connection ended";

	/**
	 * Called when a link is established and both nodes have proven the cookie. A changed
	 * incarnation means that the other node has restarted.
	 * @param link the link
	 */
	void linkUp(NodeLink link);

	/**
	 * Called when a node has sent its metadata in a message to {@code
	 * ReservedNames.METADATA}, only between its {@code linkUp} and {@code linkDown}. If
	 * it sent several messages since the last call, only the newest is reported.
	 * @param node the other node
	 * @param message the term that it sent, not validated
	 */
	default void metadataReceived(NodeName node, Term message) {
	}

	/**
	 * Called when a link has closed.
	 * @param node the other node
	 * @param reason a human-readable reason, such as {@link #CONNECTION_ENDED}
	 */
	void linkDown(NodeName node, String reason);

	/**
	 * Called when a requested connection attempt has failed. It is not retried
	 * automatically.
	 * @param node the other node
	 * @param failure why it failed
	 */
	void connectFailed(NodeName node, ConnectFailure failure);

	/**
	 * Called when a node has responded to a probe.
	 * @param node the other node
	 */
	void probeAnswered(NodeName node);

	/**
	 * Called when an incoming connection was refused. The name is not authenticated, so
	 * any host can claim it. Not called for simultaneous connects, or for connections
	 * that the other node closed.
	 * @param node the name that the other node claimed
	 * @param remote the source address
	 * @param cause the kind of failure
	 * @param reason a human-readable reason
	 */
	default void refused(NodeName node, InetAddress remote, HandshakeException.Reason cause, String reason) {
	}

	/**
	 * Called when a local process starts to drop messages because its mailbox is full.
	 * Called once per episode, which ends when half of the queued messages have been
	 * handled.
	 * @param process the name of the process
	 * @param waiting the number of queued messages
	 * @param from the node whose message was dropped first
	 */
	default void droppingBegan(String process, int waiting, NodeName from) {
	}

	/**
	 * Called when a local process has stopped dropping messages, or has ended.
	 * @param process the name of the process
	 * @param count the number of dropped messages, 1 or more
	 */
	default void droppingEnded(String process, long count) {
	}

	/**
	 * Called when this node is registered with EPMD, and again after each recovery.
	 */
	default void registered() {
	}

	/**
	 * Called when the registration with EPMD has failed or was lost. It is retried
	 * automatically.
	 * @param reason a human-readable reason, with the fix if there is one
	 * @param nameRefused whether EPMD rejected the name, most likely because another node
	 * has it
	 */
	default void notRegistered(String reason, boolean nameRefused) {
	}

}
