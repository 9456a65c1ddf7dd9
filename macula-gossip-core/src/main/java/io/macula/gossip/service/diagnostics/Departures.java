package io.macula.gossip.service.diagnostics;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.membership.Member;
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

	/**
	 * A node's last announcement may be read after its link has closed.
	 */
	private static final long IN_FLIGHT_NANOS = Duration.ofMillis(500).toNanos();

	private final WallClock wallClock;

	private final Map<NodeName, Departure> departures = new LinkedHashMap<>();

	public Departures(WallClock wallClock) {
		this.wallClock = wallClock;
	}

	public synchronized void up(NodeName node) {
		this.departures.remove(node);
	}

	public synchronized void down(Member member, NodeDownReason reason, boolean graceful, long now) {
		String cause = graceful ? LEFT : String.valueOf(member.downCause());
		this.departures.put(member.name(), new Departure(reason, graceful, cause, now));
		if (this.departures.size() > MAX_REMEMBERED) {
			this.departures.remove(this.departures.keySet().iterator().next());
		}
	}

	/**
	 * Return why a member went down, or {@code null} if it has announced itself since.
	 */
	public @Nullable String cause(Member member) {
		Departure departure = find(member.name(), member);
		return (departure != null) ? departure.cause() : null;
	}

	/**
	 * Return whether a node went down after its leave message, and has not announced
	 * itself since.
	 * @param node the node
	 * @param member its entry in the table, if it still has one
	 */
	public boolean hasLeft(NodeName node, @Nullable Member member) {
		Departure departure = find(node, member);
		return departure != null && departure.graceful();
	}

	/**
	 * Return whether this node has taken another down for its silence.
	 */
	public boolean wasUnresponsive(NodeName node) {
		Departure departure = find(node, null);
		return departure != null && departure.reason() == NodeDownReason.UNRESPONSIVE;
	}

	/**
	 * Explain why a node went down, or return {@code null} if it has announced itself
	 * since.
	 * @param node the node
	 * @param member its entry in the table, if it still has one
	 */
	public @Nullable String explain(NodeName node, @Nullable Member member) {
		Departure departure = find(node, member);
		if (departure == null) {
			return null;
		}
		Instant at = this.wallClock.toInstant(departure.at());
		if (departure.graceful()) {
			return "It was stopped normally at %s, and has not announced itself since.".formatted(at);
		}
		String causes = (departure.reason() == NodeDownReason.LINK_CLOSED)
				? "1) its process crashed or was killed; 2) it is a BEAM node or an older release, which stop without a leave message"
				: "1) its host or the network failed; 2) its process is paused, crashed or overloaded: see macula.gossip.failure-detection";
		return "It went down at %s (%s), and has not announced itself since. Likely causes: %s.".formatted(at,
				departure.cause(), causes);
	}

	private synchronized @Nullable Departure find(NodeName node, @Nullable Member member) {
		Departure departure = this.departures.get(node);
		boolean back = departure != null && member != null
				&& (member.state() != NodeState.DISCOVERED || member.lastHeardAt() - departure.at() > IN_FLIGHT_NANOS);
		return back ? null : departure;
	}

	private record Departure(NodeDownReason reason, boolean graceful, String cause, long at) {
	}

}
