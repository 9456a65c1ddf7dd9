package io.macula.gossip.support.logging;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.GossipClusterService;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Warns when an application's listener blocks the thread that delivers events, once for
 * each place in the code. One thread at a time calls listeners, and one other checks.
 */
public final class ListenerWatch {

	private static final Log logger = LogFactory.getLog(GossipClusterService.class);

	private static final Duration LIMIT = Duration.ofSeconds(10);

	private static final int MAX_PLACES = 64;

	private final String events;

	private final AtomicReference<@Nullable Call> current = new AtomicReference<>();

	private final Set<List<StackTraceElement>> reportedPlaces = new HashSet<>();

	private @Nullable Call reportedCall;

	public ListenerWatch(String events) {
		this.events = events;
	}

	/**
	 * Call listeners on this thread.
	 */
	public void run(Runnable listeners) {
		Call call = new Call(Thread.currentThread(), System.nanoTime());
		this.current.lazySet(call);
		try {
			listeners.run();
		}
		finally {
			this.current.compareAndSet(call, null);
		}
	}

	/**
	 * Warn if a listener has blocked for too long.
	 * @param now the value of {@link System#nanoTime()}
	 */
	public synchronized void check(long now) {
		Call call = this.current.get();
		if (call == null || call == this.reportedCall || now - call.since() < LIMIT.toNanos()) {
			return;
		}
		this.reportedCall = call;
		StackTraceElement[] frames = call.thread().getStackTrace();
		if (call == this.current.get() && this.reportedPlaces.size() < MAX_PLACES
				&& this.reportedPlaces.add(List.of(frames))) {
			Throwable place = new Throwable("Stack of the thread " + call.thread().getName());
			place.setStackTrace(frames);
			logger.warn(
					"A listener of %s has been blocking for %d s, so later ones are not delivered. Move slow work to another thread."
						.formatted(this.events, LIMIT.toSeconds()),
					place);
		}
	}

	private record Call(Thread thread, long since) {
	}

}
