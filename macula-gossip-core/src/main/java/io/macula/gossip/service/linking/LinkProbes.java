package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.membership.MembershipView;

/**
 * Probes the quiet links to JVM nodes. An announcement shows that a node lives, and not
 * that its link works. A probe fails only if the node has announced itself well after it,
 * so a pause is left to the failure detection. It starts again after a late announcement,
 * because an overload of either node delays the answer too. Not thread-safe.
 */
final class LinkProbes {

	private static final Duration PROBE_AFTER = Duration.ofSeconds(5);

	private static final Duration MIN_ANSWER_TIME = Duration.ofMillis(2500);

	/**
	 * The time between two stages, in which a process that was paused reads its data.
	 */
	private static final long STAGE_NANOS = Duration.ofSeconds(1).toNanos();

	/** After this silence, a late announcement is no longer an excuse. */
	private static final Duration MAX_OVERLOAD = Duration.ofSeconds(30);

	private final LinkLayer node;

	private final long onTimeNanos;

	private final long answerNanos;

	private final Map<NodeName, Probe> probes = new HashMap<>();

	LinkProbes(LinkLayer node, MembershipSettings settings) {
		this.onTimeNanos = settings.onTimeNanos();
		this.node = node;
		this.answerNanos = Collections.max(List.of(MIN_ANSWER_TIME, settings.limits().probeTimeout())).toNanos();
	}

	/**
	 * Probe a member's link if it is quiet.
	 * @param silence the time since the link's last byte
	 */
	Stage review(Member member, MembershipView view, Duration silence, long now) {
		NodeName name = member.name();
		if (silence.compareTo(PROBE_AFTER) < 0 || !this.node.tick(name)) {
			this.probes.remove(name);
			return Stage.WORKING;
		}
		Probe probe = this.probes.get(name);
		if (probe == null || silence.compareTo(probe.silence()) < 0
				|| (silence.compareTo(MAX_OVERLOAD) < 0 && isLate(member, view, probe, now))) {
			probe = new Probe(Stage.WORKING, now, silence);
		}
		else if (probe.stage() == Stage.WORKING) {
			probe = (member.lastHeardAt() - probe.since() >= this.answerNanos) ? new Probe(Stage.OVERDUE, now, silence)
					: probe;
		}
		else if (now - probe.since() >= STAGE_NANOS) {
			probe = new Probe((probe.stage() == Stage.OVERDUE) ? Stage.STALLED : Stage.FAILED, now, silence);
		}
		this.probes.put(name, probe);
		return probe.stage();
	}

	private boolean isLate(Member member, MembershipView view, Probe probe, long now) {
		return now - member.lastHeardAt() > this.onTimeNanos || view.hasAnnouncedLate(member.name(), probe.since());
	}

	void retain(Set<NodeName> members) {
		this.probes.keySet().retainAll(members);
	}

	enum Stage {

		WORKING, OVERDUE,

		/** The other end is told, in case data still flows in that direction. */
		STALLED,

		/** The link is closed. */
		FAILED

	}

	private record Probe(Stage stage, long since, Duration silence) {

	}

}
