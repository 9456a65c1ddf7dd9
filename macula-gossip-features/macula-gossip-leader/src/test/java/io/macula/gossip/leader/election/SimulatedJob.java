package io.macula.gossip.leader.election;

import java.util.List;
import java.util.Random;

import io.macula.gossip.leader.job.Job;
import io.macula.gossip.leader.job.Triggers;

/**
 * A simulated scheduled job or start-up task. Times are in milliseconds.
 *
 * @param work a stable identifier of the job, which does not change when a deployment
 * renames the job
 * @param period the time between runs. For a cron job, the period must be a whole number
 * of seconds that is a divisor of 60.
 */
record SimulatedJob(String name, String work, Kind kind, long period, long duration) {

	SimulatedJob(String name, Kind kind, long period, long duration) {
		this(name, name, kind, period, duration);
	}

	static SimulatedJob draw(String name, Kind kind, Random random) {
		return new SimulatedJob(name, kind, 1000L * List.of(2, 5, 10, 20).get(random.nextInt(4)),
				1 + random.nextInt(List.of(200, 200, 3_000, 12_000, 25_000).get(random.nextInt(5))));
	}

	SimulatedJob renamed() {
		return new SimulatedJob(this.name + "2", this.work, this.kind, this.period, this.duration);
	}

	/**
	 * Return the latest cron trigger time at or before the given time.
	 */
	long dueAt(long time) {
		return time - time % this.period;
	}

	Job toJob() {
		return new Job(this.name, new Triggers(this.kind == Kind.START_UP, false, this.kind != Kind.START_UP));
	}

	String cron() {
		return "*/" + this.period / 1000 + " * * * * *";
	}

	enum Kind {

		CRON, FIXED_RATE, FIXED_DELAY, START_UP

	}

}
