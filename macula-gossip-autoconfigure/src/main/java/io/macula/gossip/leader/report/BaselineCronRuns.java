package io.macula.gossip.leader.report;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Exchanges the times of cron runs with instances of the baseline, and is needed for one
 * release only. Those instances identify a schedule by its method, expression and zone,
 * and report only {@code @Scheduled} methods. Not thread-safe.
 */
final class BaselineCronRuns {

	private static final int MAX_ZONES = 16;

	/** By method and expression, the time for each of their full keys. */
	private final Map<String, Map<String, Long>> schedules = new HashMap<>();

	private boolean leading;

	private long ledUntil;

	static String keyOf(String job, String cron) {
		return job + " " + cron;
	}

	/**
	 * Note whether such an instance leads, in a step.
	 */
	void follow(boolean leading, long wallTime) {
		if (leading || this.leading) {
			this.ledUntil = wallTime;
		}
		this.leading = leading;
	}

	/**
	 * Take an instance's report.
	 * @param limit the latest time that counts. A follower also accounts for the runs of
	 * a leader whose schedules it does not know.
	 */
	void merge(Map<String, Long> report, long limit) {
		report.forEach((key, time) -> {
			String schedule = key.substring(0, Math.max(0, key.lastIndexOf(' ')));
			if (this.schedules.size() < JobReport.MAX_JOBS) {
				Map<String, Long> zones = this.schedules.computeIfAbsent(schedule, (absent) -> new HashMap<>());
				if (zones.size() < MAX_ZONES || zones.containsKey(key)) {
					zones.merge(key, (time <= limit) ? Math.max(0, time) : 0, Math::max);
				}
			}
		});
	}

	/**
	 * Return the time up to which such a leader has started the runs of a task. It does
	 * not report those of other tasks, so it may have started any.
	 */
	long takenUntil(@Nullable String key) {
		Map<String, Long> zones = this.schedules.get(key);
		return (zones != null) ? Collections.max(zones.values()) : this.ledUntil;
	}

	/**
	 * Add a task's time to a report, under the keys that those instances use.
	 */
	void report(@Nullable String key, long time, Map<String, Long> report) {
		this.schedules.getOrDefault(key, Map.of()).keySet().forEach((full) -> report.merge(full, time, Math::max));
	}

}
