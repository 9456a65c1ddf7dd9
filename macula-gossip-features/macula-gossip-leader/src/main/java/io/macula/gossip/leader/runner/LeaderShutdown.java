package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.feature.ShutdownParticipant;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.job.CallsInProgress;
import io.macula.gossip.leader.job.StopLog;
import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Waits for running {@code @LeaderOnly} methods and revoked listeners while the context
 * closes, and interrupts those that take too long. It waits in the lifecycle phase in
 * which Spring waits for the executors, so the two waits overlap, and the lifecycle beans
 * that a job uses still run. Used by the thread that closes the context.
 */
@Internal
public final class LeaderShutdown implements ShutdownParticipant, SmartLifecycle, DisposableBean {

	/**
	 * The wait for an ordinary handover, and again for interrupted jobs.
	 */
	static final Duration GRACE = Duration.ofSeconds(1);

	private static final Log logger = LogFactory.getLog(Leadership.class);

	/** A dependency on that bean would make Spring stop this one first. */
	private final Supplier<@Nullable GossipLeadership> leadership;

	private final CallsInProgress jobs;

	private final OwnedThreads threads = new OwnedThreads();

	/**
	 * Waiting on the closing thread would delay the other beans of the phase, and ignore
	 * Spring's timeout.
	 */
	private final ThreadPoolExecutor waiting = this.threads.single("gossip-leader-stop");

	private volatile @Nullable LeadershipRunner runner;

	public LeaderShutdown(Supplier<@Nullable GossipLeadership> leadership, CallsInProgress jobs) {
		this.leadership = leadership;
		this.jobs = jobs;
	}

	@Override
	public Stage shutdownStage() {
		return Stage.WORK;
	}

	@Override
	public void closing() {
		GossipLeadership leadership = this.leadership.get();
		if (leadership != null) {
			leadership.closing();
		}
	}

	@Override
	public @Nullable Runnable takeOver(GossipClusterService cluster) {
		GossipLeadership leadership = this.leadership.get();
		LeadershipRunner runner = (leadership != null) ? leadership.leaveLate(cluster) : null;
		if (runner == null) {
			return null;
		}
		this.runner = runner;
		return this::finish;
	}

	@Override
	public boolean hasRunningJobs() {
		LeadershipRunner runner = this.runner;
		return runner != null && runner.hasRunningJobs();
	}

	@Override
	public void destroyingExecutors() {
		this.jobs.destroyingExecutors();
	}

	/**
	 * End what Spring no longer waits for, so that the successor can start it.
	 */
	private void finish() {
		LeadershipRunner runner = Objects.requireNonNull(this.runner);
		// Spring may have ended the phase first
		this.threads.shutDown(this.waiting);
		LeadershipEvents events = runner.events();
		String listener = prepareToAwait(events) ? events.leaveBehind() : null;
		if (listener != null) {
			logger.warn("Stopping although %s has not returned. %s Shorten the listener.".formatted(listener,
					StopLog.LIMIT));
		}
		if (runner.hasRunningJobs()) {
			this.jobs.interrupt();
		}
		this.jobs.reportUnfinished();
		// As in the stop itself, a listener that closes the context waits for nothing
		if (!events.isListenerThread()) {
			runner.awaitJobs(GRACE);
		}
	}

	@Override
	public void start() {
		OwnedThreads.keep(this.waiting);
	}

	@Override
	public boolean isRunning() {
		return this.runner != null;
	}

	@Override
	public void stop() {
		CompletableFuture<Boolean> stopped = new CompletableFuture<>();
		stop(() -> stopped.complete(true));
		stopped.join();
	}

	@Override
	public void stop(Runnable callback) {
		LeadershipRunner runner = this.runner;
		CallsInProgress.Awaited jobs = this.jobs.toAwait();
		boolean listeners = runner != null && prepareToAwait(runner.events());
		if (runner == null || (!listeners && jobs.isDone())) {
			callback.run();
			return;
		}
		long start = System.nanoTime();
		LeadershipEvents events = listeners ? runner.events() : null;
		long deadline = start + JobState.HANDOVER_TIMEOUT.toNanos();
		this.waiting.execute(() -> {
			try {
				await(events, jobs, start + StopLog.DELAY.toNanos());
				if (!Thread.currentThread().isInterrupted()) {
					StopLog.waitingFor(jobs.remaining(), (events != null) ? events.awaitedListener() : null);
					await(events, jobs, deadline);
				}
			}
			finally {
				callback.run();
			}
		});
	}

	private static void await(@Nullable LeadershipEvents events, CallsInProgress.Awaited jobs, long deadline) {
		if (events != null) {
			events.await(Duration.ofNanos(deadline - System.nanoTime()));
		}
		jobs.await(deadline);
	}

	/**
	 * Let the revoked event pass a listener that is blocked in {@link System#exit}, and
	 * return whether any listener remains. A listener that closes the context waits for
	 * none.
	 */
	private static boolean prepareToAwait(LeadershipEvents events) {
		if (events.isListenerThread()) {
			return false;
		}
		events.skipClosingListener();
		return events.hasListenersToAwait();
	}

	/**
	 * That of Spring's executors and schedulers.
	 */
	@Override
	public int getPhase() {
		return Integer.MAX_VALUE / 2;
	}

	@Override
	public void destroy() {
		this.threads.shutDown(this.waiting);
	}

}
