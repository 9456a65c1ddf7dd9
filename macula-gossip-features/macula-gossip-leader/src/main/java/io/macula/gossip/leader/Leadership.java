package io.macula.gossip.leader;

import java.util.Optional;

import io.macula.gossip.NodeName;

/**
 * The leader of this application's instances: the ready one that has served longest. It
 * is not a lock, because each side of a partition can have its own. The bean exists if
 * {@code macula.gossip.leader.enabled} or {@code macula.gossip.standalone} is set.
 * Thread-safe; no method waits for another node.
 * <p>
 * With a raised failure-detection timeout, a paused leader that has been replaced can
 * report that it leads until it reads its closed links, usually for a few milliseconds.
 * {@link LeaderOnly} waits for that.
 */
public interface Leadership {

	/**
	 * Return whether this instance is the leader. After a long pause of the process, it
	 * is not until it has checked with the others.
	 * @return whether it is the leader now
	 */
	boolean isLeader();

	/**
	 * Return the leader, as far as this instance knows.
	 * @return its node name, or empty if there is none
	 */
	Optional<NodeName> getLeader();

	/**
	 * Give up leadership and queue behind the instances that are already queued. This
	 * instance leads again if there is none, as can happen just after another has
	 * started. Has no effect on an instance that is not the leader.
	 */
	void yield();

}
