package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.Leadership;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quartz.CronScheduleBuilder;
import org.quartz.CronTrigger;
import org.quartz.DateBuilder;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.listeners.TriggerListenerSupport;
import org.quartz.spi.InstanceIdGenerator;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the two documented ways to run Quartz on several instances: with a clustered job
 * store and with an in-memory job store.
 */
@Tag("slow")
class QuartzRecipeIT {

	private static final JobKey REPORT = JobKey.jobKey("report");

	/** The time at which each cron run was due. */
	private static final List<Long> cronRuns = new CopyOnWriteArrayList<>();

	private static final AtomicInteger manualRuns = new AtomicInteger();

	/**
	 * Whether the job is paused. A real application would store this flag in its
	 * database.
	 */
	private static final AtomicBoolean paused = new AtomicBoolean();

	private final Cluster cluster = new Cluster();

	@BeforeEach
	void reset() {
		cronRuns.clear();
		manualRuns.set(0);
		paused.set(false);
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenQuartzJobStoreIsClusteredAnyInstanceShouldBeAbleToPauseAndResumeTheJob() throws SchedulerException {
		Scheduler first = startClustered("always");
		Scheduler second = startClustered("never");
		schedule(first);
		awaitCronRuns();
		second.pauseJob(REPORT);
		awaitNoCronRun();
		second.resumeJob(REPORT);
		awaitCronRuns();
		assertRunsOnce(second);
	}

	@Test
	void followerShouldPauseAndResumeAnInMemoryQuartzJobByPublishingAnEvent() throws SchedulerException {
		ApplicationContext leader = startInMemory("first");
		ApplicationContext follower = startInMemory("second");
		assertThat(leader.getBean(Leadership.class).isLeader()).isTrue();
		awaitCronRuns();
		paused.set(true);
		follower.getBean(ClusterEventPublisher.class).publish(new SchedulesChanged()).join();
		awaitNoCronRun();
		paused.set(false);
		follower.getBean(ClusterEventPublisher.class).publish(new SchedulesChanged()).join();
		awaitCronRuns();
		assertRunsOnce(follower.getBean(Scheduler.class));
	}

	private Scheduler startClustered(String schema) {
		return this.cluster
			.start("orders", Application.class, "spring.autoconfigure.exclude=",
					"spring.datasource.url=jdbc:h2:mem:quartz", "spring.quartz.jdbc.initialize-schema=" + schema,
					"spring.quartz.job-store-type=jdbc",
					"spring.quartz.properties.org.quartz.jobStore.isClustered=true",
					"spring.quartz.properties.org.quartz.scheduler.instanceId=AUTO",
					// Quartz's default instance ID generator would look up this machine's
					// host name
					"spring.quartz.properties.org.quartz.scheduler.instanceIdGenerator.class="
							+ RandomId.class.getName())
			.getBean(Scheduler.class);
	}

	private ApplicationContext startInMemory(String name) throws SchedulerException {
		ApplicationContext context = this.cluster.start("orders", InMemory.class,
				"spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName(),
				"spring.quartz.scheduler-name=" + name, "macula.gossip.leader.enabled=true");
		Awaitility.await().until(() -> context.getBean(Leadership.class).getLeader().isPresent());
		context.getBean(InMemory.class).reload();
		return context;
	}

	private static void schedule(Scheduler scheduler) throws SchedulerException {
		scheduler.scheduleJob(JobBuilder.newJob(Report.class).withIdentity(REPORT).build(),
				TriggerBuilder.newTrigger()
					.startAt(DateBuilder.evenSecondDateAfterNow())
					.withSchedule(CronScheduleBuilder.cronSchedule("* * * * * ?"))
					.build());
	}

	private static void awaitCronRuns() {
		int before = cronRuns.size();
		Awaitility.await().until(() -> cronRuns.size() >= before + 3);
	}

	private static void awaitNoCronRun() {
		AtomicInteger last = new AtomicInteger(-1);
		Awaitility.await()
			.during(Duration.ofSeconds(2))
			.until(() -> last.getAndSet(cronRuns.size()) == cronRuns.size());
	}

	private static void assertRunsOnce(Scheduler scheduler) throws SchedulerException {
		scheduler.triggerJob(REPORT);
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> manualRuns.get() == 1);
		assertThat(cronRuns).doesNotHaveDuplicates();
	}

	@ClusterEvent("schedules-changed")
	record SchedulesChanged() {
	}

	public static class RandomId implements InstanceIdGenerator {

		@Override
		public String generateInstanceId() {
			return UUID.randomUUID().toString();
		}

	}

	public static class Report implements Job {

		@Override
		public void execute(JobExecutionContext context) {
			if (context.getTrigger() instanceof CronTrigger) {
				cronRuns.add(context.getScheduledFireTime().getTime());
			}
			else {
				manualRuns.incrementAndGet();
			}
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

	@Import(LeaderTriggers.class)
	static class InMemory extends Application {

		@Autowired
		private Scheduler scheduler;

		@EventListener(SchedulesChanged.class)
		void reload() throws SchedulerException {
			this.scheduler.clear();
			if (!paused.get()) {
				schedule(this.scheduler);
			}
		}

	}

	static class LeaderTriggers extends TriggerListenerSupport {

		private final Leadership leadership;

		LeaderTriggers(Scheduler scheduler, Leadership leadership) throws SchedulerException {
			this.leadership = leadership;
			scheduler.getListenerManager().addTriggerListener(this);
		}

		@Override
		public String getName() {
			return "leader";
		}

		@Override
		public boolean vetoJobExecution(Trigger trigger, JobExecutionContext context) {
			return trigger instanceof CronTrigger && !this.leadership.isLeader();
		}

	}

}
