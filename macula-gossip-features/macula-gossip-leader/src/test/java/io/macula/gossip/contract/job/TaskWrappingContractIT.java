package io.macula.gossip.contract.job;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.job.TaskApplication.Billing;
import io.macula.gossip.contract.job.TaskApplication.Probe;
import io.macula.gossip.contract.job.TaskApplication.Registry;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.scheduling.DelegatingSecurityContextTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests that the wrapper around Spring's scheduler gets every task of the registrar, and
 * that Spring and other libraries work as they do without it.
 */
@ExtendWith(OutputCaptureExtension.class)
class TaskWrappingContractIT {

	private static final Duration DAY = Duration.ofDays(1);

	private final Cluster cluster = Cluster.inMemory();

	private final Probe probe = new Probe();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void endpointAndObservationsShouldBeAsInPlainSpring() {
		try (ConfigurableApplicationContext plain = Alone.PLAIN_SPRING.start(Observed.class, Scheduler.ONE_THREAD)) {
			ApplicationContext leader = this.cluster.startCandidate(Observed.class, Scheduler.ONE_THREAD::register);
			for (ApplicationContext context : List.of(plain, leader)) {
				context.getBean(ObservedJobs.class);
			}
			Awaitility.await().untilAsserted(() -> {
				assertThat(plain.getBean(Observed.class).observations).hasSize(4)
					.allMatch((observation) -> observation.startsWith("tasks.scheduled.execution"))
					.containsExactlyInAnyOrderElementsOf(leader.getBean(Observed.class).observations);
				assertThat(endpoint(plain)).hasSize(6).containsExactlyInAnyOrderElementsOf(endpoint(leader));
			});
		}
	}

	@Test
	void applicationWithoutALeaderOnlyMethodShouldKeepItsScheduler() {
		assertThat(scheduler(this.cluster.startCandidate(WithoutJobs.class, Scheduler.ONE_THREAD::register)))
			.isInstanceOf(TaskSchedulerRouter.class);
	}

	@Test
	void standaloneApplicationShouldKeepItsScheduler() {
		try (ConfigurableApplicationContext context = Alone.STANDALONE.start(TaskApplication.class, this::addProbe,
				"macula.gossip.leader.enabled=true")) {
			assertThat(scheduler(context)).isInstanceOf(TaskSchedulerRouter.class);
		}
	}

