package io.macula.gossip.leader.job;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.Internal;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Counts the calls of one job that this instance has run rather than skipped, for the
 * metrics. It logs once if they overlap. Thread-safe.
 */
@Internal
public final class RunCounters {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final String job;

	private final LongAdder successes = new LongAdder();

	private final LongAdder failures = new LongAdder();

	private final AtomicInteger running = new AtomicInteger();

	private final AtomicBoolean overlapped = new AtomicBoolean();

	RunCounters(String job) {
		this.job = job;
	}

	public String job() {
		return this.job;
	}

	public long successes() {
		return this.successes.sum();
	}

	public long failures() {
		return this.failures.sum();
	}

	void begun() {
		if (this.running.incrementAndGet() > 1 && this.overlapped.compareAndSet(false, true)) {
			logger.info(
					"Runs of %s overlap on this instance, as they would without @LeaderOnly. If they must not, schedule the job with fixedDelay and without @Async."
						.formatted(this.job));
		}
	}

	/**
	 * A run has an outcome, which a cancelled subscription does not.
	 */
	void completed(boolean success) {
		(success ? this.successes : this.failures).increment();
	}

	void ended() {
		this.running.decrementAndGet();
	}

}
