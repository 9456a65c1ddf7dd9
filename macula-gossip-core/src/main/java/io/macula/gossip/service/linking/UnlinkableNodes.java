package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.membership.Member;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Warns about nodes that keep announcing themselves, but cannot be linked from either
 * side. It knows only nodes that have proved the key or are trusted. Thread-safe.
 */
final class UnlinkableNodes {

	/** A node that starts, stops or crashes fails fewer attempts, and for less time. */
	private static final int MIN_FAILURES = 3;

	private static final long MIN_DURATION = Duration.ofSeconds(15).toNanos();

	private final String cluster;

	private final Log logger;

	private final Map<NodeName, Attempts> nodes = new HashMap<>();

	UnlinkableNodes(String cluster, Log logger) {
		this.cluster = cluster;
		this.logger = logger;
	}

	synchronized void dialled(NodeName node, Destination destination) {
		Attempts attempts = this.nodes.computeIfAbsent(node, (name) -> new Attempts());
		// An attempt through EPMD has no port
		if (destination.port() != 0 || attempts.port == 0) {
			attempts.host = destination.address().getHostAddress();
			attempts.port = destination.port();
		}
	}

	/**
	 * The other kinds of failure are deliberate, or have warnings of their own.
	 */
	synchronized void failed(NodeName node, ConnectFailure failure) {
		Attempts attempts = this.nodes.get(node);
		if (attempts == null) {
			return;
		}
		if (failure.kind() != ConnectFailure.Kind.OTHER && failure.kind() != ConnectFailure.Kind.TLS_FAILED) {
			this.nodes.remove(node);
			return;
		}
		attempts.failed = true;
		attempts.cause = failure.description();
	}

	synchronized void linked(NodeName node) {
		this.nodes.remove(node);
	}

	void review(Collection<Member> members, long now) {
		newWarnings(members, now).forEach(this.logger::warn);
	}

	private synchronized List<String> newWarnings(Collection<Member> members, long now) {
		if (this.nodes.isEmpty()) {
			return List.of();
		}
		List<String> warnings = new ArrayList<>();
		Set<NodeName> unlinked = new HashSet<>();
		for (Member member : members) {
			Attempts attempts = this.nodes.get(member.name());
			if (attempts != null && member.state() == NodeState.DISCOVERED) {
				unlinked.add(member.name());
				if (attempts.count(member, now) && attempts.warning == null) {
					attempts.warning = describe(member.name(), attempts);
					warnings.add("Cluster '%s': %s".formatted(this.cluster, attempts.warning));
				}
			}
		}
		this.nodes.keySet().retainAll(unlinked);
		return warnings;
	}

	private static String describe(NodeName node, Attempts attempts) {
		return "%s keeps announcing itself, but cannot be linked at %s, %s. The two nodes share no events, evictions or leader. Set macula.gossip.distribution.port on that node, and allow that TCP port in the firewalls. Last error: %s"
			.formatted(node, attempts.host,
					(attempts.port != 0) ? "TCP port " + attempts.port : "on the TCP port that its EPMD has",
					attempts.cause);
	}

	synchronized List<String> warnings() {
		return this.nodes.values()
			.stream()
			.flatMap((attempts) -> Stream.ofNullable(attempts.warning))
			.sorted()
			.toList();
	}

	/**
	 * The attempts since a node was last linked.
	 */
	private static final class Attempts {

		private String host = "";

		private int port;

		private String cause = "";

		/** Whether an attempt has failed since the last review. */
		private boolean failed;

		private int failures;

		private long firstFailureAt;

		private long lastFailureAt;

		private @Nullable String warning;

		/**
		 * Count a new failure if the node has announced itself since the previous one.
		 * @return whether it has been counted, and the node has failed for long enough
		 */
		boolean count(Member member, long now) {
			boolean counts = this.failed && (this.failures == 0 || member.lastHeardAt() - this.lastFailureAt > 0);
			this.failed = false;
			if (!counts) {
				return false;
			}
			if (this.failures++ == 0) {
				this.firstFailureAt = now;
			}
			this.lastFailureAt = now;
			return this.failures >= MIN_FAILURES && now - this.firstFailureAt >= MIN_DURATION;
		}

	}

}
