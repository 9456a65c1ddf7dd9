package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;

import io.macula.gossip.NodeDownReason;

/**
 * Decides when a node counts as up and when it is down. A rule receives every input about
 * a node in the table, including inputs that it ignores.
 */
interface ConnectionRule {

	/**
	 * Handle an accepted announcement.
	 * @param source the sender's socket address
	 * @return whether this is the first announcement to show that a lost node is back
	 */
	boolean announcementReceived(MemberEntry entry, InetSocketAddress source, long now);

	/**
	 * Handle an accepted leave message.
	 * @return whether to remove the node
	 */
	boolean leaveReceived(MemberEntry entry);

	/**
	 * Handle an established link.
	 * @param address the remote address of the link
	 * @param sendsMetadata whether the node will send its metadata over the link
	 */
	void linkUp(MemberEntry entry, InetAddress address, boolean sendsMetadata, long now);

	/**
	 * Handle a closed link.
	 * @param cause the human-readable reason
	 */
	void linkDown(MemberEntry entry, NodeDownReason reason, String cause, long now);

	/**
	 * Handle a failed connection attempt.
	 * @param cause the human-readable reason
	 */
	void connectFailed(MemberEntry entry, String cause, long now);

	/**
	 * Handle this node's refusal to dial the node.
	 * @param cause the human-readable reason
	 */
	void connectRefused(MemberEntry entry, String cause, long now);

	/**
	 * Handle a rejected incoming link, whose peer has not authenticated.
	 * @param cause the human-readable reason
	 */
	void linkRefused(MemberEntry entry, String cause);

	/**
	 * Handle a response to a probe.
	 */
	void probeAnswered(MemberEntry entry, long now);

	/**
	 * Check a node that is up, and mark it suspected or down if its timeout has expired.
	 * @param mayTakeDown whether this process has been receiving for long enough to
	 * declare a node down
	 */
	void checkLiveness(MemberEntry entry, long now, boolean mayTakeDown);

	/**
	 * Return when a node that is up must next be checked.
	 * @param detectFrom the earliest time at which this process may declare a node down
	 */
	long deadline(MemberEntry entry, long detectFrom);

	/**
	 * Check a node that is not up, and reconnect to it if that is due.
	 * @return when to check it next
	 */
	long reconnectIfDue(MemberEntry entry, long now);

}
