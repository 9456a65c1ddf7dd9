package io.macula.gossip.feature;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

import io.macula.gossip.GossipStatus;

/**
 * Tells whether a node is still joining, and waits for the end of that. Joining ends with
 * time and not with an event, so this class polls while somebody waits. Thread-safe.
 */
public final class JoinProgress {

	private final FeatureNode cluster;

	public JoinProgress(FeatureNode cluster) {
		this.cluster = cluster;
	}

	public FeatureNode cluster() {
		return this.cluster;
	}

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/**
	 * Below the 30 s that Kubernetes allows for a shutdown.
	 */
	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

	/**
	 * Return whether Spring has yet to start the node, or the node is still opening. Ask
	 * this first, because the node may start between two questions.
	 */
	public boolean isBeforeStart() {
		return (this.cluster.service().isAutoStartup() && !this.cluster.service().isRunning()
				&& this.cluster.service().getStatus().lifecycle() == GossipStatus.Lifecycle.NOT_STARTED)
				|| this.cluster.isOpening();
	}

	public boolean isFindingNodes() {
		return this.cluster.isFindingNodes();
	}

	public boolean isStarting() {
		return isBeforeStart() || isFindingNodes();
	}

	/**
	 * Block until a condition holds that the end of joining fulfils.
	 */
	public static void await(BooleanSupplier done) {
		while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	/**
	 * Block while a leaving node is finding the others, unless a condition holds first.
	 * @return {@code false} if the time was up first
	 */
	public boolean awaitBeforeLeaving(BooleanSupplier done) {
		long deadline = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
		await(() -> done.getAsBoolean() || !isFindingNodes() || System.nanoTime() - deadline >= 0);
		return done.getAsBoolean() || !isFindingNodes();
	}

	/**
	 * Wait on the JDK's timer for a condition that the end of joining fulfils.
	 * @return completes on that timer, so its stages must not block
	 */
	public static CompletableFuture<Boolean> when(BooleanSupplier done) {
		return when(done, (task, nanos) -> CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
			.execute(task));
	}

	/**
	 * Wait without blocking for a condition that the end of joining fulfils.
	 * @param timer runs a task after some nanoseconds
	 */
	public static CompletableFuture<Boolean> when(BooleanSupplier done, ObjLongConsumer<Runnable> timer) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		poll(done, (task) -> timer.accept(task, POLL_NANOS), result);
		return result;
	}

	private static void poll(BooleanSupplier done, Executor later, CompletableFuture<Boolean> result) {
		try {
			if (result.isDone() || done.getAsBoolean()) {
				result.complete(true);
			}
			else {
				later.execute(() -> poll(done, later, result));
			}
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			result.completeExceptionally(ex);
		}
	}

}
