package io.macula.gossip.leader.election;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Records the job executions and log messages of the simulated instances. Checks that
 * this history follows the rules in {@code docs/leader.md}.
 */
final class JobHistory {

	private static final Pattern MISSED = Pattern
		.compile("of (\\S+), due (?:at|from) (\\S+?)(?: to (\\S+))?, (was|were|may have been) missed");

	private final List<SimulatedInstance> instances = new ArrayList<>();

	private final List<Term> terms = new ArrayList<>();

	private final List<long[]> faults = new ArrayList<>();

	private final List<long[]> separations = new ArrayList<>();

	private final Map<SimulatedJob, List<long[]>> forgotten = new HashMap<>();

	void started(SimulatedInstance instance) {
		// A new instance learns when a job last ran from other active instances that have
		// the same job. If there are none, it cannot detect earlier missed runs. Do not
		// expect a log message about those runs.
		for (SimulatedJob job : instance.jobs.keySet()) {
			if (this.instances.stream().noneMatch((other) -> other.node.active && other.jobs.containsKey(job))) {
				forgotten(job, instance.startedAt);
			}
		}
		this.instances.add(instance);
	}

	void leads(SimulatedInstance instance, long now) {
		int last = this.terms.size() - 1;
		if (last >= 0 && this.terms.get(last).leader() == instance) {
			this.terms.remove(last);
		}
		this.terms.add(new Term(instance, now));
	}

	/**
	 * Record a period in which an instance was paused, was partitioned or crashed.
	 */
	void fault(long from, long to) {
		this.faults.add(new long[] { from, to });
	}

	/**
	 * Record a period in which some instances could not communicate. If a scheduled job
	 * misses a run in that period, {@link #check} does not require a log message about
	 * it.
	 */
	void separated(long from, long to) {
		this.separations.add(new long[] { from, to });
	}

	void forgotten(SimulatedJob job, long time) {
		this.forgotten.computeIfAbsent(job, (key) -> new ArrayList<>()).add(new long[] { time, time });
	}

	List<String> log() {
		return this.instances.stream().flatMap((instance) -> instance.node.log.stream()).toList();
	}

	List<SimulatedInstance.Run> runs() {
		return this.instances.stream()
			.flatMap((instance) -> instance.runs.stream())
			.sorted(Comparator.comparingLong((run) -> run.begin))
			.toList();
	}

	/**
	 * Verify the recorded job executions, for example that none ran on a follower. Also
	 * verify that each cron run due by {@code until} was executed or logged as missed.
	 * The log message is optional in some cases, such as a network partition.
	 */
	void check(long until) {
		List<SimulatedInstance.Run> runs = runs();
		for (int i = 0; i < runs.size(); i++) {
			SimulatedInstance.Run run = runs.get(i);
			require(run.onLeader, "A leader-only job ran on a follower: %s", run);
			runs.subList(0, i)
				.stream()
				.filter((earlier) -> earlier.job.work().equals(run.job.work()))
				.forEach((earlier) -> checkPair(earlier, run));
		}
		Set<SimulatedJob> checked = new HashSet<>();
		for (SimulatedInstance instance : this.instances) {
			instance.jobs.keySet()
				.stream()
				.filter((job) -> job.kind() == SimulatedJob.Kind.CRON && checked.add(job))
				.forEach((job) -> checkCronTimes(job, runs.stream().filter((run) -> run.job.equals(job)).toList(),
						instance.startedAt, until));
		}
	}

	private void checkPair(SimulatedInstance.Run first, SimulatedInstance.Run second) {
		SimulatedJob job = first.job;
		boolean local = first.instance == second.instance;
		require(!local || job.kind() != SimulatedJob.Kind.START_UP,
				"A start-up task ran twice on one instance: %s and %s", first, second);
		if (!local && !isFaultFree(first.begin, second.begin)) {
			return;
		}
		boolean renamed = !job.equals(second.job);
		require(first.end <= second.begin || (renamed && second.begin - first.begin >= 19_000),
				"Two runs of the same job overlapped: %s and %s", first, second);
		require(renamed || job.kind() != SimulatedJob.Kind.CRON || first.due != second.due,
				"A cron job ran twice for one trigger time: %s and %s", first, second);
	}

