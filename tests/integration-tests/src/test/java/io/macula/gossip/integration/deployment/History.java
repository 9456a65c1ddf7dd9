package io.macula.gossip.integration.deployment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Assertions on the output of the {@link Shop} processes in a deployment test. They cover
 * requests, job executions and events.
 */
final class History {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private static final Pattern MISSED = Pattern.compile("job\\(\\), due (?:at|from) (\\S+Z)(?: to (\\S+Z))?,");

	private final List<ShopProcess> processes = new ArrayList<>();

	/**
	 * The periods from the start of each fault until the cluster had recovered.
	 */
	private final List<long[]> faults = new ArrayList<>();

	private final Map<ShopProcess, Long> joined = new HashMap<>();

	private final Map<String, Long> counts = new TreeMap<>();

	void started(ShopProcess process) {
		this.processes.add(process);
	}

	/**
	 * Record that all running instances are now linked with each other.
	 */
	void agreed() {
		this.processes.forEach((process) -> this.joined.putIfAbsent(process, System.nanoTime()));
	}

	void fault(long from, long to) {
		this.faults.add(new long[] { from, to });
	}

	List<ShopProcess> processes() {
		return this.processes;
	}

	void count(String what, long count) {
		this.counts.merge(what, count, Long::sum);
	}

	Map<String, Long> counts() {
		return this.counts;
	}

	void assertNoRequestFailedWithoutAFault() {
		for (ShopProcess process : this.processes) {
			for (String[] request : process.reports("request", "request-failed")) {
				long at = Long.parseLong(request[1]);
				count(request[0] + (isFaultFree(at, at) ? "" : " during faults"), 1);
				assertThat(request[0].equals("request") || !isFaultFree(at, at))
					.as(() -> "HTTP requests fail only during an injected fault: " + String.join(" ", request) + "\n"
							+ process.log())
					.isTrue();
			}
		}
	}

	void assertTheJobRanOnOneInstanceAtATime() {
		List<Run> runs = runs("job");
		count("job runs", runs.size());
		for (int i = 1; i < runs.size(); i++) {
			Run before = runs.get(i - 1);
			Run run = runs.get(i);
			if (!isFaultFree(before.begin(), run.begin())) {
				count("overlapping runs during faults", (run.begin() < before.end()) ? 1 : 0);
			}
			else if (run.process() != before.process()) {
				long skipped = Math.max(0, Math.round((double) (run.begin() - before.begin()) / SECOND) - 1);
				assertThat(run.begin())
					.as(() -> "a job execution starts only after the previous execution has ended\n"
							+ run.process().log())
					.isGreaterThan(before.end());

				assertThat(skipped)
					.as(() -> "number of job executions skipped during a graceful change of leader\n"
							+ before.process().log() + run.process().log())
					.isLessThanOrEqualTo(1);
				count("orderly handovers", 1);
				count("runs skipped in orderly handovers", skipped);
			}
		}
	}

	void assertTheLongJobNeverOverlapped() {
		List<Run> runs = runs("export");
		List<Run> others = runs("job");
		for (int i = 1; i < runs.size(); i++) {
			Run before = runs.get(i - 1);
			Run run = runs.get(i);
			if (isFaultFree(before.begin(), run.begin())) {
				assertThat(run.begin())
					.as(() -> "a job execution starts only after the previous execution has ended\n"
							+ run.process().log())
					.isGreaterThan(before.end());
				if (others.stream()
					.anyMatch((other) -> other.process() != before.process() && other.begin() > before.begin()
							&& other.begin() < before.end())) {
					count("runs that outlasted a handover", 1);
				}
			}
		}
	}

	/**
	 * Check that a new leader runs the daily job once, unless the job has already run
	 * since that leader joined the cluster.
	 */
	void assertTheDailyJobFollowedTheRule() {
		List<Run> runs = new ArrayList<>();
		for (ShopProcess process : this.processes) {
			process.reports("daily")
				.forEach((report) -> runs.add(new Run(process, Long.parseLong(report[1]), Long.parseLong(report[1]))));
		}
		count("daily runs", runs.size());
		for (Run run : runs) {
			long joined = this.joined.get(run.process());
			assertThat(runs)
				.as(() -> "an instance does not run the daily job if the job has already run since that instance joined\n"
						+ run.process().log())
				.noneMatch((earlier) -> earlier.begin() > joined && earlier.begin() < run.begin()
						&& isFaultFree(earlier.begin(), earlier.begin()));
		}
		for (ShopProcess process : this.processes) {
			assertThat(process.reports("job-end").size() < 2
					|| runs.stream().anyMatch((run) -> run.begin() > process.startedAt()))
				.as(() -> "the daily job has run on some instance since this leader's process started\n"
						+ process.log())
				.isTrue();
		}
	}

