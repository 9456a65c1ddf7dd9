package io.macula.gossip.leader.job;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.gate.JobGate;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Holds the calls for a {@link NodeDownEvent} that this instance may not make yet. The
 * leader may be the node that is down, or have failed with it. So a call waits until this
 * instance leads, or another one has confirmed that it does and may make the call.
 * Thread-safe; it never calls the gate under its own lock.
 */
final class NodeDownCalls {

	private static final int MAX_HELD = 1024;

	private final Supplier<JobGate> gate;

	private final Executor executor;

	private final Log logger;

	private final Deque<Held> held = new ArrayDeque<>();

	private final AtomicBoolean overflowed = new AtomicBoolean();

	private boolean delivering;

	private volatile boolean lacksThread;

	NodeDownCalls(Supplier<JobGate> gate, Executor executor, Log logger) {
		this.gate = gate;
		this.executor = executor;
		this.logger = logger;
	}

	synchronized boolean isIdle() {
		return this.held.isEmpty() && !this.delivering;
	}

	/**
	 * Queue a listener's call until it is known whether this instance or another leads.
	 * The call is skipped if this instance cannot become the leader.
	 * @param run calls the listener, and must then end the job, which this class begins
	 */
	void hold(String job, NodeDown down, Runnable run) {
		// This also sends the calls that the check of a silent node has queued
		CompletableFuture<Boolean> otherLeader = this.gate.get().awaitOtherLeader(down.isSilent());
		if (otherLeader == null) {
			return;
		}
		Held call = new Held(job, down, run, otherLeader);
		Held oldest;
		synchronized (this) {
			this.held.add(call);
			oldest = (this.held.size() > MAX_HELD) ? this.held.peek() : null;
		}
		if (oldest != null && remove(oldest) && this.overflowed.compareAndSet(false, true)) {
			this.logger.warn(
					"More than %d calls for a NodeDownEvent wait for a leader, so the oldest are dropped, starting with %s for %s. Let such work expire in the database too."
						.formatted(MAX_HELD, oldest.job(), oldest.down().describe()));
		}
		otherLeader.thenAccept((sawIt) -> {
			if (remove(call) && !sawIt) {
				reportLost(call, call.down().event() != null);
			}
		});
		deliverSoon();
	}

	/**
	 * Make the calls that this instance may make now.
	 */
	void deliverSoon() {
		Held first = (first() != null && this.gate.get().leads()) ? next() : null;
		if (first == null || !this.gate.get().mayBegin(first.job())) {
			return;
		}
		synchronized (this) {
			if (this.delivering) {
				return;
			}
			this.delivering = true;
		}
		try {
			this.executor.execute(this::deliver);
			this.lacksThread = false;
		}
		catch (OutOfMemoryError ex) {
			// The election's next step tries again
			if (!this.lacksThread) {
				ThreadFaults.warnOfShortage(ex);
			}
			this.lacksThread = true;
			synchronized (this) {
				this.delivering = false;
			}
		}
	}

	private void deliver() {
		try {
			for (Held call = next(); call != null; call = next()) {
				if (call.down().upAgain().getAsBoolean()) {
					if (remove(call)) {
						reportIfRestarted(call);
					}
				}
				else if (this.gate.get().begin(call.job())) {
					remove(call);
					call.run().run();
				}
				else {
					return;
				}
			}
		}
		finally {
			synchronized (this) {
				this.delivering = false;
			}
		}
	}

	/**
	 * This instance is stopping. A call for a node that has stopped is normally lost when
	 * all instances stop together.
	 */
	void close() {
		for (Held call = first(); call != null; call = first()) {
			boolean heldElsewhere = call.down().isSilent() && this.gate.get().areCallsHeldElsewhere();
			if (remove(call) && !heldElsewhere) {
				reportLost(call, call.down().isFailure());
			}
		}
	}

	private void reportLost(Held call, boolean warn) {
		if (call.down().upAgain().getAsBoolean()) {
			reportIfRestarted(call);
			return;
		}
		String message = "The call of %s for %s may have run on no instance. Let such work expire in the database too."
			.formatted(call.job(), call.down().describe());
		log(message, warn);
	}

	/**
	 * A node that was only out of reach still has its work. A new process under its name
	 * does not, but the call could release what that process has begun.
	 */
	private void reportIfRestarted(Held call) {
		if (call.down().event() instanceof NodeDownEvent event
				&& FeatureNode.of(event.getSource()).departureOf(event).restarted()) {
			log("Skipped the call of %s for %s, because a new process has that name now. The work of the old process has not been released. Look for it when an instance starts, or remove macula.gossip.node-name so that each process has its own name."
				.formatted(call.job(), event.getNode().name()), !event.isGraceful());
		}
	}

	private void log(String message, boolean warn) {
		if (warn) {
			this.logger.warn(message);
		}
		else {
			this.logger.info(message);
		}
	}

	private synchronized @Nullable Held first() {
		return this.held.peek();
	}

	/**
	 * Return the first call that can be made or dropped. One for a silent node can wait
	 * for long, and must not hold up those for a stop or a crash.
	 */
	private @Nullable Held next() {
		List<Held> calls;
		synchronized (this) {
			calls = List.copyOf(this.held);
		}
		return calls.stream()
			.filter((call) -> call.down().isCertain() || call.down().upAgain().getAsBoolean())
			.findFirst()
			.orElse(null);
	}

	private synchronized boolean remove(Held call) {
		call.otherLeader().cancel(false);
		return this.held.remove(call);
	}

	private record Held(String job, NodeDown down, Runnable run, CompletableFuture<Boolean> otherLeader) {
	}

}
