package io.macula.gossip.leader;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Warns when this node keeps seeing two leaders, which happens when they do not reach
 * each other and {@code minimum-nodes} is not a majority. Not thread-safe.
 */
final class RivalLeaders {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	/**
	 * After a partition, one of two leaders needs a moment to step down.
	 */
	private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

	private Set<NodeName> leaders = Set.of();

	private long since;

	private boolean reported;

	void check(Election election, long now) {
		Set<NodeName> current = election.otherLeaders().collect(Collectors.toCollection(TreeSet::new));
		if (election.isLeader(now)) {
			current.add(election.self());
		}
		if (!current.equals(this.leaders)) {
			this.leaders = current;
			this.since = now;
			this.reported = false;
		}
		if (current.size() > 1 && !this.reported && now - this.since >= GRACE_NANOS) {
			this.reported = true;
			logger.warn(
					"This application has several leaders, %s, and each runs the jobs. Check the network between them, and set macula.gossip.leader.minimum-nodes to a majority."
						.formatted(current));
		}
	}

}