	@ParameterizedTest
	@EnumSource(Configurer.class)
	void taskOfAConfigurerShouldStartLateOnItsScheduler(Configurer configurer, CapturedOutput output) {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		this.cluster.startCandidate(TaskApplication.class, (beans) -> {
			addProbe(beans);
			beans.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
			beans.registerBean("other", ThreadPoolTaskScheduler.class);
			beans.registerBean("configurer", SchedulingConfigurer.class, () -> (registrar) -> configurer
				.configure(registrar, beans.getBean("other", TaskScheduler.class), new FixedRateTask(() -> {
					beans.getBean(Billing.class).bill(threadAndUser());
					this.probe.returnedTasks.incrementAndGet();
				}, DAY, Duration.ZERO)));
		});
		Awaitility.await().until(() -> this.probe.returnedTasks.get() == 1);
		assertThat(this.probe.runs).isEmpty();
		leader.close();
		Awaitility.await()
			.during(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(this.probe.runs).containsExactly(configurer.threadAndUser));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void shedLockShouldStillLockAnotherJobInTheScheduler() {
		this.cluster.startCandidate(TaskApplication.class, (beans) -> {
			addProbe(beans);
			new AnnotatedBeanDefinitionReader(beans).register(LockedInScheduler.class);
		});
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.probe.runs).containsExactlyInAnyOrder("locked report", "report",
					"unlocked report", "on the leader"));
	}

	@Test
	void whenATaskOfAnotherSchedulerIsSkippedWithNoLeaderShouldNameTheConfigurer(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(TaskApplication.class, this::addProbe,
				"spring.profiles.active=candidate", "macula.gossip.leader.minimum-nodes=2");
		Future<?> task = context.getBean(TaskScheduler.class)
			.schedule(() -> context.getBean(Billing.class).bill("direct"), Instant.now());
		assertThat(task).succeedsWithin(Duration.ofSeconds(30));
		this.cluster.close();
		assertThat(this.probe.runs).isEmpty();
		assertThat(Warnings.in(output)).singleElement().asString().contains("bill(String)", "SchedulingConfigurer");
	}

	@Test
	void taskOfAnotherSchedulerShouldWaitForTheFirstElection(CapturedOutput output) {
		this.cluster.startCandidate(TaskApplication.class, (beans) -> {
			addProbe(beans);
			beans.registerBean(ApplicationRunner.class, () -> (arguments) -> beans.getBean(TaskScheduler.class)
				.schedule(() -> beans.getBean(Billing.class).bill("direct"), Instant.now()));
		});
		Awaitility.await().untilAsserted(() -> assertThat(this.probe.runs).containsExactly("direct"));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void subclassOfCronTriggerShouldBeAskedOnceForEachRun() {
		ApplicationContext context = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		AtomicInteger remaining = new AtomicInteger(2);
		Future<?> task = scheduler(context).schedule(() -> this.probe.run("limited"), new CronTrigger("* * * * * *") {

			@Override
			public Instant nextExecution(TriggerContext triggerContext) {
				return (remaining.getAndDecrement() > 0) ? super.nextExecution(triggerContext) : null;
			}

		});
		Awaitility.await().until(() -> remaining.get() < 0 && task.isDone());
		assertThat(this.probe.runs).hasSize(2);
	}

	@Test
	void triggerWithAPastTimeShouldRunAtOnce() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		ApplicationContext successor = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		Instant due = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
		billOnce(leader, "on time", due);
		Awaitility.await().until(() -> this.probe.runs.contains("on time"));
		leader.close();
		Awaitility.await().until(successor.getBean(Leadership.class)::isLeader);
		billOnce(successor, "overdue", due.minusSeconds(60));
		billOnce(successor, "epoch", Instant.EPOCH);
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.probe.runs).containsExactlyInAnyOrder("on time", "overdue", "epoch"));
	}

	@Test
	void taskGivenDirectlyForOneTimeShouldNotBeRepeatedByASuccessor() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		ApplicationContext successor = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		for (ApplicationContext context : List.of(leader, successor)) {
			Future<?> task = scheduler(context).schedule(() -> context.getBean(Billing.class).bill("reminder"),
					Instant.now());
			assertThat(task).succeedsWithin(Duration.ofSeconds(30));
		}
		leader.close();
		Awaitility.await().until(successor.getBean(Leadership.class)::isLeader);
		Awaitility.await()
			.during(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(this.probe.runs).containsExactly("reminder"));
	}

	@Test
	void oneTimeTaskThatTheLeaderHasRunShouldNotBeRepeatedByASuccessor() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		ApplicationContext successor = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		for (ApplicationContext context : List.of(leader, successor)) {
			context.getBean(Registry.class).registrar.scheduleOneTimeTask(new OneTimeTask(() -> {
				context.getBean(Billing.class).bill("reminder");
				this.probe.returnedTasks.incrementAndGet();
			}, Duration.ZERO));
		}
		Awaitility.await().until(() -> this.probe.returnedTasks.get() == 2);
		leader.close();
		Awaitility.await().until(successor.getBean(Leadership.class)::isLeader);
		Awaitility.await()
			.during(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(this.probe.runs).containsExactly("reminder"));
	}

	@Test
	void timesWhileATaskIsCancelledShouldNotBeReportedAsMissed(CapturedOutput output) {
		ApplicationContext context = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		Runnable billing = () -> context.getBean(Billing.class).bill("order");
		CronTrigger everySecond = new CronTrigger("* * * * * *");
		Future<?> task = scheduler(context).schedule(billing, everySecond);
		Awaitility.await().until(() -> !this.probe.runs.isEmpty());
		task.cancel(false);
		Instant resume = Instant.now().plusMillis(2100);
		Awaitility.await().until(() -> Instant.now().isAfter(resume));
		this.probe.runs.clear();
		scheduler(context).schedule(billing, everySecond);
		Awaitility.await().until(() -> !this.probe.runs.isEmpty());
		assertThat(output.getOut()).doesNotContain("runs of");
	}

	@Test
	void taskWhoseTriggerHasEndedShouldBeReleased() {
		ApplicationContext context = this.cluster.startCandidate(TaskApplication.class, this::addProbe);
		WeakReference<String> order = new WeakReference<>(billNewOrder(context));
		Awaitility.await().until(() -> this.probe.runs.remove("order"));
		Awaitility.await().until(() -> {
			System.gc();
			return order.refersTo(null);
		});
	}

	@Test
	void mockedSchedulerShouldGetACronTask() {
		TaskScheduler scheduler = mock(TaskScheduler.class);
		this.cluster.startCandidate(TaskApplication.class, (beans) -> {
			addProbe(beans);
			beans.registerBean("configurer", SchedulingConfigurer.class, () -> (registrar) -> {
				registrar.setTaskScheduler(scheduler);
				registrar.addCronTask(this.probe::release, "@daily");
			});
		});
		then(scheduler).should().schedule(any(Runnable.class), any(Trigger.class));
	}

	private void addProbe(GenericApplicationContext beans) {
		beans.registerBean(Probe.class, () -> this.probe);
	}

	private static String billNewOrder(ApplicationContext context) {
		String order = new StringBuilder("order").toString();
		billOnce(context, order, Instant.now());
		return order;
	}

	private static void billOnce(ApplicationContext context, String what, Instant due) {
		scheduler(context).schedule(() -> context.getBean(Billing.class).bill(what),
				(trigger) -> (trigger.lastCompletion() != null) ? null : due);
	}

	private static TaskScheduler scheduler(ApplicationContext context) {
		return context.getBean(Registry.class).registrar.getScheduler();
	}

	private static String threadAndUser() {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		return Thread.currentThread().getName() + ((user != null) ? " as " + user.getName() : "");
	}

	private static List<String> endpoint(ApplicationContext context) {
		ScheduledTasksEndpoint.ScheduledTasksDescriptor tasks = new ScheduledTasksEndpoint(
				context.getBeansOfType(ScheduledTaskHolder.class).values())
			.scheduledTasks();
		return Stream.of(tasks.getCron(), tasks.getFixedRate(), tasks.getFixedDelay(), tasks.getCustom())
			.flatMap(List::stream)
			.map((task) -> "%s %s, last %s, next in %s h".formatted(task.getClass().getSimpleName(),
					// Spring names a reactive method by the proxy, as for any advice
					task.getRunnable().getTarget().replace("$$SpringCGLIB$$0", ""),
					(task.getLastExecution() != null) ? task.getLastExecution().getStatus() : null,
					(task.getNextExecution() != null)
							? Duration.between(Instant.now(), task.getNextExecution().getTime()).toHours() : null))
			.toList();
	}

	/**
	 * The ways in which a configurer can treat the registrar.
	 */
	enum Configurer {

		SCHEDULES_AT_ONCE("taskScheduler-1"),

		REPLACES_THE_SCHEDULER("other-1"),

		REPLACES_THE_SCHEDULER_WITH_A_SECURED_ONE("other-1 as system"),

		SECURES_THE_SCHEDULER("taskScheduler-1 as system");

		private final String threadAndUser;

		Configurer(String threadAndUser) {
			this.threadAndUser = threadAndUser;
		}

		void configure(ScheduledTaskRegistrar registrar, TaskScheduler other, FixedRateTask task) {
			TaskScheduler scheduler = switch (this) {
				case SCHEDULES_AT_ONCE -> registrar.getScheduler();
				case REPLACES_THE_SCHEDULER -> other;
				case REPLACES_THE_SCHEDULER_WITH_A_SECURED_ONE -> secured(other);
				case SECURES_THE_SCHEDULER -> secured(registrar.getScheduler());
			};
			registrar.setTaskScheduler(scheduler);
			if (this == SCHEDULES_AT_ONCE) {
				registrar.scheduleFixedRateTask(task);
			}
			else {
				registrar.addFixedRateTask(task);
			}
		}

		private static TaskScheduler secured(TaskScheduler scheduler) {
			return new DelegatingSecurityContextTaskScheduler(scheduler,
					new SecurityContextImpl(new TestingAuthenticationToken("system", "")));
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	@Import(Registry.class)
	static class WithoutJobs {

		@Scheduled(cron = "@yearly")
		void everywhere() {
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	@Import(ObservedJobs.class)
	static class Observed implements ObservationHandler<ScheduledTaskObservationContext> {

		private final List<String> observations = new CopyOnWriteArrayList<>();

		@Override
		public boolean supportsContext(Observation.Context context) {
			return context instanceof ScheduledTaskObservationContext;
		}

		@Override
		public void onStop(ScheduledTaskObservationContext context) {
			this.observations.add(context.getName() + " " + context.getLowCardinalityKeyValues());
		}

	}

	@Lazy
	static class ObservedJobs {

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D")
		void rate() {
		}

		@LeaderOnly
		@Scheduled(fixedDelayString = "P1D")
		void failing() {
			throw new IllegalStateException("Expected");
		}

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D")
		Mono<Void> mono() {
			return Mono.empty();
		}

		@LeaderOnly
		@Scheduled(cron = "0 0 0 29 2 MON")
		void cron() {
		}

		@LeaderOnly
		@Scheduled(initialDelayString = "P1D", fixedDelayString = "P1D")
		void tomorrow() {
		}

		@Scheduled(fixedRateString = "P1D")
		void everywhere() {
		}

	}

	@SuppressWarnings({ "deprecation", "removal" })
	@EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = InterceptMode.PROXY_SCHEDULER)
	@Import(LockedJobs.class)
	static class LockedInScheduler {

		@Bean
		LockProvider lockProvider(Probe probe) {
			return (lock) -> {
				probe.run("locked " + lock.getName());
				return Optional.of(() -> probe.run("unlocked " + lock.getName()));
			};
		}

	}

	static class LockedJobs {

		@Autowired
		private Probe probe;

		@Scheduled(fixedRateString = "P1D")
		@SchedulerLock(name = "report")
		void report() {
			this.probe.run("report");
		}

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D")
		void onTheLeader() {
			this.probe.run("on the leader");
		}

	}

}
