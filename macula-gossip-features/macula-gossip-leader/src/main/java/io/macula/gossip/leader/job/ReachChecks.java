package io.macula.gossip.leader.job;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.feature.OptionalClass;
import io.macula.gossip.leader.gate.JobGate;
import reactor.core.scheduler.Schedulers;

/**
 * Checks that this instance is not cut off before a job is called for a silent node. The
 * calls for one event share one check, because a listener may make thousands. A caller
 * waits for the result if it can, so that its call keeps its order and its transaction.
 * Thread-safe.
 */
final class ReachChecks {

	private static final boolean REACTOR = OptionalClass.REACTOR.isPresent();

	private final Map<NodeDownEvent, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

	/**
	 * Return whether this thread is no event loop.
	 */
	static boolean mayBlock() {
		return !(REACTOR && Schedulers.isInNonBlockingThread());
	}

	NodeDown departure(JobGate gate, Job job, NodeDownEvent event) {
		Check check = this.checks.computeIfAbsent(event, (first) -> new Check(gate.checkReach()));
		NodeDown down = NodeDown.of(event);
		if (job.reactive() == null && mayBlock() && gate.mayBegin(job.name())) {
			check.await(gate, down);
		}
		return down.certainWhen(
				check.returned ? () -> !down.upAgain().getAsBoolean() && check.reached.getAsBoolean() : check.reached);
	}

	private static final class Check {

		private final BooleanSupplier reached;

		private volatile boolean awaited;

		/** Whether the node came back during the wait, as after a short partition. */
		private volatile boolean returned;

		Check(BooleanSupplier reached) {
			this.reached = reached;
		}

		void await(JobGate gate, NodeDown down) {
			if (!this.awaited && !this.reached.getAsBoolean()) {
				gate.awaitReach(this.reached);
				this.returned = down.upAgain().getAsBoolean();
			}
			this.awaited = true;
		}

	}

}
