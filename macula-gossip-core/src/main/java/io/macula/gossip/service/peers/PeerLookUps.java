package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.concurrent.ThreadFaults;

/**
 * Runs the potentially slow steps of finding peers: querying sources and resolving names.
 *
 * @param resolver resolves host names
 * @param executor runs the look-ups
 * @param resolved called when a name resolves for the first time
 */
public record PeerLookUps(Resolver resolver, Executor executor, Runnable resolved) {

	/**
	 * Run a look-up, unless the previous one with the same flag is still in progress.
	 */
	void run(AtomicBoolean inProgress, Runnable lookUp) {
		if (!inProgress.compareAndSet(false, true)) {
			return;
		}
		try {
			this.executor.execute(() -> {
				try {
					lookUp.run();
				}
				finally {
					inProgress.set(false);
				}
			});
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			// Retried at the next announcement
			inProgress.set(false);
		}
	}

	/**
	 * Resolves a host name or parses an IP address.
	 */
	public interface Resolver {

		InetAddress[] resolve(String host) throws UnknownHostException;

	}

}
