package io.macula.gossip.cloud;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.OwnedThreads;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the heartbeat a few times after the last change, for a gateway whose routes
 * come from discovery. Route refreshes can overlap, and the one that ends last wins even
 * if it has read older instances. Only another refresh corrects that. Thread-safe.
 */
final class HeartbeatRepeater {

	private static final List<Integer> GAP_SECONDS = List.of(1, 2, 2, 5, 20);

	private final OwnedThreads threads = new OwnedThreads();

	private final ScheduledThreadPoolExecutor timer = this.threads.timer("gossip-heartbeat-");

	private @Nullable Future<?> next;

	private int repeats;

	private boolean closed;

	/**
	 * Start the thread, and return it for the heartbeats that report a change.
	 */
	Executor start() {
		OwnedThreads.keep(this.timer);
		return this.timer;
	}

	synchronized void restart(Runnable heartbeat) {
		this.repeats = 0;
		scheduleNext(heartbeat);
	}

	private synchronized void scheduleNext(Runnable heartbeat) {
		cancelNext();
		if (!this.closed && this.repeats < GAP_SECONDS.size()) {
			this.next = this.timer.schedule(() -> repeat(heartbeat), GAP_SECONDS.get(this.repeats++), TimeUnit.SECONDS);
		}
	}

	private void cancelNext() {
		if (this.next != null) {
			this.next.cancel(false);
		}
	}

	private void repeat(Runnable heartbeat) {
		try {
			heartbeat.run();
		}
		finally {
			scheduleNext(heartbeat);
		}
	}

	void close() {
		synchronized (this) {
			this.closed = true;
			cancelNext();
		}
		// Without an interrupt, which would fail a refresh that is running
		this.timer.shutdown();
		this.threads.awaitEnd();
	}

}