	private void checkCronTimes(SimulatedJob job, List<SimulatedInstance.Run> runs, long from, long until) {
		Map<Long, Boolean> reported = reported(job);
		for (long time = job.dueAt(from) + job.period(); time <= until; time += job.period()) {
			long due = time;
			// Plain Spring also skips the times within a task's own run
			boolean covered = runs.stream().anyMatch((run) -> run.due == due || (run.begin <= due && due <= run.end));
			long next = runs.stream()
				.mapToLong((run) -> run.begin)
				.filter((begin) -> begin >= due)
				.findFirst()
				.orElse(Long.MAX_VALUE);
			require(covered || hadNothingToCountFrom(job, runs, due) || reported.containsKey(due)
					|| leaderLackedJob(job, due, next) || overlaps(this.separations, due, next)
					|| overlaps(this.forgotten.getOrDefault(job, List.of()), due, next),
					"A cron job neither ran nor was reported as missed: %s at %d. Its runs: %s", job, due, runs);
			require(!reported.getOrDefault(due, false) || runs.stream().noneMatch((run) -> run.due == due)
					|| !isFaultFree(due, next), "A cron job ran but was reported as missed: %s at %d", job, due);
		}
	}

	/**
	 * Return the trigger times that the logs report as missed. A time maps to true for
	 * "was missed", and to false for "may have been missed".
	 */
	Map<Long, Boolean> reported(SimulatedJob job) {
		Map<Long, Boolean> times = new HashMap<>();
		log().stream()
			.flatMap((line) -> MISSED.matcher(line).results())
			.filter((match) -> match.group(1).equals(job.name()))
			.forEach((match) -> {
				long last = Instant.parse(Objects.requireNonNullElse(match.group(3), match.group(2))).toEpochMilli();
				for (long time = Instant.parse(match.group(2)).toEpochMilli(); time <= last; time += job.period()) {
					times.merge(time, !match.group(4).startsWith("may"), Boolean::logicalOr);
				}
			});
		return times;
	}

	/**
	 * Return whether, in the given period, the leader was an instance that does not have
	 * the job (for example, an older version). Followers do not log each missed run in
	 * that case. The check includes the 2 s before the period, because followers need
	 * time to notice a change of leader.
	 */
	private boolean leaderLackedJob(SimulatedJob job, long from, long to) {
		for (Term term : this.terms) {
			if (term.until() + 2_000 >= from && !term.leader().jobs.containsKey(job)) {
				return true;
			}
			if (term.until() >= to) {
				break;
			}
		}
		return false;
	}

	/**
	 * Instances store nothing. While none knows of a run of the task, each counts the due
	 * times from its own start.
	 */
	private boolean hadNothingToCountFrom(SimulatedJob job, List<SimulatedInstance.Run> runs, long due) {
		long lastRun = runs.stream().mapToLong((run) -> run.begin).filter((begin) -> begin < due).max().orElse(0);
		SimulatedInstance next = runs.stream()
			.filter((run) -> run.begin >= due)
			.map((run) -> run.instance)
			.findFirst()
			.orElse(this.instances.get(this.instances.size() - 1));
		return due <= next.startedAt && overlaps(this.forgotten.getOrDefault(job, List.of()), lastRun, due);
	}

	private boolean isFaultFree(long from, long to) {
		return !overlaps(this.faults, from, to);
	}

	private static boolean overlaps(List<long[]> times, long from, long to) {
		return times.stream().anyMatch((time) -> from <= time[1] && to >= time[0]);
	}

	private static void require(boolean condition, String format, Object... arguments) {
		if (!condition) {
			throw new AssertionError(format.formatted(arguments));
		}
	}

	private record Term(SimulatedInstance leader, long until) {
	}

}
