package io.macula.gossip.leader.election;

import java.util.Optional;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.job.JobGate;

/**
 * The state behind the {@link GossipLeadership} bean: an election, or the fixed role of a
 * standalone instance. The methods are those of the bean. Thread-safe.
 */
interface LeadershipRunner {

	boolean isLeader();

	Optional<NodeName> getLeader();

	void stepDown(Leadership source);

	JobGate jobGate(Leadership leadership, Runnable whileLeading);

	void start();

	void stop();

	boolean isRunning();

	void close();

}
