package io.macula.gossip.membership;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the node table. Thread-safe and non-blocking. Each node's snapshot
 * is consistent, but two nodes may be read at different moments.
 */
public final class MembershipView {

	private final Map<NodeName, MemberEntry> entries;

	MembershipView(Map<NodeName, MemberEntry> entries) {
		this.entries = entries;
	}

	/**
	 * Return the nodes in the table.
	 * @return a copy, in no particular order
	 */
	public Collection<Member> members() {
		return this.entries.values().stream().map(MemberEntry::snapshot).toList();
	}

	/**
	 * Return the number of nodes in the table.
	 * @return from 0 to the configured maximum
	 */
	public int size() {
		return this.entries.size();
	}

	/**
	 * Return the interval of a node, if it is longer than that of this node.
	 * @param node name of the node
	 * @return the interval, or {@code null} if it is not known to be longer
	 */
	public @Nullable Duration announcesEvery(NodeName node) {
		MemberEntry entry = this.entries.get(node);
		return (entry != null) ? entry.announcesEvery() : null;
	}

	/**
	 * Return whether an announcement of a node has come late.
	 * @param node name of the node
	 * @param since the time from which to look
	 * @return {@code false} also if it is not in the table
	 */
	public boolean hasAnnouncedLate(NodeName node, long since) {
		MemberEntry entry = this.entries.get(node);
		return entry != null && entry.lateAt - since > 0;
	}

	/**
	 * Return the TCP port in a node's announcements.
	 * @param node name of the node
	 * @return the port, or 0 if they have none
	 */
	public int linkPort(NodeName node) {
		MemberEntry entry = this.entries.get(node);
		return (entry != null) ? entry.linkPort : 0;
	}

	/**
	 * Return whether a node belongs to another environment.
	 * @param node name of the node
	 * @return {@code false} also if it is not in the table
	 */
	public boolean isExcluded(NodeName node) {
		MemberEntry entry = this.entries.get(node);
		return entry != null && entry.excluded;
	}

	/**
	 * Return one node of the table.
	 * @param node name of the node
	 * @return the node, or {@code null} if it is not in the table
	 */
	public @Nullable Member member(NodeName node) {
		MemberEntry entry = this.entries.get(node);
		return (entry != null) ? entry.snapshot() : null;
	}

}
