package io.macula.gossip.contract.job;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.Leadership;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that leader-only jobs behave as they would in a single Spring application without
 * the starter. Each job must run as often as it would there, and on the same scheduler.
 * The tests cover a healthy cluster and a standalone instance.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobContractIT {

	private static final int JOBS = 9;

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource(Scheduler.class)
	void clusterShouldRunTheSameJobsAsPlainSpring(Scheduler scheduler, CapturedOutput output) {
		withEnoughLeadTime((seconds) -> compareWithPlainSpring(scheduler, seconds, output));
	}

	private boolean compareWithPlainSpring(Scheduler scheduler, int seconds, CapturedOutput output) {
		int start = output.length();
		try (ConfigurableApplicationContext plain = Alone.PLAIN_SPRING.start(JobApplication.class, scheduler)) {
			ConfigurableApplicationContext leader = start(scheduler);
			ConfigurableApplicationContext follower = start(scheduler);
			if (!JobApplication.scheduleCronJobs(seconds, plain, leader, follower)) {
				return false;
			}
			Stream.of(plain, leader, follower)
				.forEach((context) -> context.getBean(JobApplication.Runs.class).configuredIsDue.set(true));
			Awaitility.await()
				.until(() -> runs(plain).size() >= JOBS && runs(leader).size() >= JOBS && skipped(follower) >= JOBS);
			assertThat(runs(leader)).containsExactlyInAnyOrderElementsOf(runs(plain)).hasSize(JOBS);
			assertThat(runs(follower)).isEmpty();
		}
		this.cluster.close();
		assertThat(Warnings.in(output.toString().substring(start))).isEmpty();
		return true;
	}

	@ParameterizedTest
	@EnumSource(Scheduler.class)
	void standaloneInstanceShouldRunTheSameJobsAsPlainSpring(Scheduler scheduler, CapturedOutput output) {
		withEnoughLeadTime((seconds) -> {
			try (ConfigurableApplicationContext plain = Alone.PLAIN_SPRING.start(JobApplication.class, scheduler);
					ConfigurableApplicationContext standalone = Alone.STANDALONE.start(JobApplication.class,
							scheduler)) {
				if (!JobApplication.scheduleCronJobs(seconds, plain, standalone)) {
					return false;
				}
				Stream.of(plain, standalone)
					.forEach((context) -> context.getBean(JobApplication.Runs.class).configuredIsDue.set(true));
				Awaitility.await().until(() -> runs(plain).size() >= JOBS && runs(standalone).size() >= JOBS);
				assertThat(runs(standalone)).containsExactlyInAnyOrderElementsOf(runs(plain)).hasSize(JOBS);
				assertThat(skipped(standalone)).isZero();
				return true;
			}
		});
		assertThat(Warnings.in(output)).isEmpty();
	}

	/**
	 * A cron job becomes due while the follower's scheduler is busy. The leader runs the
	 * job and shuts down, and the follower takes over. The new leader must skip its own
	 * overdue run of the job. A direct call to the job's method must still run.
	 */
	@Test
	void whenACronCallIsLateInAHandoverShouldSkipItButNotADirectCall() {
		withEnoughLeadTime(
				(seconds) -> handOverWithALateCall(seconds, start(Scheduler.ONE_THREAD), start(Scheduler.ONE_THREAD)));
	}

	@Test
	void whenOnlyTheSchedulersOfTwoInstancesShareAZoneShouldSkipALateCronCall() {
		withEnoughLeadTime(
				(seconds) -> handOverWithALateCall(seconds, startInZone("Asia/Tokyo"), startInZone("America/Lima")));
	}

	/**
	 * Start an instance whose cron jobs are created in another default zone than its
	 * scheduler.
	 */
	private ConfigurableApplicationContext startInZone(String zone) {
		ConfigurableApplicationContext context = start(Scheduler.ONE_THREAD);
		TestPropertyValues.of("zone-of-new-beans=" + zone).applyTo(context);
		return context;
	}

	private boolean handOverWithALateCall(int seconds, ConfigurableApplicationContext first,
			ConfigurableApplicationContext second) {
		Awaitility.await().until(() -> skipped(second) == 5);
		CompletableFuture<Void> release = new CompletableFuture<>();
		second.getBean(ThreadPoolTaskScheduler.class).submit(() -> release.get(1, TimeUnit.MINUTES));
		if (!JobApplication.scheduleCronJobs(seconds, first, second)) {
			release.complete(null);
			return false;
		}
		Awaitility.await().until(() -> cronRuns(first).size() == 3);
		first.close();
		Awaitility.await().until(second.getBean(Leadership.class)::isLeader);
		JobApplication.CronJobs jobs = second.getBean(JobApplication.CronJobs.class);
		jobs.cron();
		jobs.asyncCron();
		jobs.monoCron().block();
		release.complete(null);
		Awaitility.await().until(() -> cronRuns(second).size() + skipped(second) == 5 + 6);
		assertThat(cronRuns(second)).containsExactlyInAnyOrder("cron", "asyncCron", "monoCron");
		return true;
	}

	/**
	 * Run a scenario that schedules cron jobs a given number of seconds ahead. On a slow
	 * machine, the jobs can be overdue before they are all scheduled. The scenario then
	 * returns {@code false}, and this method repeats it with more seconds.
	 */
	private void withEnoughLeadTime(IntPredicate scenario) {
		for (int seconds = 2; !scenario.test(seconds); seconds *= 3) {
			this.cluster.close();
		}
	}

	private ConfigurableApplicationContext start(Scheduler scheduler) {
		return this.cluster.startCandidate(JobApplication.class, scheduler::register, scheduler.property);
	}

	private static List<String> runs(ApplicationContext context) {
		return context.getBean(JobApplication.Runs.class).all;
	}

	private static List<String> cronRuns(ApplicationContext context) {
		return runs(context).stream()
			.map((run) -> run.split(" ")[0])
			.filter((job) -> job.matches("(?i).*cron"))
			.toList();
	}

	private static double skipped(ApplicationContext context) {
		return context.getBean(MeterRegistry.class).get("macula.gossip.leader.skipped").functionCounter().count();
	}

}
