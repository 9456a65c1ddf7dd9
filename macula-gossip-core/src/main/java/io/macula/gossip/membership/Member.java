package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a node in the table. Times are nanoseconds of the monotonic
 * clock used for the inputs.
 *
 * @param name name of the node
 * @param state the node's state
 * @param address the source address of its last announcement
 * @param port the UDP source port of that announcement; 0 if none has come from this
 * address yet
 * @param discoveredAt when it was discovered
 * @param connectedAt when it last came up; {@code null} if it is not up
 * @param lastHeardAt when its last announcement arrived
 * @param downCause why it is not up; {@code null} if it is up or never was
 * @param published the metadata that it sent over its link
 */
public record Member(NodeName name, NodeState state, InetAddress address, int port, long discoveredAt,
		@Nullable Long connectedAt, long lastHeardAt, @Nullable String downCause, PublishedMetadata published) {

	Member withLastHeardAt(long withLastHeardAt) {
		return (withLastHeardAt == this.lastHeardAt) ? this : new Member(this.name, this.state, this.address, this.port,
				this.discoveredAt, this.connectedAt, withLastHeardAt, this.downCause, this.published);
	}

	/**
	 * Return a copy in the discovered state, as it was before the node came up.
	 * @return the copy
	 */
	public Member notUpYet() {
		return new Member(this.name, NodeState.DISCOVERED, this.address, this.port, this.discoveredAt, null,
				this.lastHeardAt, null, this.published);
	}

	/**
	 * Return the source of the node's announcements.
	 * @return the socket address, or {@code null} if none has come from its current
	 * address
	 */
	public @Nullable InetSocketAddress source() {
		return (this.port != 0) ? new InetSocketAddress(this.address, this.port) : null;
	}

}
