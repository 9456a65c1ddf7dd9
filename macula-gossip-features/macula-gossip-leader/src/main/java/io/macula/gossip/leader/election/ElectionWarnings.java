package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Warns when this node keeps seeing no leader or several, or has led beside another. It
 * is updated under the election's lock, and read on any thread.
 */
final class ElectionWarnings {

	/**
	 * After a partition, one of two leaders needs a moment to step down.
	 */
	private static final Duration SEVERAL_LEADERS = Duration.ofSeconds(5);

	private static final Duration NO_LEADER = Duration.ofSeconds(30);

	/** Longer, because a single worker may be restarting. */
	private static final Duration NO_OBSERVED_LEADER = Duration.ofMinutes(1);

	private final int minimumNodes;

	private final Duration initialDelay;

	private final Log logger;

	private @Nullable Set<NodeName> leaders;

	private long since;

	private boolean hasObservedLeader;

	private volatile List<String> current = List.of();

	ElectionWarnings(ElectionSettings settings, Log logger) {
		this.minimumNodes = settings.minimumNodes();
		this.initialDelay = settings.initialDelay();
		this.logger = logger;
	}

	List<String> current() {
		return this.current;
	}

	void clear() {
		this.leaders = null;
		this.current = List.of();
	}

	void check(Election election, ClusterState cluster, long now) {
		Set<NodeName> leaders = election.leaders(now).collect(Collectors.toCollection(TreeSet::new));
		leadersAre(leaders, now);
		// Some followers report the previous leader for a while
		Duration several = SEVERAL_LEADERS.plus(
				election.peers().containsAll(leaders) ? Duration.ZERO : CallQueue.reportTime(election.peers().size()));
		if (leaders.size() > 1 && now - this.since >= several.toNanos()) {
			report("This application has several leaders, %s, and each runs the jobs. Check the network between them, and set macula.gossip.leader.minimum-nodes to a majority."
				.formatted(leaders));
		}
		if (election.claim().waiting()) {
			// MinorityWait has reported the reason
			clear();
		}
		else if (leaders.isEmpty() && now - this.since >= NO_LEADER.toNanos()) {
			report("This application has had no leader for %d s, so its @LeaderOnly methods do not run: %s"
				.formatted(NO_LEADER.toSeconds(), whyNoLeader(election, cluster)));
		}
	}

	/**
	 * Check an instance that is no candidate. One that has never seen a leader may be
	 * alone on purpose, as on a laptop.
	 */
	void checkObserved(@Nullable NodeName leader, long now) {
		leadersAre((leader != null) ? Set.of(leader) : Set.of(), now);
		this.hasObservedLeader |= leader != null;
		if (leader == null && this.current.isEmpty() && now - this.since >= NO_OBSERVED_LEADER.toNanos()) {
			String message = "This instance has seen no leader for %d s, and runs no @LeaderOnly method itself, because macula.gossip.leader.candidate is false. Check that a candidate with the same spring.application.name is running, ready and connected."
				.formatted(NO_OBSERVED_LEADER.toSeconds());
			if (this.hasObservedLeader) {
				this.logger.warn(message);
			}
			else {
				this.logger.info(message);
			}
			this.current = List.of(message);
		}
	}

	private void leadersAre(Set<NodeName> leaders, long now) {
		if (!leaders.equals(this.leaders)) {
			clear();
			this.leaders = leaders;
			this.since = now;
		}
	}

	private String whyNoLeader(Election election, ClusterState cluster) {
		if (!cluster.canLink()) {
			return "this JVM cannot encrypt links, so the instance can neither find the leader nor lead. The health indicator and an earlier warning name the fix.";
		}
		if (!election.awaitedPeers().isEmpty()) {
			return "%s may be cut off from most candidates, and this instance waits with them. Check their logs."
				.formatted(election.awaitedPeers());
		}
		List<NodeName> silent = election.unconfirmedPeers();
		if (!silent.isEmpty()) {
			return "%s do not respond to the election. Check their logs and load.".formatted(silent);
		}
		if (!election.hasListened()) {
			return whyWaiting(cluster.hasPeers());
		}
		if (election.reach() < this.minimumNodes) {
			return "%d candidate(s) are connected, but macula.gossip.leader.minimum-nodes is %d. Start more instances, or lower the minimum."
				.formatted(election.reach(), this.minimumNodes);
		}
		NodeName preferred = election.preferred();
		return (preferred != null)
				? "%s is next, but has too few votes. Check the network between the instances, and that all have the same macula.gossip.leader.minimum-nodes."
					.formatted(preferred)
				: "no candidate that could lead is ready. Check the readiness of the instances.";
	}

	private String whyWaiting(boolean hasPeers) {
		String reason = "this instance is still waiting for the others.";
		if (!hasPeers || this.initialDelay.compareTo(NO_LEADER) >= 0) {
			reason += " It waits for two intervals (%d s), or longer while nodes are connecting. Lower macula.gossip.interval to elect a leader sooner."
				.formatted(this.initialDelay.toSeconds());
		}
		return hasPeers ? reason + " Check the peers at the gossip endpoint." : reason;
	}

	/**
	 * One of two leaders steps down as soon as they meet, so {@link #check} does not see
	 * them.
	 */
	void reportRivals(Election election, BooleanSupplier hasPeers) {
		for (NodeName rival : election.history().takeRivals()) {
			this.logger.warn(
					"%s and %s have both been leading, so @LeaderOnly jobs may have run twice. They were not connected. %s. To prevent that, set macula.gossip.leader.minimum-nodes to a majority of the instances."
						.formatted(election.self(), rival, hasPeers.getAsBoolean()
								? "List at least two seeds in macula.gossip.peers" : "Check the network between them"));
		}
	}

	private void report(String warning) {
		if (this.current.isEmpty()) {
			this.logger.warn(warning);
		}
		this.current = List.of(warning);
	}

}
