package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.membership.Member;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs the nodes that keep announcing themselves and stay unlinked, at whatever stage the
 * attempts end. The reason is the member's own, which the endpoint shows too.
 * Thread-safe.
 */
final class UnlinkableNodes {

	/**
	 * How long a node must announce itself before a failed attempt is logged. One that
	 * starts needs less.
	 */
	private static final long MIN_DURATION = Duration.ofSeconds(20).toNanos();

	/**
	 * When it is logged without waiting for the next attempt, which the back-off delays.
	 */
	private static final long MAX_DURATION = Duration.ofSeconds(40).toNanos();

	/**
	 * The most that the time between two announcements counts, because the node may have
	 * been down.
	 */
	private static final long MAX_GAP = Duration.ofSeconds(10).toNanos();

	private final UnlinkableLog log;

	private final Predicate<InetAddress> belongs;

	private final Map<NodeName, Attempts> nodes = new HashMap<>();

	/**
	 * Create an instance.
	 * @param belongs tests whether an accepted announcement from an address shows that
	 * its node is meant to be in this cluster
	 */
	UnlinkableNodes(String cluster, Log logger, Predicate<InetAddress> belongs) {
		this.log = new UnlinkableLog(cluster, logger);
		this.belongs = belongs;
	}

	/**
	 * Record an attempt at a node that has proved the key or is trusted.
	 */
	synchronized void dialled(NodeName node) {
		attemptsOf(node).belongs = true;
	}

	synchronized void failed(NodeName node, ConnectFailure failure) {
		Attempts attempts = attemptsOf(node);
		attempts.failedAt(failure.kind());
		// The dialling and the accepting side have different words for this cause
		if (failure.kind() == ConnectFailure.Kind.WRONG_COOKIE && attempts.warnedReason != null
				&& attempts.warnedReason.contains(HandshakeException.COOKIES_DIFFER)) {
			warnedElsewhere(node, failure.description());
		}
	}

	synchronized void refused(NodeName node, ConnectRefusal refusal) {
		attemptsOf(node).failedAt(refusal);
	}

	/**
	 * Record that another warning has given a node's reason. This class stays quiet about
	 * the node while that reason lasts or recurs.
	 */
	synchronized void warnedElsewhere(NodeName node, String reason) {
		Attempts attempts = attemptsOf(node);
		attempts.warnedReason = reason;
		attempts.duration = 0;
	}

	synchronized void linked(NodeName node) {
		this.nodes.remove(node);
	}

	/**
	 * Return whether the last attempt ended with an unanswered challenge.
	 */
	synchronized boolean isUnproven(NodeName node) {
		Attempts attempts = this.nodes.get(node);
		return attempts != null && attempts.stage == ConnectRefusal.UNPROVEN;
	}

	private Attempts attemptsOf(NodeName node) {
		return this.nodes.computeIfAbsent(node, (name) -> new Attempts());
	}

	/**
	 * Log the nodes that have been unlinked for long enough.
	 * @param unlinked the members that are not up; all others are forgotten
	 */
	void review(Collection<Member> unlinked, long now) {
		this.log.write(update(unlinked), now);
	}

	private synchronized List<UnlinkableLog.Entry> update(Collection<Member> unlinked) {
		this.nodes.keySet().retainAll(unlinked.stream().map(Member::name).collect(Collectors.toSet()));
		for (Member member : unlinked) {
			Attempts attempts = attemptsOf(member.name());
			attempts.belongs |= this.belongs.test(member.address());
			attempts.update(member);
		}
		return entries().toList();
	}

	synchronized List<String> warnings() {
		return entries().filter(UnlinkableLog.Entry::warning).map(UnlinkableLog.Entry::text).toList();
	}

	private Stream<UnlinkableLog.Entry> entries() {
		return this.nodes.values()
			.stream()
			.flatMap((attempts) -> Stream.ofNullable(attempts.entry))
			.sorted(Comparator.comparing(UnlinkableLog.Entry::node));
	}

	/**
	 * The attempts since a node was last linked.
	 */
	private static final class Attempts {

		private boolean belongs;

		private Enum<?> stage = ConnectFailure.Kind.OTHER;

		private @Nullable String warnedReason;

		private @Nullable Long announcedAt;

		/** How long the node has announced itself since an attempt failed. */
		private long duration;

		private UnlinkableLog.@Nullable Entry entry;

		/** Whether an attempt has failed since the last review. */
		private boolean failed;

		void failedAt(Enum<?> stage) {
			this.stage = stage;
			this.failed = true;
		}

		void update(Member member) {
			String reason = member.downCause();
			if (reason == null) {
				return;
			}
			if (this.announcedAt != null && !reason.equals(this.warnedReason)) {
				this.duration += Math.min(member.lastHeardAt() - this.announcedAt, MAX_GAP);
			}
			this.announcedAt = member.lastHeardAt();
			if (this.duration >= (this.failed ? MIN_DURATION : MAX_DURATION) || this.entry != null) {
				this.entry = new UnlinkableLog.Entry(member.name(), this.belongs, this.stage,
						"%s keeps announcing itself, but cannot be linked: %s.".formatted(member.name(), reason));
			}
			this.failed = false;
		}

	}

}
