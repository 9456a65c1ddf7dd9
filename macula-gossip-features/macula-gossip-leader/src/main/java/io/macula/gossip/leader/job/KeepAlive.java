package io.macula.gossip.leader.job;

import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command-line application's JVM alive until its postponed start-up tasks have
 * run, because all other threads of the starter are daemons. If a task fails, the JVM
 * ends with an exit code that says so. Thread-safe.
 */
final class KeepAlive {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private static final long POLL_MILLIS = 50;

	private static final long JUST_BEGUN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final String EXIT_THREAD = "gossip-leader-exit";

	/** These threads only wait for the others to end. */
	private static final Set<String> WAITING_THREADS = Set.of("DestroyJavaVM", EXIT_THREAD);

	private final BooleanSupplier owing;

	private final ToIntFunction<Throwable> exitCodes;

	private final CountDownLatch closed = new CountDownLatch(1);

	/** A task is no longer owed a moment before its failure is known. */
	private final AtomicInteger runningTasks = new AtomicInteger();

	private final AtomicInteger exitCode = new AtomicInteger();

	private @Nullable Thread thread;

	private volatile @Nullable Long begunAt;

	KeepAlive(BooleanSupplier owing, ToIntFunction<Throwable> exitCodes) {
		this.owing = owing;
		this.exitCodes = exitCodes;
	}

	/**
	 * A start-up task has begun, or has been skipped.
	 */
	void taskCalled(boolean begun) {
		if (begun) {
			this.begunAt = System.nanoTime();
		}
		else if (this.owing.getAsBoolean()) {
			start();
		}
	}

	private synchronized void start() {
		if (this.closed.getCount() > 0 && (this.thread == null || !this.thread.isAlive())) {
			Thread thread = new Thread(this::keepAlive, "gossip-leader-keep-alive");
			thread.setDaemon(false);
			try {
				thread.start();
				this.thread = thread;
			}
			catch (OutOfMemoryError ex) {
				logger.debug("Not keeping the JVM alive, because no thread can start", ex);
			}
		}
	}

	/**
	 * Run a start-up task whose failure would have ended the application's start-up.
	 * @param task returns its failure, or {@code null}
	 */
	void runTask(Supplier<@Nullable Throwable> task) {
		this.runningTasks.incrementAndGet();
		try {
			Throwable failure = task.get();
			if (failure != null && this.closed.getCount() > 0 && this.exitCode.compareAndSet(0, 1)) {
				this.exitCode.set(this.exitCodes.applyAsInt(failure));
			}
		}
		finally {
			this.runningTasks.decrementAndGet();
		}
	}

	/**
	 * An application that exits while a task has been running for a while means to
	 * interrupt it.
	 */
	void awaitBeforeExit() {
		Long begunAt = this.begunAt;
		if (begunAt == null || System.nanoTime() - begunAt < JUST_BEGUN_NANOS) {
			try {
				awaitTasks();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

	int exitCode() {
		return this.exitCode.get();
	}

	private void keepAlive() {
		try {
			awaitTasks();
			if (this.exitCode.get() != 0) {
				exitAfterOtherThreads();
			}
		}
		catch (InterruptedException ex) {
			// The context is closing
		}
	}

	/**
	 * Wait until nothing is owed, or the application stops.
	 */
	private void awaitTasks() throws InterruptedException {
		boolean waits = true;
		while (waits && (this.owing.getAsBoolean() || this.runningTasks.get() > 0)) {
			waits = !this.closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	/**
	 * A JVM whose last thread ends has the exit code 0. A server's threads do not end, so
	 * it keeps running.
	 */
	private void exitAfterOtherThreads() throws InterruptedException {
		Thread.currentThread().setName(EXIT_THREAD);
		for (Thread other = otherThread(); other != null; other = otherThread()) {
			other.join();
		}
		synchronized (this) {
			if (this.closed.getCount() == 0) {
				return;
			}
			// The shutdown hook must not wait for this thread
			this.thread = null;
		}
		System.exit(this.exitCode.get());
	}

	private static @Nullable Thread otherThread() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !thread.isDaemon() && !WAITING_THREADS.contains(thread.getName()))
			.findAny()
			.orElse(null);
	}

	void close() {
		Thread thread;
		synchronized (this) {
			this.closed.countDown();
			thread = this.thread;
		}
		if (thread != null) {
			thread.interrupt();
			try {
				thread.join(TimeUnit.SECONDS.toMillis(1));
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
