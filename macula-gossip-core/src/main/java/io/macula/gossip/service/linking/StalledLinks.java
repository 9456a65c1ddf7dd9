package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import org.jspecify.annotations.Nullable;

/**
 * Detects links that deliver nothing although the node's announcements arrive, as on a
 * path that drops large packets. Only the receiving end can see that, so it notifies the
 * other end. It closes such a link to a JVM node. Thread-safe.
 */
final class StalledLinks {

	/**
	 * A node whose metadata is overdue is probed twice a second, so its link is never
	 * idle.
	 */
	private static final Duration BEFORE_METADATA = Duration.ofSeconds(10);

	private static final String CAUSES = "Likely causes: 1) the path drops large packets: lower the MTU of the interface on both hosts, or clamp the TCP MSS; "
			+ "2) a firewall or proxy drops the connection's packets: allow TCP between the hosts";

	private final GossipSettings settings;

	private final LinkLayer node;

	private final RateLimitedLog warnings;

	private final Map<NodeName, Stall> stalls = new ConcurrentHashMap<>();

	private final LinkProbes probes;

	private Set<NodeName> suspects = Set.of();

	StalledLinks(GossipSettings settings, LinkLayer node, RateLimitedLog warnings) {
		this.settings = settings;
		this.node = node;
		this.warnings = warnings;
		this.probes = new LinkProbes(node, settings.membership());
		node.register(ReservedNames.STALLED, (message) -> {
			if (AtomTerm.TRUE.equals(message.body())) {
				stalled(message.node(),
						new Stall("it reports that it receives no data on the link from this node. " + CAUSES, false,
								false, null));
			}
			else {
				this.stalls.computeIfPresent(message.node(), (name, stall) -> stall.inbound() ? stall : null);
			}
			return null;
		});
	}

	/**
	 * Return a description of the stall on a node's current or previous link, or
	 * {@code null} if there is none.
	 */
	@Nullable String describe(NodeName node) {
		Stall stall = this.stalls.get(node);
		return (stall != null) ? stall.description() : null;
	}

	void unlinked(NodeName node) {
		if (!this.stalls.containsKey(node)) {
			return;
		}
		long now = this.settings.transport().nanoTime();
		this.stalls.computeIfPresent(node, (name, stall) -> (stall.closedAt() != null) ? stall
				: new Stall(stall.description(), stall.inbound(), stall.beforeUp(), now));
	}

	synchronized void review(Collection<Member> members, MembershipView view, long now) {
		Set<NodeName> silent = new HashSet<>();
		for (Member member : members) {
			NodeName name = member.name();
			Stall stall = this.stalls.get(name);
			boolean up = member.state() != NodeState.DISCOVERED;
			Duration silence = this.node.silence(name);
			LinkProbes.Stage stage = (up && isJvm(name)) ? this.probes.review(member, view, silence, now)
					: LinkProbes.Stage.WORKING;
			if (stage == LinkProbes.Stage.FAILED) {
				this.node.disconnect(name, "its link delivered nothing for %d s, although its announcements arrive"
					.formatted(silence.toSeconds()));
			}
			else if (stage == LinkProbes.Stage.STALLED) {
				stalledInbound(name, silence, up);
			}
			else if (silence.compareTo(limit(up)) < 0) {
				if (stall != null && up && isOver(stall, now)) {
					this.stalls.remove(name);
					this.node.sendState(name, ReservedNames.STALLED, AtomTerm.FALSE);
				}
			}
			else if (now - member.lastHeardAt() < this.settings.membership().limits().downAfter().toNanos()) {
				silent.add(name);
				// Twice in a row, because this process may just have been paused
				if (this.suspects.contains(name)) {
					stalledInbound(name, silence, up);
				}
			}
		}
		this.suspects = silent;
		Set<NodeName> names = members.stream().map(Member::name).collect(Collectors.toSet());
		this.stalls.keySet().retainAll(names);
		this.probes.retain(names);
	}

	private boolean isJvm(NodeName name) {
		NodeLink link = this.node.link(name);
		return link != null && link.sendsMetadata();
	}

	private void stalledInbound(NodeName name, Duration silence, boolean up) {
		Stall stall = this.stalls.get(name);
		if (stall == null || stall.closedAt() != null) {
			stalled(name, new Stall(
					"the link was established, but has received no data for %d s although the node's announcements arrive. %s"
						.formatted(silence.toSeconds(), CAUSES),
					true, !up, null));
			this.node.sendState(name, ReservedNames.STALLED, AtomTerm.TRUE);
		}
	}

	/**
	 * An idle link carries a tick at least every half of the tick time.
	 */
	private Duration limit(boolean up) {
		Duration idle = this.settings.links().getTickTime().multipliedBy(3).dividedBy(5);
		return (up || idle.compareTo(BEFORE_METADATA) < 0) ? idle : BEFORE_METADATA;
	}

	/**
	 * Return whether data flows again, or a later link has lasted long enough to stall
	 * too.
	 */
	private boolean isOver(Stall stall, long now) {
		Long closedAt = stall.closedAt();
		return (closedAt != null && !stall.beforeUp()) ? now - closedAt > this.settings.links().getTickTime().toNanos()
				: stall.inbound();
	}

	private void stalled(NodeName node, Stall stall) {
		this.stalls.put(node, stall);
		this.warnings.defer(RateLimitedLog.Kind.STALL, () -> "Cluster '%s': the link to %s has stalled: %s."
			.formatted(this.settings.cluster(), node, stall.description()));
	}

	/**
	 * A stall.
	 *
	 * @param description what was observed, and its likely causes
	 * @param inbound whether this end receives nothing
	 * @param beforeUp whether it kept the node from coming up
	 * @param closedAt when the stalled link closed, or {@code null} while it is open
	 */
	private record Stall(String description, boolean inbound, boolean beforeUp, @Nullable Long closedAt) {
	}

}
