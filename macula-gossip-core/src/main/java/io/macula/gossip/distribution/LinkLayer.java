package io.macula.gossip.distribution;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The links to other nodes, and the messages on them. The implementations are Erlang's
 * distribution protocol and an in-memory network for tests. Thread-safe.
 */
public interface LinkLayer extends AutoCloseable {

	/**
	 * Start accepting links.
	 * @throws IOException if links cannot be accepted
	 */
	void start() throws IOException;

	/**
	 * Return the port that accepts links.
	 * @return a TCP port; 0 while links are not accepted, or if the implementation needs
	 * no port
	 */
	int port();

	/**
	 * Return the number that distinguishes this node from earlier nodes with the same
	 * name.
	 * @return its creation, or 0 if it has none yet
	 */
	long incarnation();

	/**
	 * Return whether this node encrypts links with its cookie.
	 */
	default boolean encrypts() {
		return false;
	}

	/**
	 * Connect to a node, unless a link or an attempt already exists. The listener is
	 * notified of the link or the failure.
	 * @param node the node
	 * @param destination where to connect, or {@code null} for the host in the node's
	 * name
	 */
	void connect(NodeName node, @Nullable Destination destination);

	/**
	 * Close the link to a node, if there is one.
	 * @param node the node
	 * @param reason a human-readable reason, passed to the listener
	 */
	void disconnect(NodeName node, String reason);

	/**
	 * Close the link to a node without a reset, so that the node can finish its
	 * handshake.
	 * @param node the node
	 * @param reason a human-readable reason, passed to the listener
	 */
	default void closeGracefully(NodeName node, String reason) {
		disconnect(node, reason);
	}

	/**
	 * Send a liveness probe to a linked node. The listener is notified of the response.
	 * @param node the node
	 * @return whether there is a link to it
	 */
	boolean probe(NodeName node);

	/**
	 * Return how long the link to a node has received nothing.
	 * @param node the node
	 * @return the time since the last byte, or zero if there is no link
	 */
	default Duration silence(NodeName node) {
		return Duration.ZERO;
	}

	/**
	 * Send a tick, which a JVM node answers.
	 * @param node the node
	 * @return whether this node is reading the link, and so would receive the answer
	 */
	default boolean tick(NodeName node) {
		return false;
	}

	/**
	 * Send a message to a registered process without blocking.
	 * @param node the node
	 * @param name the name of the process
	 * @param message the message
	 * @return whether it was queued: {@code false} if there is no link to the node or its
	 * send queue is full
	 * @throws io.macula.gossip.MessageTooLargeException if the message exceeds the size
	 * limit
	 */
	boolean send(NodeName node, String name, Payload message);

	/**
	 * Send a message whose encoding does not depend on the node.
	 * @param node the node
	 * @param name the name of the process
	 * @param message the message
	 * @return whether it was queued
	 */
	default boolean send(NodeName node, String name, Term message) {
		return send(node, name, (typed) -> message);
	}

	/**
	 * Send a message to a registered process, blocking while the send queue is full.
	 * @param node the node
	 * @param name the name of the process
	 * @param message the message
	 * @param timeout the maximum time to wait
	 * @return whether it was queued: {@code false} if there is no link to the node or its
	 * send queue stayed full until the timeout
	 * @throws InterruptedException if the thread is interrupted while it waits
	 * @throws io.macula.gossip.MessageTooLargeException if the message exceeds the size
	 * limit
	 */
	boolean send(NodeName node, String name, Payload message, Duration timeout) throws InterruptedException;

	/**
	 * Send this node's current state to a registered process without blocking. The state
	 * overtakes queued messages, and replaces any earlier state that is still queued for
	 * the same process.
	 * @param node the node
	 * @param name the name of the process
	 * @param state the state to send
	 */
	void sendState(NodeName node, String name, Term state);

	/**
	 * Call a registered process.
	 * @param node the node
	 * @param name the name of the process
	 * @param request the request
	 * @param timeout the maximum time to wait for the response
	 * @param reader converts the response; an exception from it fails the call
	 * @param <T> the type of the converted response
	 * @return a future that completes with the response or a {@code CallException}
	 * @throws io.macula.gossip.MessageTooLargeException if the request exceeds the size
	 * limit
	 */
	<T extends @Nullable Object> CompletableFuture<T> call(NodeName node, String name, Payload request,
			Duration timeout, ResponseReader<T> reader);

	/**
	 * Call a process with a request whose encoding does not depend on the node.
	 * @param node the node
	 * @param name the name of the process
	 * @param request the request
	 * @param timeout the maximum time to wait for the response
	 * @return a future that completes with the response or a {@code CallException}
	 */
	default CompletableFuture<Term> call(NodeName node, String name, Term request, Duration timeout) {
		return call(node, name, (typed) -> request, timeout, (response) -> response);
	}

	/**
	 * Call a process for one of the starter's features. Unlike the application's calls,
	 * this one does not fail because of the limits on calls and threads.
	 * @see #call(NodeName, String, Payload, Duration, ResponseReader)
	 */
	default <T extends @Nullable Object> CompletableFuture<T> callOwn(NodeName node, String name, Payload request,
			Duration timeout, ResponseReader<T> reader) {
		return call(node, name, request, timeout, reader);
	}

	/**
	 * Register a local process under a name.
	 * @param name the name
	 * @param handler handles its messages
	 */
	void register(String name, MessageHandler handler);

	/**
	 * Return the pid of a local process.
	 * @param name its registered name
	 * @return the pid, or {@code null} if the name is not registered
	 */
	@Nullable PidTerm pid(String name);

	/**
	 * Unregister and end a local process.
	 * @param name the name
	 */
	void unregister(String name);

	/**
	 * Return the number of dropped messages, including calls. A message is dropped if its
	 * mailbox is full, if it exceeds the individual or total size limit, or if it cannot
	 * be decoded.
	 * @return a count that never decreases
	 */
	long droppedMessages();

	/**
	 * Return the number of incoming connections that were closed before or during their
	 * handshake because too many handshakes were in progress.
	 * @return a count that never decreases
	 */
	long droppedHandshakes();

	/**
	 * Return the established links.
	 * @return the links
	 */
	List<NodeLink> links();

	/**
	 * Return the link to one node.
	 * @param node the node
	 * @return the link, or {@code null} if there is none
	 */
	default @Nullable NodeLink link(NodeName node) {
		return links().stream().filter((link) -> link.node().equals(node)).findFirst().orElse(null);
	}

	@Override
	void close();

}
