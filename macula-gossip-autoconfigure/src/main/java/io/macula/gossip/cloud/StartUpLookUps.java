package io.macula.gossip.cloud;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;

import org.springframework.util.function.SingletonSupplier;

/**
 * Serves look-ups that come while the application is starting, as from a
 * {@code @PostConstruct} method. The first one starts the node, and each may wait until
 * the other nodes have had time to connect. Thread-safe.
 */
public final class StartUpLookUps {

	static final Duration POLL = Duration.ofMillis(20);

	/**
	 * While discovered nodes are still connecting, the wait is extended up to this
	 * factor.
	 */
	private static final int MAX_WAITS = 4;

	private final GossipClusterService cluster;

	private final Runnable startCluster;

	private final Duration wait;

	private final Supplier<Long> firstLookUpAt = SingletonSupplier.of(System::nanoTime);

	private volatile boolean started;

	/**
	 * Create the support.
	 * @param cluster the cluster
	 * @param startCluster starts it, unless the application does so itself
	 * @param wait how long a node takes to find the others
	 */
	public StartUpLookUps(GossipClusterService cluster, Runnable startCluster, Duration wait) {
		this.cluster = cluster;
		this.startCluster = startCluster;
		this.wait = wait;
	}

	/**
	 * The application is ready or has closed, so look-ups return at once from now on.
	 */
	void finished() {
		this.started = true;
	}

	boolean isFinished() {
		return this.started;
	}

	void startNode() {
		if (!this.started) {
			this.startCluster.run();
		}
	}

	/**
	 * Return whether a look-up that found nothing should try again.
	 */
	boolean mayFindMore() {
		startNode();
		if (this.started || !this.cluster.isRunning()) {
			return false;
		}
		long since = this.firstLookUpAt.get();
		return System.nanoTime() - since < this.wait.toNanos() * (this.cluster.isConnecting() ? MAX_WAITS : 1);
	}

	<T> List<T> await(Supplier<List<T>> lookUp) {
		List<T> found = lookUp.get();
		while (found.isEmpty() && mayFindMore() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(POLL.toNanos());
			found = lookUp.get();
		}
		return found;
	}

}
