package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;

/**
 * Finds out whether this node's links have survived a pause of its process. Its own
 * timeouts do not tell, because the other nodes may have shorter ones. So it asks each
 * candidate for a confirmation. If a link closes before that, the candidate may have
 * taken this node down, and may lead.
 * <p>
 * A follower asks only the leader, because a shortage of CPU pauses many nodes at once.
 * Its other links count as unconfirmed until the timeout. Not thread-safe.
 */
final class PauseCheck {

	/** A link that the other side has closed shows that within a round trip. */
	static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final Duration minPause;

	/** The links from before the pause that have not been confirmed since. */
	private final Map<NodeName, Object> unconfirmed = new HashMap<>();

	private Map<NodeName, ?> lastLinks = Map.of();

	private long steppedAt;

	private long resumedAt;

	private long version;

	PauseCheck(Duration minPause) {
		this.minPause = minPause;
	}

	/**
	 * Call this before each step of the election.
	 * @param gone tells whether a node is down because it has left or fallen silent, and
	 * so has not closed the link on this one
	 */
	void step(Election election, Map<NodeName, ?> links, Predicate<NodeName> gone, long now) {
		if (hasResumed(now)) {
			if (election.followsALeader()) {
				election.renewForLeaders();
			}
			else {
				election.renew();
			}
			this.version = election.claim().version();
			this.resumedAt = now;
			this.unconfirmed.putAll(this.lastLinks);
		}
		this.steppedAt = now;
		this.lastLinks = links;
		this.unconfirmed.keySet()
			.removeIf((node) -> now - this.resumedAt > TIMEOUT.toNanos() || gone.test(node)
					|| (election.hasConfirmed(node, this.version) && !hasLinkedAgain(node, links)));
		if (!this.unconfirmed.isEmpty() && !links.entrySet().containsAll(this.unconfirmed.entrySet())) {
			election.listenAgain(now);
			this.unconfirmed.clear();
		}
	}

	/**
	 * A confirmation over a new link says nothing about the old one.
	 */
	private boolean hasLinkedAgain(NodeName node, Map<NodeName, ?> links) {
		Object link = links.get(node);
		return link != null && !link.equals(this.unconfirmed.get(node));
	}

	/**
	 * Call this in place of a step, if the links have not changed and there was no pause.
	 */
	void keepAwake(long now) {
		this.steppedAt = now;
	}

	void slept(long nanos) {
		this.steppedAt -= nanos;
	}

	/**
	 * Return whether there has been a pause whose effect is not known yet.
	 */
	boolean isPending(long now) {
		return hasResumed(now) || !this.unconfirmed.isEmpty();
	}

	boolean hasResumed(long now) {
		return !this.lastLinks.isEmpty() && now - this.steppedAt > this.minPause.toNanos();
	}

}
