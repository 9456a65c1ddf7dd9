package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import org.jspecify.annotations.Nullable;

/**
 * The links of one session. Only {@link #open()} and {@link #close()} block. Thread-safe.
 */
public interface Links {

	/**
	 * Heartbeat mode, in which nodes do not link.
	 */
	Links NONE = new Links() {
	};

	default void open() {
	}

	/**
	 * Return the responder for incoming challenges, or {@code null} if the transport does
	 * not use sockets.
	 */
	default @Nullable ChallengeResponder responder() {
		return null;
	}

	/**
	 * Return the TCP port that other nodes should dial, or 0 if they should not connect.
	 */
	default int port() {
		return 0;
	}

	/**
	 * Connect to a node if that is allowed. A refusal means that no attempt was made.
	 */
	default void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused) {
	}

	default void connectFailed(NodeName node, String cause) {
	}

	/**
	 * Handle a new link, before it is reported elsewhere, and send this node's metadata
	 * over it.
	 */
	default void linked(NodeLink link) {
	}

	/**
	 * Close a new link to another environment, and stop announcing to its node.
	 */
	default void exclude(NodeLink link, String reason) {
	}

	/**
	 * Discard the state of a closed link.
	 */
	default void unlinked(NodeName node) {
	}

	/**
	 * Handle a node coming up.
	 */
	default void up(Member member, MembershipView view) {
	}

	default void down(NodeName node, NodeDownReason reason) {
	}

	/**
	 * Do the periodic work. Called about once per interval.
	 */
	default void review(Collection<Member> members, long now) {
	}

	/**
	 * Return why a node's link delivers no data, or {@code null} if it does.
	 */
	default @Nullable String stall(NodeName node) {
		return null;
	}

	/**
	 * Send this node's metadata to all linked nodes of its environment.
	 */
	default void publishMetadata() {
	}

	/**
	 * Send this node's readiness to the nodes that read it.
	 */
	default void publishReadiness() {
	}

	/**
	 * Notify a node that is not ready that this one no longer routes to it.
	 */
	default void acknowledge(Member member) {
	}

	/**
	 * Wait until all nodes have acknowledged this node's current readiness.
	 * @return the nodes that did not in time
	 */
	default List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException {
		return List.of();
	}

	/**
	 * Probe a node once, over its link or by UDP.
	 */
	default void probe(Member member, boolean byDatagram) {
	}

	default void disconnect(NodeName name, String cause) {
	}

	/**
	 * Pass the link layer, if there is one, to a part that sends messages or observes it.
	 */
	default void attach(Consumer<LinkLayer> user) {
	}

	default boolean isEncrypted(NodeName node) {
		return false;
	}

	default void close() {
	}

}
