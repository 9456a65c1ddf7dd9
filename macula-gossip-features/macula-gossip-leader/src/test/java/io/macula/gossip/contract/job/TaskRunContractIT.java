package io.macula.gossip.contract.job;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.job.TaskApplication.CallsOfAService;
import io.macula.gossip.contract.job.TaskApplication.CronJobs;
import io.macula.gossip.contract.job.TaskApplication.CronTaskPerTenant;
import io.macula.gossip.contract.job.TaskApplication.LongJob;
import io.macula.gossip.contract.job.TaskApplication.Loops;
import io.macula.gossip.contract.job.TaskApplication.Probe;
import io.macula.gossip.contract.job.TaskApplication.TenantInThreadLocal;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a run that a failover or a deployment skips starts late, once, and as a
 * whole.
 */
@ExtendWith(OutputCaptureExtension.class)
class TaskRunContractIT {

	private static final List<String> DECLARATIONS = List.of("scheduled", "configured", "async", "mono");

	private static final List<String> CALLS_OF_TENANTS = forEach(List.of("configured", "async", "mono"),
			TaskApplication.Billing.TENANTS);

	/** Two steps of the election, in which an unwanted late run would start. */
	private static final Duration QUIET = Duration.ofMillis(200);

	private final Cluster cluster = Cluster.inMemory();

	private final Instance first = new Instance();

	private final Instance second = new Instance();

	static Stream<Scheduler> schedulers() {
		return Stream.of(Scheduler.ONE_THREAD, Scheduler.VIRTUAL_THREADS, Scheduler.QUALIFIED);
	}

