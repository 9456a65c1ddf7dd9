package io.macula.gossip.distribution.process;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.macula.gossip.CallException;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.link.Connection;
import io.macula.gossip.distribution.link.Link;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether linked nodes are alive. A probe monitors a process that does not exist,
 * to which JVM and BEAM nodes both respond at once; no request is cheaper for either
 * side. Any other incoming data also counts, because a busy node's response is queued
 * behind what it is already sending. Nodes that do not support monitors are not probed,
 * and only their ticks keep their links open.
 */
public final class Prober {

	/**
	 * How long an existing link has to respond while a new connection with the same node
	 * name waits.
	 */
	private static final Duration EXISTING_LINK_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * How often to check meanwhile whether the new connection has been evicted.
	 */
	private static final long POLL_INTERVAL_MILLIS = 50;

	private final Calls calls;

	public Prober(Calls calls) {
		this.calls = calls;
	}

	/**
	 * Probe a node.
	 * @param link the link to it
	 * @param timeout how long to wait for the response
	 * @return whether the node responded or sent anything else or, if it cannot be
	 * probed, whether its link is open; completed on threads that must not be blocked
	 */
	public CompletableFuture<Boolean> probe(Link link, Duration timeout) {
		if (!link.peer().supportsNamedMonitors()) {
			return CompletableFuture.completedFuture(link.isOpen());
		}
		CompletableFuture<Boolean> alive = link.nextActivity().thenApply((sign) -> true);
		this.calls.monitor(link, ReservedNames.NOBODY, timeout)
			.whenComplete((none, end) -> alive.complete(isSignOfLife(end)));
		return alive;
	}

	/**
	 * A failure reported by the remote node, such as {@code noproc}, shows that it is
	 * alive.
	 */
	private static boolean isSignOfLife(@Nullable Throwable end) {
		return end instanceof CallException ex && ex.getSide() == CallException.Side.THERE;
	}

	/**
	 * Probe a node and wait for at most one second.
	 * @param link the link to it
	 * @param newConnection the new connection that would replace the link
	 * @return whether the node responded
	 * @throws IOException if the new connection is closed locally meanwhile, so that its
	 * thread does not outlive it
	 */
	public boolean isAlive(Link link, Connection newConnection) throws IOException, InterruptedException {
		CompletableFuture<Boolean> result = probe(link, EXISTING_LINK_TIMEOUT);
		while (!newConnection.isClosed()) {
			try {
				return result.get(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
			}
			catch (TimeoutException ex) {
				// Keep waiting until the probe itself times out
			}
			catch (ExecutionException ex) {
				throw new IllegalStateException(ex);
			}
		}
		throw new HandshakeException(Reason.CLOSED,
				"the connection closed while the existing link with the same node name was being probed");
	}

}
