package io.macula.gossip.service.diagnostics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.support.DepartedNode;
import io.macula.gossip.support.Departure;
import org.jspecify.annotations.Nullable;

/**
 * Remembers why nodes went down. That explains a node's absence better than the failed
 * reconnection attempts that follow, and is kept after the node has left the member
 * table. Thread-safe.
 */
public final class Departures {

	/**
	 * The cause reported for a link that closes after a leave message.
	 */
	public static final String LEFT = "it was stopped normally";

	/**
	 * The cause reported for a JVM node's link that ends without a leave message.
	 */
	public static final String LOST = "it has crashed or lost its connection";

	private static final int MAX_REMEMBERED = 1024;

	private static final int MAX_METADATA_CHARS = 2048;

	/**
	 * A node's last announcement may be read after its link has closed.
	 */
	private static final long IN_FLIGHT_NANOS = Duration.ofMillis(500).toNanos();

	private final WallClock wallClock;

	private final Map<NodeName, Entry> departures = new LinkedHashMap<>();

	/**
	 * The linked nodes whose departure is no loss, unless they announce themselves.
	 */
	private final Set<NodeName> visitors = new HashSet<>();

	public Departures(WallClock wallClock) {
		this.wallClock = wallClock;
	}

	/**
	 * Record a new link.
	 * @param node the node
	 * @param visitor whether it is a hidden BEAM node that nobody has listed, such as an
	 * operator's shell
	 */
	public synchronized void linked(NodeName node, boolean visitor) {
		// A visible BEAM node looks hidden to a hidden node that dials it again
		Entry last = this.departures.get(node);
		if (visitor && (last == null || last.visitor())) {
			this.visitors.add(node);
		}
		else {
			this.visitors.remove(node);
		}
	}

	public synchronized void up(NodeName node) {
		this.departures.remove(node);
	}

	public synchronized void down(Member member, GossipNode node, NodeDownReason reason, boolean graceful, long now) {
		String cause = graceful ? LEFT : String.valueOf(member.downCause());
		boolean visitor = this.visitors.remove(member.name()) && member.source() == null
				&& member.published().equals(PublishedMetadata.NONE);
		GossipNode kept = withoutLargeMetadata(node);
		this.departures.put(member.name(), new Entry(kept, node.metadata().size() - kept.metadata().size(), reason,
				graceful, visitor, cause, now, false));
		if (this.departures.size() > MAX_REMEMBERED) {
			this.departures.remove(this.departures.keySet().iterator().next());
		}
	}

	/**
	 * Record that a member may have announced itself. If it has done so after its
	 * departure, that departure describes an earlier process and is no longer listed.
	 */
	public synchronized void announced(Member member) {
		if (find(member.name(), member) == null) {
			this.departures.computeIfPresent(member.name(), (name, departure) -> departure.asReturned());
		}
	}

	public synchronized List<DepartedNode> list() {
		return this.departures.values()
			.stream()
			.filter((departure) -> !departure.returned())
			.map((departure) -> new DepartedNode(departure.node(), this.wallClock.toInstant(departure.at()),
					departure.omittedEntries()))
			.toList();
	}

	/**
	 * Keep the pod's name, and the shortest entries that fit, such as the zone.
	 */
	private static GossipNode withoutLargeMetadata(GossipNode node) {
		int total = 0;
		for (Map.Entry<String, String> entry : node.metadata().entrySet()) {
			total += length(entry);
		}
		if (total <= MAX_METADATA_CHARS) {
			return node;
		}
		Map<String, String> kept = new HashMap<>();
		int chars = 0;
		for (Map.Entry<String, String> entry : node.metadata()
			.entrySet()
			.stream()
			.sorted(Comparator.comparingInt((each) -> each.getKey().equals(ServiceMetadata.POD) ? 0 : length(each)))
			.toList()) {
			chars += length(entry);
			if (chars > MAX_METADATA_CHARS) {
				return GossipNode.builder(node.name())
					.application(node.application())
					.address(node.address())
					.metadata(kept)
					.build();
			}
			kept.put(entry.getKey(), entry.getValue());
		}
		return node;
	}

	private static int length(Map.Entry<String, String> entry) {
		return entry.getKey().length() + entry.getValue().length();
	}

	/**
	 * Return why a member went down, or {@code null} if it has announced itself since.
	 */
	public @Nullable String cause(Member member) {
		Entry departure = find(member.name(), member);
		return (departure != null) ? departure.cause() : null;
	}

	/**
	 * Return how a node's last link ended. An orderly end no longer counts once the node
	 * has announced itself again.
	 * @param node the node
	 * @param member its entry in the table, if it still has one
	 */
	public Departure.Cause causeOf(NodeName node, @Nullable Member member) {
		Entry current = find(node, member);
		if (current != null && (current.visitor() || current.graceful())) {
			return current.visitor() ? Departure.Cause.END_OF_VISIT : Departure.Cause.LEAVE_MESSAGE;
		}
		Entry last = find(node, null);
		return (last != null && last.reason() == NodeDownReason.UNRESPONSIVE) ? Departure.Cause.SILENCE
				: Departure.Cause.OTHER;
	}

	/**
	 * Explain why a node went down, or return nothing if it has announced itself since.
	 * Refusals from its address follow, because it may have restarted with a wrong
	 * setting.
	 * @param node the node
	 * @param member its entry in the table, if it still has one
	 * @param refusals the current ones
	 */
	public List<String> explain(NodeName node, @Nullable Member member, List<GossipRefusal> refusals) {
		Entry departure = find(node, member);
		if (departure == null) {
			return List.of();
		}
		Instant at = this.wallClock.toInstant(departure.at());
		List<String> sentences = new ArrayList<>();
		for (GossipRefusal refusal : refusals) {
			if (refusal.reason() != AnnouncementResult.CONFLICT && refusal.source().equals(departure.node().address())
					&& refusal.lastAt().isAfter(at)) {
				sentences.add(Explanation.describe(refusal));
			}
		}
		boolean refused = !sentences.isEmpty();
		if (refused) {
			sentences.add("That sender may be another process on its host.");
		}
		sentences.add(0, describe(departure, at,
				refused ? "no announcement of it has been accepted since" : "has not announced itself since"));
		return sentences;
	}

	private static String describe(Entry departure, Instant at, String since) {
		if (departure.graceful()) {
			return "It was stopped normally at %s, and %s.".formatted(at, since);
		}
		if (departure.visitor()) {
			return "It is a hidden Erlang node that never announced itself, such as a remote shell. Its link ended at %s."
				.formatted(at);
		}
		String causes = (departure.reason() == NodeDownReason.LINK_CLOSED)
				? "1) its process crashed or was killed; 2) it is a BEAM node, which stops without a leave message"
				: "1) its host or the network failed; 2) its process is paused, crashed or overloaded: see macula.gossip.failure-detection";
		return "It went down at %s (%s), and %s. Likely causes: %s.".formatted(at, departure.cause(), since, causes);
	}

	private synchronized @Nullable Entry find(NodeName node, @Nullable Member member) {
		Entry departure = this.departures.get(node);
		boolean back = departure != null && member != null
				&& (member.state() != NodeState.DISCOVERED || member.lastHeardAt() - departure.at() > IN_FLIGHT_NANOS);
		return back ? null : departure;
	}

	private record Entry(GossipNode node, int omittedEntries, NodeDownReason reason, boolean graceful, boolean visitor,
			String cause, long at, boolean returned) {

		Entry asReturned() {
			return new Entry(this.node, this.omittedEntries, this.reason, this.graceful, this.visitor, this.cause,
					this.at, true);
		}

	}

}