	@AfterEach
	void close() {
		this.first.release();
		this.second.release();
		this.cluster.close();
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void lateRunShouldHaveTheThreadLocalsThatItsTaskSets(Scheduler scheduler, CapturedOutput output) {
		this.first.start(scheduler, TenantInThreadLocal.class);
		assertRunOnce(forEach(DECLARATIONS, TaskApplication.Billing.TENANTS), output, this.first);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void whenTheElectionEndsDuringALoopShouldMakeEachCallOnce(Scheduler scheduler, CapturedOutput output) {
		List<String> calls = forEach(DECLARATIONS, Loops.TENANTS);
		this.first.start(scheduler, Loops.class);
		assertRunOnce(calls, output, this.first);
		this.second.halfway.close();
		this.second.start(scheduler, Loops.class);
		Awaitility.await().until(this.second.halfway::isReached);
		this.first.context.close();
		Awaitility.await().until(this.second::leads);
		this.second.halfway.open();
		assertRunOnce(calls, output, this.second);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void dailyTaskThatCallsAServiceShouldHaveItsFirstRound(Scheduler scheduler, CapturedOutput output) {
		this.first.start(scheduler, CallsOfAService.class);
		assertRunOnce(DECLARATIONS, output, this.first);
	}

	/**
	 * The leader's scheduler stands still over the due time, and its node leaves. The
	 * scheduler continues when the successor has made the runs.
	 */
	@ParameterizedTest
	@MethodSource("schedulers")
	void cronRunThatAFrozenLeaderMissesShouldStartLate(Scheduler scheduler, CapturedOutput output) {
		this.first.scheduler.close();
		startBothUntilDue(scheduler, CronJobs.class);
		this.second.awaitTasks(DECLARATIONS.size());
		Cluster.service(this.first.context).stop();
		Awaitility.await().untilAsserted(() -> assertThat(this.second.runs).containsAll(DECLARATIONS));
		this.first.scheduler.open();
		this.first.awaitTasks(DECLARATIONS.size());
		assertRunOnce(DECLARATIONS, output, this.first, this.second);
	}

	@Test
	void cronRunThatIsDueBetweenTwoLeadersShouldStartLate(CapturedOutput output) {
		this.first.start(Scheduler.ONE_THREAD, CronJobs.class);
		this.second.start(Scheduler.ONE_THREAD, CronJobs.class);
		this.second.publish(ReadinessState.REFUSING_TRAFFIC);
		this.first.context.close();
		scheduleSoon(bean(CronJobs.class), this.second);
		this.second.awaitTasks(DECLARATIONS.size());
		assertThat(this.second.runs).isEmpty();
		this.second.publish(ReadinessState.ACCEPTING_TRAFFIC);
		assertRunOnce(DECLARATIONS, output, this.first, this.second);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void whenTheLeaderStopsDuringTheFirstOfSeveralCronJobsShouldRunAll(Scheduler scheduler, CapturedOutput output) {
		stopDuringTheFirstRun(scheduler, CronJobs.class);
		assertRunOnce(DECLARATIONS, output, this.first, this.second);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void whenTheLeaderRefusesTrafficDuringTheFirstOfSeveralCronJobsShouldRunAll(Scheduler scheduler,
			CapturedOutput output) {
		this.first.jobs.close();
		startBothUntilDue(scheduler, CronJobs.class);
		Awaitility.await().until(this.first.jobs::isReached);
		this.first.publish(ReadinessState.REFUSING_TRAFFIC);
		Awaitility.await().until(() -> !this.first.leads());
		this.first.jobs.open();
		this.first.awaitTasks(DECLARATIONS.size());
		Awaitility.await().until(this.second::leads);
		assertRunOnce(DECLARATIONS, output, this.first, this.second);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void successorWhoseSchedulerIsLateShouldNotRepeatACronRun(Scheduler scheduler, CapturedOutput output) {
		this.second.scheduler.close();
		startBothUntilDue(scheduler, CronJobs.class);
		Awaitility.await().untilAsserted(() -> assertThat(this.first.runs).containsAll(DECLARATIONS));
		this.first.context.close();
		Awaitility.await().until(this.second::leads);
		this.second.scheduler.open();
		this.second.awaitTasks(DECLARATIONS.size());
		assertRunOnce(DECLARATIONS, output, this.first, this.second);
	}

	@ParameterizedTest
	@MethodSource("schedulers")
	void whenTheLeaderStopsDuringTheFirstTenantsTaskShouldRunThoseOfTheOthers(Scheduler scheduler,
			CapturedOutput output) {
		stopDuringTheFirstRun(scheduler, CronTaskPerTenant.class);
		assertRunOnce(CALLS_OF_TENANTS, output, this.first, this.second);
	}

	@Test
	void whenTheLeadEndsDuringTheFirstTenantsLateRunShouldMakeThoseOfTheOthers(CapturedOutput output) {
		this.first.start(Scheduler.ONE_THREAD);
		this.second.start(Scheduler.ONE_THREAD, CronTaskPerTenant.class);
		this.second.publish(ReadinessState.REFUSING_TRAFFIC);
		this.first.context.close();
		scheduleSoon(bean(CronTaskPerTenant.class), this.second);
		this.second.awaitTasks(CALLS_OF_TENANTS.size());
		this.second.jobs.close();
		this.second.publish(ReadinessState.ACCEPTING_TRAFFIC);
		// Each task has its next run in the queue, and its late run unless that has
		// begun. One that is just beginning can be queued again, and then does nothing.
		Collection<Runnable> queue = this.second.context.getBean(ThreadPoolTaskScheduler.class)
			.getScheduledThreadPoolExecutor()
			.getQueue();
		Awaitility.await()
			.until(() -> this.second.jobs.isReached()
					&& queue.size() + this.second.runs.size() >= 2 * CALLS_OF_TENANTS.size());
		stopDuringARun(this.second);
		assertRunOnce(CALLS_OF_TENANTS, output, this.second);
	}

	@ParameterizedTest
	@EnumSource(names = { "ONE_THREAD", "QUALIFIED" })
	void runsThatALongJobCrowdsOutShouldBeReported(Scheduler scheduler, CapturedOutput output) {
		beginALongJobAmongFrequentOnes(scheduler);
		Instant secondDueTime = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
		Awaitility.await().until(() -> Instant.now().isAfter(secondDueTime));
		this.first.longJob.open();
		Awaitility.await()
			.untilAsserted(() -> assertThat(Warnings.in(output))
				.allMatch((line) -> line.contains("missed") && line.contains("spring.task.scheduling.pool.size"))
				.map((line) -> line.replaceFirst(".* of \\S*\\.(\\w+)\\(.*", "$1"))
				.containsExactlyInAnyOrder("scheduled", "bill", "async", "mono"));
	}

	@Test
	void longJobShouldCrowdOutNoRunOnVirtualThreads(CapturedOutput output) {
		beginALongJobAmongFrequentOnes(Scheduler.VIRTUAL_THREADS);
		this.first.runs.clear();
		Awaitility.await()
			.until(() -> DECLARATIONS.stream().allMatch((job) -> Collections.frequency(this.first.runs, job) >= 2));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void cancelledTaskShouldGetNoLateRun(CapturedOutput output) {
		this.first.start(Scheduler.ONE_THREAD, CallsOfAService.class);
		assertRunOnce(DECLARATIONS, output, this.first);
		this.second.start(Scheduler.ONE_THREAD, CallsOfAService.class);
		Awaitility.await()
			.until(() -> this.second.scheduledTasks()
				.allMatch((task) -> task.getTask().getLastExecutionOutcome().executionTime() != null));
		this.second.scheduledTasks()
			.filter((task) -> !task.toString().endsWith(".scheduled"))
			.forEach((task) -> task.cancel(false));
		this.first.context.close();
		assertRunOnce(List.of("scheduled"), output, this.second);
	}

	@Test
	void cronJobThatIsAlsoAStartUpTaskShouldRunOnceForOneTakeover(CapturedOutput output) {
		this.first.start(Scheduler.ONE_THREAD);
		this.second.start(Scheduler.ONE_THREAD, CronAndStartUp.class);
		this.second.publish(ReadinessState.REFUSING_TRAFFIC);
		this.first.context.close();
		// At the start, the bean had no cron expression
		scheduleSoon(
				(instance) -> instance.context.getBean(ScheduledAnnotationBeanPostProcessor.class)
					.postProcessAfterInitialization(instance.context.getBean(CronAndStartUp.class), "refresh"),
				this.second);
		this.second.awaitTasks(1);
		this.second.publish(ReadinessState.ACCEPTING_TRAFFIC);
		assertRunOnce(List.of("refresh"), output, this.second);
	}

	private void beginALongJobAmongFrequentOnes(Scheduler scheduler) {
		this.first.start(scheduler, CronJobs.class, LongJob.class);
		this.first.longJob.close();
		this.first.schedule(bean(CronJobs.class), "* * * * * *");
		this.first.context.getBean(LongJob.class);
		Awaitility.await().until(this.first.longJob::isReached);
	}

	private void stopDuringTheFirstRun(Scheduler scheduler, Class<?> tasks) {
		this.first.jobs.close();
		startBothUntilDue(scheduler, tasks);
		stopDuringARun(this.first);
		Awaitility.await().until(this.second::leads);
	}

	private static void stopDuringARun(Instance leader) {
		Awaitility.await().until(leader.jobs::isReached);
		CompletableFuture<Void> stop = CompletableFuture.runAsync(leader.context::close);
		Awaitility.await().until(() -> !leader.leads());
		leader.jobs.open();
		assertThat(stop).succeedsWithin(Duration.ofMinutes(1));
	}

	private void startBothUntilDue(Scheduler scheduler, Class<?> tasks) {
		this.first.start(scheduler, tasks);
		this.second.start(scheduler, tasks);
		scheduleSoon(bean(tasks), this.first, this.second);
	}

	/**
	 * Give lazy cron tasks one due time on all instances. A machine that is too slow for
	 * it aborts the case.
	 */
	private static void scheduleSoon(Consumer<Instance> tasks, Instance... instances) {
		ZonedDateTime due = ZonedDateTime.now().plus(Duration.ofMillis(1500)).withNano(0);
		for (Instance instance : instances) {
			instance.schedule(tasks, "%d %d * * * *".formatted(due.getSecond(), due.getMinute()));
		}
		Assumptions.assumeTrue(ZonedDateTime.now().plus(QUIET).isBefore(due));
	}

	private static Consumer<Instance> bean(Class<?> tasks) {
		return (instance) -> instance.context.getBean(tasks);
	}

	private static void assertRunOnce(List<String> expected, CapturedOutput output, Instance... instances) {
		Awaitility.await()
			.during(QUIET)
			.untilAsserted(() -> assertThat(Stream.of(instances).flatMap((instance) -> instance.runs.stream()))
				.containsExactlyInAnyOrderElementsOf(expected));
		assertThat(Warnings.in(output)).isEmpty();
	}

	private static List<String> forEach(List<String> declarations, List<String> tenants) {
		return declarations.stream().flatMap((job) -> tenants.stream().map((tenant) -> job + " " + tenant)).toList();
	}

	private final class Instance extends Probe {

		private ConfigurableApplicationContext context;

		private Leadership leadership;

		void start(Scheduler scheduler, Class<?>... tasks) {
			this.context = TaskRunContractIT.this.cluster.startCandidate(TaskApplication.class, (beans) -> {
				scheduler.register(beans);
				beans.registerBean(Probe.class, () -> this);
				Stream.of(tasks).forEach(new AnnotatedBeanDefinitionReader(beans)::register);
			}, scheduler.property);
			this.leadership = this.context.getBean(Leadership.class);
		}

		void schedule(Consumer<Instance> tasks, String cron) {
			this.context.getBeansOfType(ThreadPoolTaskScheduler.class)
				.values()
				.forEach((scheduler) -> scheduler.setTaskDecorator(this::decorate));
			this.context.getBeansOfType(SimpleAsyncTaskScheduler.class)
				.values()
				.forEach((scheduler) -> scheduler.setTaskDecorator(this::decorate));
			TestPropertyValues.of("cron=" + cron).applyTo(this.context);
			tasks.accept(this);
		}

		Stream<ScheduledTask> scheduledTasks() {
			return this.context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream();
		}

		void awaitTasks(int count) {
			Awaitility.await().until(() -> this.returnedTasks.get() >= count);
		}

		boolean leads() {
			return this.leadership.isLeader();
		}

		void publish(ReadinessState state) {
			AvailabilityChangeEvent.publish(this.context, state);
		}

	}

	static class CronAndStartUp {

		@Autowired
		private Probe probe;

		@LeaderOnly
		@Scheduled(cron = "${cron:-}")
		@EventListener(ApplicationReadyEvent.class)
		void refresh() {
			this.probe.run("refresh");
		}

	}

}
