package io.macula.gossip.leader.job;

import java.time.Duration;
import java.util.Collection;
import java.util.TreeSet;

import io.macula.gossip.Internal;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The log lines about the jobs that delay a stop.
 */
@Internal
public final class StopLog {

	/** How long a stop waits before it says for what. */
	public static final Duration DELAY = Duration.ofSeconds(2);

	/** A sentence that says how long the starter waits. */
	public static final String LIMIT = "The starter waits for spring.lifecycle.timeout-per-shutdown-phase, but at most 20 s.";

	private static final String ADVICE = LIMIT
			+ " Spring's thread pools wait for all of it. Let a long job end when isLeader() is false, or on a LeadershipRevokedEvent.";

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private StopLog() {
	}

	/**
	 * Name the jobs and the listener that a stop is waiting for, if any.
	 */
	public static void waitingFor(Collection<String> jobs, @Nullable String listener) {
		if (!jobs.isEmpty()) {
			logger.info("The stop is waiting for the @LeaderOnly methods " + new TreeSet<>(jobs));
		}
		if (listener != null) {
			logger.info("The stop is waiting for " + listener);
		}
	}

	public static void unfinished(String job) {
		logger.warn("Stopping although the @LeaderOnly method %s was still running when the wait ended. %s"
			.formatted(job, ADVICE));
	}

	static void interrupting(Collection<String> jobs) {
		logger.warn("Interrupting the @LeaderOnly methods %s, because this instance is stopping. %s".formatted(jobs,
				ADVICE));
	}

}