	private List<Run> runs(String job) {
		List<Run> runs = new ArrayList<>();
		for (ShopProcess process : this.processes) {
			List<String[]> ends = process.reports(job + "-end");
			List<String[]> begins = process.reports(job + "-begin");
			for (int i = 0; i < ends.size(); i++) {
				runs.add(new Run(process, Long.parseLong(begins.get(i)[1]), Long.parseLong(ends.get(i)[1])));
			}
		}
		runs.sort(Comparator.comparingLong(Run::begin));
		return runs;
	}

	/**
	 * Check that each gap in a sender's event numbers was reported with its exact size.
	 */
	void assertEveryEventWasReceivedOrReported() {
		for (ShopProcess receiver : this.processes) {
			Map<String, Long> next = new HashMap<>();
			for (String[] report : receiver.reports("received", "missed")) {
				long value = Long.parseLong(report[2]);
				if (report[0].equals("missed")) {
					next.computeIfPresent(report[1], (sender, number) -> number + value);
					count("events reported as missed", value);
				}
				else {
					assertThat(value)
						.as(() -> "events from " + report[1] + " have no unreported gap in their sequence numbers\n"
								+ receiver.log())
						.isEqualTo(next.getOrDefault(report[1], value));
					next.put(report[1], value + 1);
					count("events received", 1);
				}
			}
		}
	}

	/**
	 * Check that the receiver has received the sender's last event, or has reported it as
	 * missed.
	 */
	static void assertUpToDate(ShopProcess receiver, ShopProcess sender) {
		String name = sender.name();
		long last = 0;
		for (String[] report : receiver.reports("received", "missed")) {
			if (report[1].equals(name)) {
				last = Long.parseLong(report[2]) + (report[0].equals("missed") ? last : 0);
			}
		}
		assertThat(last)
			.as(() -> "sequence number of the last event from %s that %s received or reported as missed\n%s"
				.formatted(name, receiver.name(), receiver.log()))
			.isEqualTo(sender.reports("published").size());
	}

	private boolean isFaultFree(long from, long to) {
		return this.faults.stream().noneMatch((fault) -> from <= fault[1] && to >= fault[0]);
	}

	/**
	 * Check that each cron execution that was skipped during a change of leader was
	 * logged as missed. After a fault, such as a crash, the first and last skipped
	 * executions are exempt. The fault may have interrupted the first one on the old
	 * leader, or delayed the last one on the new leader.
	 */
	void assertEveryMissedRunWasReported() {
		Set<Long> reported = new HashSet<>();
		List<Begin> begins = new ArrayList<>();
		for (ShopProcess process : this.processes) {
			MISSED.matcher(process.log())
				.results()
				.forEach((missed) -> LongStream.rangeClosed(Instant.parse(missed.group(1)).getEpochSecond(),
						Instant.parse(Objects.requireNonNullElse(missed.group(2), missed.group(1))).getEpochSecond())
					.forEach(reported::add));
			process.reports("job-begin")
				.forEach((report) -> begins
					.add(new Begin(process, Long.parseLong(report[1]), Long.parseLong(report[2]))));
		}
		begins.sort(Comparator.comparingLong(Begin::at));
		List<Run> runs = runs("job");
		for (int i = 1; i < begins.size(); i++) {
			Begin before = begins.get(i - 1);
			Begin next = begins.get(i);
			// An execution takes longer than 1 s if its process was paused. Spring itself
			// skips the executions that are due meanwhile, so the starter need not log
			// them as missed.
			boolean stretched = runs.stream()
				.anyMatch((run) -> run.begin() == before.at() && run.end() - run.begin() > SECOND);
			if (before.process() != next.process() && !stretched) {
				List<Long> ticks = next.process().printed("tick").stream().map(Long::valueOf).toList();
				int margin = isFaultFree(before.at(), next.at()) ? 0 : 1;
				assertThat(LongStream.range(before.second() + 1 + margin, next.second() - margin))
					.as(() -> "each cron execution that was skipped during a change of leader is logged as missed\n"
							+ next.process().log())
					.allMatch((second) -> reported.contains(second)
							|| (second > ticks.get(0) && !ticks.contains(second)));
			}
		}
		count("runs reported as missed", reported.size());
	}

	void assertEachLeaderRanTheStartUpTaskOnce() {
		for (ShopProcess process : this.processes) {
			assertThat(process.reports("migrated")).as(process::log)
				.hasSizeBetween((process.reports("job-end").size() < 2) ? 0 : 1, 1);
			assertThat(process.log()).doesNotContain("does not have them", "stops before a leader");
		}
	}

	private record Begin(ShopProcess process, long at, long second) {
	}

	private record Run(ShopProcess process, long begin, long end) {
	}

}
