package io.macula.gossip.broadcast.order;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Holds the deferred events, and all events that any thread publishes after them, so that
 * they keep their order. If a cached method takes too long or the queue is full, the
 * events are sent early, and not lost. Thread-safe.
 */
final class SendQueue {

	/**
	 * An outbox must have room for all of it at once.
	 */
	static final int MAX_BYTES = Channel.MAX_QUEUE_BYTES / 2;

	private static final Log logger = LogFactory.getLog(Channel.LOGGER);

	private static final Duration MAX_DEFERRAL = Duration.ofSeconds(1);

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final ChannelTimer timer;

	private final Statistics statistics;

	/**
	 * Held while queued events are sent, so that publishers cannot outrun that.
	 */
	private final Lock lock = new ReentrantLock();

	private final Condition emptied = this.lock.newCondition();

	private final Deque<Send> queue = new ArrayDeque<>();

	private final Set<DeferredSends> methods = ConcurrentHashMap.newKeySet();

	/**
	 * The size of the events that are queued, or are being sent from the queue.
	 */
	private volatile int bytes;

	SendQueue(ChannelTimer timer, Statistics statistics) {
		this.timer = timer;
		this.statistics = statistics;
	}

	/**
	 * Send an event once its method and the earlier events allow it.
	 * @param method the method on this thread that the event waits for, if any
	 * @param combined whether the event's future has a dependent, such as that of
	 * {@code allOf}, which would hide a waiting thread
	 */
	void add(Item item, Runnable action, @Nullable DeferredSends method, BooleanSupplier combined) {
		if (method == null && this.bytes == 0) {
			action.run();
			return;
		}
		this.lock.lock();
		try {
			this.queue.add(new Send(item.size(), action, method, combined));
			this.bytes += item.size();
			if (method != null && !method.isReleased() && this.methods.add(method)) {
				watch(method);
			}
			if (this.bytes > MAX_BYTES && releaseAll()) {
				warn("%d MiB of events were waiting for the method".formatted(MAX_BYTES / (1024 * 1024)));
			}
			sendDue();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Give the methods their time, and then send all events.
	 */
	void flush() {
		this.lock.lock();
		try {
			long remaining = MAX_DEFERRAL.toNanos();
			while (!this.queue.isEmpty() && remaining > 0) {
				remaining = this.emptied.awaitNanos(remaining);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			releaseAll();
			sendDue();
			this.lock.unlock();
		}
	}

	private void watch(DeferredSends method) {
		method.onRelease(() -> {
			this.methods.remove(method);
			sendDue();
		});
		checkLater(method, Thread.currentThread(), System.nanoTime() + MAX_DEFERRAL.toNanos());
	}

	private void checkLater(DeferredSends method, Thread thread, long deadline) {
		if (!this.timer.schedule(() -> check(method, thread, deadline), POLL_NANOS)) {
			method.release();
		}
	}

	private void check(DeferredSends method, Thread thread, long deadline) {
		if (method.isReleased() || waitsForItsEvent(method, thread)) {
			method.release();
		}
		else if (System.nanoTime() - deadline < 0) {
			checkLater(method, thread, deadline);
		}
		else if (method.release()) {
			warn("the method did not return within %d s".formatted(MAX_DEFERRAL.toSeconds()));
		}
	}

	/**
	 * A future such as that of {@link CompletableFuture#allOf} does not tell its sources
	 * that a thread waits for it.
	 */
	private boolean waitsForItsEvent(DeferredSends method, Thread thread) {
		Object blocker = LockSupport.getBlocker(thread);
		if (blocker == null || blocker.getClass().getNestHost() != CompletableFuture.class) {
			return false;
		}
		this.lock.lock();
		try {
			return this.queue.stream().anyMatch((send) -> send.method() == method && send.combined().getAsBoolean());
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean releaseAll() {
		boolean any = false;
		for (DeferredSends method : List.copyOf(this.methods)) {
			any |= method.release();
		}
		return any;
	}

	private void sendDue() {
		this.lock.lock();
		try {
			while (!this.queue.isEmpty() && this.queue.element().isDue()) {
				send(this.queue.remove());
			}
			if (this.queue.isEmpty()) {
				this.emptied.signalAll();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void send(Send send) {
		try {
			send.action().run();
		}
		catch (RuntimeException | Error ex) {
			// The event may be another thread's
			logger.error("Failed to send a deferred event; continuing with the next", ex);
		}
		finally {
			this.bytes -= send.size();
		}
	}

	private void warn(String reason) {
		this.statistics.warn("deferred", "",
				"Sent an event before its method's cache eviction, whose key uses #result, because %s. Use its arguments in the key, or publish after the method."
					.formatted(reason));
	}

	private record Send(int size, Runnable action, @Nullable DeferredSends method, BooleanSupplier combined) {

		boolean isDue() {
			return this.method == null || this.method.isReleased();
		}

	}

}
