package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a running node does over TCP: it dials and probes other nodes, and
 * sends them its metadata and readiness. {@link DistributionLinks} does that work, and
 * {@link NoLinks} stands in for it in heartbeat mode. Only {@link #open()},
 * {@link #awaitAcknowledgements} and {@link #close()} block. Thread-safe.
 */
public interface Links {

	void open();

	/**
	 * Return the responder for incoming challenges, or {@code null} if the transport does
	 * not use sockets.
	 */
	@Nullable ChallengeResponder responder();

	/**
	 * Return the TCP port that other nodes should dial, or 0 if they should not connect.
	 */
	int port();

	/**
	 * Connect to a node if that is allowed. A refusal means that no attempt was made.
	 */
	void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused);

	void connectFailed(NodeName node, ConnectFailure failure);

	/**
	 * Record that a warning has said why a member is not linked, so that no other does.
	 */
	void warned(NodeName node, String reason);

	/**
	 * Handle a new link, before it is reported elsewhere, and send this node's metadata
	 * over it.
	 */
	void linked(NodeLink link);

	/**
	 * Close a new link to another environment, and stop announcing to its node.
	 */
	void exclude(NodeLink link, String reason);

	/**
	 * Discard the state of a closed link.
	 */
	void unlinked(NodeName node);

	/**
	 * Handle a node coming up.
	 */
	void up(Member member, MembershipView view);

	/**
	 * Handle a node going down.
	 * @param reason {@link NodeDownReason#LEFT} if it has sent a leave message
	 */
	void down(NodeName node, NodeDownReason reason);

	/**
	 * Do the periodic work. Called about once per interval.
	 */
	void review(MembershipView view, long now);

	/**
	 * Return why a node's link delivers no data, or {@code null} if it does.
	 */
	@Nullable String stall(NodeName node);

	/**
	 * Return a warning for each node that keeps announcing itself, but cannot be linked.
	 */
	List<String> warnings();

	/**
	 * Return sentences about the rarer causes why a node is not linked.
	 */
	List<String> rareCauses(NodeName node);

	/**
	 * Find out the port of a linked node, for {@link #awaitRefusal}.
	 * @param linkPort the announced TCP port, or 0
	 */
	void prepareRefusalCheck(Member member, int linkPort);

	/**
	 * Check whether a node whose link has closed refuses connections.
	 * @return completes if it does within the timeout, and at once if its port is
	 * unknown; cancel it to end the check
	 */
	CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout);

	/**
	 * Send this node's metadata to all linked nodes of its environment.
	 */
	void publishMetadata();

	/**
	 * Send this node's readiness to the nodes that read it.
	 */
	void publishReadiness();

	/**
	 * Notify a node that is not ready that this one no longer routes to it.
	 */
	void acknowledge(Member member);

	/**
	 * Wait until all nodes have acknowledged this node's current readiness.
	 * @return the nodes that did not in time
	 */
	List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException;

	/**
	 * Probe a node once, over its link or by UDP.
	 */
	void probe(Member member, boolean byDatagram);

	void disconnect(NodeName name, String cause);

	/**
	 * Pass the link layer, if there is one, to a part that sends messages or observes it.
	 */
	void attach(Consumer<LinkLayer> user);

	/**
	 * Return whether a node is linked, and runs this library.
	 */
	boolean isJvm(NodeName node);

	/**
	 * Return whether {@code erlang-nodes} names a node, or a linked node has reported it.
	 */
	boolean isExpected(NodeName node);

	boolean isEncrypted(NodeName node);

	/**
	 * Return the number that identifies a node's process, or 0 if there is no link.
	 */
	long incarnation(NodeName node);

	void close();

}
