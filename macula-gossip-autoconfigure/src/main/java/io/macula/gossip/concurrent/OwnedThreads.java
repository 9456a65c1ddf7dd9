package io.macula.gossip.concurrent;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remembers the threads that one component creates, so that it can wait for them when it
 * closes. The application may close its context on one of them, so the current thread is
 * never interrupted or waited for. Thread-safe.
 */
public final class OwnedThreads {

	/**
	 * Idle threads end at once. One that is stuck in application code or a DNS look-up is
	 * a daemon, and is left behind.
	 */
	private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

	private final Set<Thread> threads = Collections.newSetFromMap(new WeakHashMap<>());

	/**
	 * Wrap a factory so that its threads are tracked.
	 */
	public ThreadFactory tracking(ThreadFactory factory) {
		return (task) -> add(factory.newThread(task));
	}

	/**
	 * Return a factory of numbered daemon threads.
	 */
	public ThreadFactory daemons(String namePrefix) {
		AtomicInteger count = new AtomicInteger();
		return (task) -> {
			Thread thread = new Thread(task, namePrefix + count.incrementAndGet());
			thread.setDaemon(true);
			return add(thread);
		};
	}

	public synchronized Thread add(Thread thread) {
		this.threads.add(thread);
		return thread;
	}

	public synchronized boolean includesCurrent() {
		return this.threads.contains(Thread.currentThread());
	}

	/**
	 * Shut down the executor that uses these threads, and wait for them.
	 */
	public void shutDown(ExecutorService executor) {
		if (includesCurrent()) {
			executor.shutdown();
		}
		else {
			executor.shutdownNow();
		}
		awaitEnd();
	}

	/**
	 * Wait briefly until the threads have ended.
	 */
	public void awaitEnd() {
		long deadline = System.nanoTime() + END_TIMEOUT.toNanos();
		try {
			for (Thread thread : snapshot()) {
				if (thread != Thread.currentThread()) {
					TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private synchronized List<Thread> snapshot() {
		return List.copyOf(this.threads);
	}

}
