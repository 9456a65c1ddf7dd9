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
 * Asks nodes for a sign of life: by a monitor of a process that they do not have, of
 * which JVM and BEAM nodes alike say so at once. No question takes less on either side.
 * Whatever else comes will do: the answer of a node that is busy sending waits behind
 * what it sends. Those that have not agreed to monitors are asked nothing: their ticks
 * keep their links, or do not.
 */
public final class Prober {

	/**
	 * How long a link gets to show that it is alive while a newcomer of the same name
	 * waits.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	/**
	 * How often to look meanwhile whether that newcomer has lost its place.
	 */
	private static final long STEP_MILLIS = 50;

	private final Calls calls;

	public Prober(Calls calls) {
		this.calls = calls;
	}

	/**
	 * Ask a node.
	 * @param link the link to it
	 * @param timeout how long to wait for the answer
	 * @return whether it answered as a live node does, gave another sign of life before,
	 * or cannot be asked and has its link; completed on threads that must not be held up
	 */
	public CompletableFuture<Boolean> probe(Link link, Duration timeout) {
		if (!link.peer().monitorsNames()) {
			return CompletableFuture.completedFuture(link.isOpen());
		}
		CompletableFuture<Boolean> alive = link.nextActivity().thenApply((sign) -> true);
		this.calls.monitor(link, ReservedNames.NOBODY, timeout)
			.whenComplete((none, end) -> alive.complete(isSignOfLife(end)));
		return alive;
	}

	/**
	 * Who says that there is no such process is there to say so.
	 */
	private static boolean isSignOfLife(@Nullable Throwable end) {
		return end instanceof CallException ex && ex.getSide() == CallException.Side.THERE;
	}

	/**
	 * Ask a node and wait for the answer, a second at most.
	 * @param link the link to it
	 * @param newcomer the connection that wants its place
	 * @return whether it answered
	 * @throws IOException if the newcomer's connection was closed here meanwhile: else
	 * its thread would outlast it
	 */
	public boolean isAlive(Link link, Connection newcomer) throws IOException, InterruptedException {
		CompletableFuture<Boolean> answer = probe(link, PATIENCE);
		while (!newcomer.isClosed()) {
			try {
				return answer.get(STEP_MILLIS, TimeUnit.MILLISECONDS);
			}
			catch (TimeoutException ex) {
				// It has the rest of its time
			}
			catch (ExecutionException ex) {
				throw new IllegalStateException(ex);
			}
		}
		throw new HandshakeException(Reason.CLOSED,
				"the connection closed while the existing link with the same node name was being probed");
	}

}
