package io.macula.gossip.leader.job;

import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Explains why calls are skipped while the node is not started, as in a test. Spring's
 * own calls are normal there, whereas code that makes one expects it to run. Thread-safe.
 */
final class NodeOffHint {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final AtomicBoolean informed = new AtomicBoolean();

	private final AtomicBoolean warned = new AtomicBoolean();

	void skipped(Job job, boolean byCode) {
		if ((byCode ? this.warned : this.informed).compareAndSet(false, true)) {
			String message = "Skipping %s and other @LeaderOnly methods, because the node is not started. To run them in a test, set macula.gossip.standalone=true, or add @AutoConfigureTestGossip and call GossipTestNetwork.grantLeadership()."
				.formatted(job.name());
			if (byCode) {
				logger.warn(message);
			}
			else {
				logger.info(message);
			}
		}
	}

}
