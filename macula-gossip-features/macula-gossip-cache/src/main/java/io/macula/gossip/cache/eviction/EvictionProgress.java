package io.macula.gossip.cache.eviction;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.order.Position;

/**
 * Tracks how many of each other instance's evictions have been applied here, so that an
 * event or a flush can wait for them. After a timeout, nobody waits for that instance
 * again until it makes progress. Thread-safe.
 */
final class EvictionProgress {

	/**
	 * The longest wait, because an eviction can be stuck behind a load.
	 */
	static final Duration TIMEOUT = Duration.ofSeconds(5);

	/**
	 * The shortest wait, for an event that has used up its timeout behind a slow
	 * listener.
	 */
	private static final Duration MIN_WAIT = Duration.ofMillis(250);

	private static final int MAX_SENDERS = 4096;

	/** By stream, because a restarted instance can keep its name. */
	private final Map<Long, Progress> streams = new LinkedHashMap<>(16, 0.75f, true);

	/** The instances that have gone down, and sent nothing since. */
	private final Set<NodeName> gone = new LinkedHashSet<>();

	private final GossipClusterService cluster;

	private final EvictionQueues queues;

	private final Statistics statistics;

	EvictionProgress(GossipClusterService cluster, EvictionQueues queues, Statistics statistics) {
		this.cluster = cluster;
		this.queues = queues;
		this.statistics = statistics;
	}

	/**
	 * An instance's evictions up to a number are in the queues, or have been replaced by
	 * a clear.
	 */
	synchronized void reached(NodeName sender, long stream, long count) {
		Progress progress = of(stream);
		progress.queued = count;
		progress.overdue = false;
		this.gone.remove(sender);
		notifyAll();
	}

	/**
	 * An instance has gone down, and the queues make up for what it has not delivered.
	 */
	synchronized void disconnected(NodeName sender) {
		this.gone.add(sender);
		limit(this.gone);
		notifyAll();
	}

	/**
	 * Wait until an instance's evictions have been applied, and warn if they have not.
	 * @param since when the event or request arrived, as a {@link System#nanoTime()}
	 * @param event whether an event waits, which need not do so for long where the marks
	 * protect a store
	 */
	boolean await(NodeName sender, Position position, long since, boolean event) {
		try {
			Progress progress = of(position.stream());
			if (event && progress.applied.get() >= position.count()) {
				return true;
			}
			long now = System.nanoTime();
			long deadline = now + Math.max(since + TIMEOUT.toNanos() - now, MIN_WAIT.toNanos());
			if (!awaitQueued(sender, progress, position.count(), deadline)) {
				return late(sender.value(), "have not arrived");
			}
			// One wait serves all that is queued, so a burst shares one scan of the keys
			long queued = progress.queued;
			if (!this.queues.awaitRemoved(since, deadline, event)
					|| !(event || this.queues.log().awaitOutdatedLoads(deadline))) {
				return late(sender.value(), "wait for a slow load of a cache entry");
			}
			progress.applied.accumulateAndGet(queued, Math::max);
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private synchronized boolean awaitQueued(NodeName sender, Progress progress, long count, long deadline)
			throws InterruptedException {
		while (progress.queued < count
				&& !(this.gone.contains(sender) && !this.cluster.getConnected().contains(sender))) {
			if (progress.overdue || deadline - System.nanoTime() <= 0) {
				progress.overdue = true;
				return false;
			}
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
		return true;
	}

	private boolean late(String sender, String cause) {
		this.statistics.warn("late", sender,
				"After %d s, the cache evictions of %s still %s. Its events no longer wait for them, so a listener can read an old entry."
					.formatted(TIMEOUT.toSeconds(), sender, cause));
		return false;
	}

	private synchronized Progress of(long stream) {
		Progress progress = this.streams.computeIfAbsent(stream, (absent) -> new Progress());
		limit(this.streams.keySet());
		return progress;
	}

	private static void limit(Set<?> senders) {
		if (senders.size() > MAX_SENDERS) {
			senders.remove(senders.iterator().next());
		}
	}

	private static final class Progress {

		private final AtomicLong applied = new AtomicLong();

		private volatile long queued;

		private boolean overdue;

	}

}
