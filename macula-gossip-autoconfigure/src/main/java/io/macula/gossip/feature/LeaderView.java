package io.macula.gossip.feature;

import java.util.Optional;

import io.macula.gossip.NodeName;

/**
 * The leader of the application's primary cluster, for the reports and for tests.
 */
public interface LeaderView {

	boolean isEnabled();

	boolean isLeader();

	Optional<NodeName> getLeader();

	/**
	 * Interrupt this instance's running jobs, because a test has crashed it.
	 */
	void interruptJobs();

}
