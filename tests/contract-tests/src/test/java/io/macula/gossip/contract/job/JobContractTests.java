package io.macula.gossip.contract.job;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A healthy cluster runs a job as one instance of plain Spring would: as often, and on
 * the same scheduler.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobContractTests {

	private static final int JOBS = 9;

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource(Scheduler.class)
	void clusterShouldRunWhatPlainSpringRuns(Scheduler scheduler, CapturedOutput output) {
		ApplicationContextInitializer<GenericApplicationContext> beans = scheduler::register;
		try (ConfigurableApplicationContext plain = new SpringApplicationBuilder(JobApplication.class)
			.initializers(beans)
			.run("--" + scheduler.property, "--macula.gossip.enabled=false",
					"--spring.autoconfigure.exclude=io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration")) {
			ConfigurableApplicationContext leader = start(scheduler);
			ConfigurableApplicationContext follower = start(scheduler);
			JobApplication.scheduleCronJobs(plain, leader, follower);
			Stream.of(plain, leader, follower)
				.forEach((context) -> context.getBean(JobApplication.Runs.class).configuredIsDue.set(true));
			Awaitility.await()
				.until(() -> runs(plain).size() >= JOBS && runs(leader).size() >= JOBS && skipped(follower) >= JOBS);
			assertThat(runs(leader)).containsExactlyInAnyOrderElementsOf(runs(plain)).hasSize(JOBS);
			assertThat(runs(follower)).isEmpty();
		}
		this.cluster.close();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void whenACronCallIsLateInAHandoverShouldSkipItButNotADirectCall() {
		ConfigurableApplicationContext first = start(Scheduler.ONE_THREAD);
		ConfigurableApplicationContext second = start(Scheduler.ONE_THREAD);
		Awaitility.await().until(() -> skipped(second) == 5);
		CompletableFuture<Void> release = new CompletableFuture<>();
		second.getBean(ThreadPoolTaskScheduler.class).submit(() -> release.get(1, TimeUnit.MINUTES));
		JobApplication.scheduleCronJobs(first, second);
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
