package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.support.logging.ListenerWatch;

/**
 * Lets a standalone instance lead from its creation until it stops. Thread-safe.
 */
final class StandaloneRunner implements LeadershipRunner {

	/** A listener that blocks does not prevent a start-up in a cluster either. */
	private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

	private final FeatureNode cluster;

	private final boolean candidate;

	private final LeadershipEvents events;

	private volatile boolean leading;

	private boolean running;

	StandaloneRunner(Leadership source, FeatureNode cluster, boolean candidate, LeadershipPublisher publisher) {
		this.cluster = cluster;
		this.candidate = candidate;
		this.leading = candidate;
		ListenerWatch watch = cluster.watchListeners("leadership events");
		this.events = new LeadershipEvents(source, (event) -> watch.run(() -> publisher.publish(event)), () -> {
		}, cluster::retrying);
	}

	@Override
	public boolean isLeader() {
		return this.leading;
	}

	@Override
	public Optional<NodeName> getLeader() {
		return Optional.ofNullable(this.leading ? this.cluster.service().getNodeName() : null);
	}

	@Override
	public synchronized void stepDown(Leadership source) {
		if (this.running && this.leading) {
			change(false).thenRun(this::leadAgain);
		}
	}

	private synchronized void leadAgain() {
		if (this.running && !this.leading) {
			change(true);
		}
	}

	/**
	 * A call also runs while this instance yields or stops, because no other would make
	 * it. A test may have stubbed the bean's answer.
	 */
	@Override
	public JobGate jobGate(Leadership leadership, Runnable afterStep) {
		return (job) -> {
			synchronized (this) {
				return leadership.isLeader() || (this.candidate && !this.leading);
			}
		};
	}

	@Override
	public void start() {
		synchronized (this) {
			boolean starts = !this.running;
			this.running = true;
			if (!starts || !this.candidate) {
				return;
			}
			this.events.start();
			change(true);
		}
		this.events.await(START_TIMEOUT);
	}

	@Override
	public void stop(Duration timeout) {
		synchronized (this) {
			if (this.running && this.leading) {
				change(false);
			}
			this.running = false;
		}
		if (!this.events.isListenerThread()) {
			this.events.await(timeout);
		}
	}

	@Override
	public LeadershipEvents events() {
		return this.events;
	}

	private CompletableFuture<?> change(boolean leading) {
		this.leading = leading;
		return this.events.publish(leading);
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

	@Override
	public void close() {
		this.events.close();
	}

}
