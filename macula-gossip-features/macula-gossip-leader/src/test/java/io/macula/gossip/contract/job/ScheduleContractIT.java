package io.macula.gossip.contract.job;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.micrometer.core.instrument.MeterRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

/**
 * Tests that the starter reads a schedule as Spring does:
 * <ul>
 * <li>It reports the cron runs that were due in Spring's zone, and no others.</li>
 * <li>It catches up on a first run if the resolved attributes give one.</li>
 * </ul>
 */
@ExtendWith(OutputCaptureExtension.class)
class ScheduleContractIT {

	private static final ZoneId HOST = ZoneId.of("UTC");

	private static final ZoneId SHOP = ZoneId.of("Asia/Tokyo");

	private final TimeZone original = TimeZone.getDefault();

	private final Cluster cluster = Cluster.inMemory();

	@BeforeEach
	void useTheHostsZone() {
		TimeZone.setDefault(TimeZone.getTimeZone(HOST));
	}

	@AfterEach
	void close() {
		this.cluster.close();
		TimeZone.setDefault(this.original);
	}

	@ParameterizedTest
	@EnumSource
	void newLeaderShouldReportOnlyTheRunsThatWereDue(Zone zone, CapturedOutput output) {
		Consumer<GenericApplicationContext> beans = (context) -> {
			context.registerBean("jobs", CronJobs.class);
			zone.register(context);
			// An instance does not lead before its runners have returned
			context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
				Awaitility.await().until(() -> skipped(context) >= 2);
				context.getBean(CronJobs.class).neverDue();
			});
		};
		ApplicationContext context = this.cluster.startCandidate(Application.class, beans, zone.property,
				"due=" + eachSecondOfThisHour(zone.springs),
				"never-due=" + eachSecondOfThisHour((zone.springs == SHOP) ? HOST : SHOP));
		assertThat(context.getBean(CronJobs.class).ran()).succeedsWithin(Duration.ofSeconds(20));
		assertThat(output.getOut().lines().filter((line) -> line.contains(" missed. "))).singleElement()
			.asString()
			.contains("jobs.due()");
	}

	@Test
	void mockedSchedulerShouldGetTheJobs(CapturedOutput output) {
		TaskScheduler scheduler = mock(TaskScheduler.class);
		this.cluster.startCandidate(Application.class, (context) -> {
			context.registerBean("jobs", CronJobs.class);
			context.registerBean("taskScheduler", TaskScheduler.class, () -> scheduler);
		}, "due=@daily", "never-due=@yearly");
		then(scheduler).should(times(2)).schedule(any(), any(Trigger.class));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void lazySchedulerShouldNotBeCreatedBeforeSpringNeedsIt() {
		List<String> steps = new CopyOnWriteArrayList<>();
		this.cluster.startCandidate(Application.class, (context) -> {
			context.registerBean("jobs", CronJobs.class);
			context.registerBean("taskScheduler", TaskScheduler.class, () -> {
				steps.add("scheduler");
				return mock(TaskScheduler.class);
			}, (bean) -> bean.setLazyInit(true));
			context.registerBean(SchedulingConfigurer.class, () -> (registrar) -> steps.add("configurer"));
		}, "due=@daily", "never-due=@yearly");
		assertThat(steps).containsExactly("configurer", "scheduler");
	}

	@ParameterizedTest
	@ValueSource(strings = { "delay=P1D", "rate=P1D", "initial=0", "cron=@yearly", "cron=-" })
	void clusterShouldMakeTheFirstRunThatPlainSpringMakes(String property, CapturedOutput output) {
		ApplicationContext context = this.cluster.startCandidate(Application.class,
				(beans) -> beans.registerBean("jobs", ConfiguredJobs.class), property);
		List<String> runs = context.getBean(ConfiguredJobs.class).runs();
		List<String> expected = property.startsWith("cron") ? List.of("fixed") : List.of("fixed", "configured");
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> runs.containsAll(expected));
		this.cluster.close();
		assertThat(runs).containsExactlyInAnyOrderElementsOf(expected);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void withoutSchedulingAnUnresolvablePlaceholderShouldNotFailTheApplication() {
		ApplicationContext context = this.cluster.startCandidate(WithoutScheduling.class,
				(beans) -> beans.registerBean("jobs", ConfiguredJobs.class), "delay=#{@missing.delay}");
		context.getBean(ConfiguredJobs.class).configured();
		assertThat(context.getBean(ConfiguredJobs.class).runs()).containsExactly("configured");
	}

	private static String eachSecondOfThisHour(ZoneId zone) {
		int hour = ZonedDateTime.now(zone).getHour();
		return "* * %d,%d * * *".formatted(hour, (hour + 1) % 24);
	}

	private static double skipped(ApplicationContext context) {
		return context.getBean(MeterRegistry.class).get("macula.gossip.leader.skipped").functionCounter().count();
	}

	private static ThreadPoolTaskScheduler inTheShopsZone() {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setClock(Clock.system(SHOP));
		return scheduler;
	}

	private static TimeZone setDefaultZone() {
		TimeZone.setDefault(TimeZone.getTimeZone(SHOP));
		return TimeZone.getDefault();
	}

	/**
	 * How an application asks for the shop's zone, and the zone that Spring then uses.
	 */
	enum Zone {

		DEFAULT_SET_FIRST(SHOP), DEFAULT_SET_AFTER_THE_JOB(SHOP), DEFAULT_SET_LAST(HOST),
		DEFAULT_SET_LAST_WITH_A_DECORATED_SCHEDULER(HOST), DEFAULT_SET_LAST_WITH_AN_EXECUTOR(SHOP), CLOCK(SHOP),
		CLOCK_OF_A_NAMED_SCHEDULER(SHOP, "scheduler=reports"), CLOCK_OF_A_CONFIGURERS_SCHEDULER(SHOP),
		ANNOTATION(SHOP, "zone=" + SHOP);

		private final ZoneId springs;

		private final String property;

		Zone(ZoneId springs) {
			this(springs, "scheduler=");
		}

		Zone(ZoneId springs, String property) {
			this.springs = springs;
			this.property = property;
		}

		void register(GenericApplicationContext context) {
			switch (this) {
				case DEFAULT_SET_FIRST -> setDefaultZone();
				case DEFAULT_SET_AFTER_THE_JOB ->
					context.registerBean(TimeZone.class, ScheduleContractIT::setDefaultZone);
				case DEFAULT_SET_LAST_WITH_A_DECORATED_SCHEDULER -> {
					context.registerBean("inner", ThreadPoolTaskScheduler.class);
					context.registerBean("taskScheduler", TaskScheduler.class,
							() -> withoutItsClock(context.getBean("inner")));
				}
				case DEFAULT_SET_LAST_WITH_AN_EXECUTOR -> context.registerBean(ScheduledExecutorService.class,
						() -> Executors.newScheduledThreadPool(1), (bean) -> bean.setDestroyMethodName("shutdownNow"));
				case CLOCK -> context.registerBean(TaskScheduler.class, ScheduleContractIT::inTheShopsZone);
				case CLOCK_OF_A_NAMED_SCHEDULER, CLOCK_OF_A_CONFIGURERS_SCHEDULER -> {
					context.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
					context.registerBean("reports", TaskScheduler.class, ScheduleContractIT::inTheShopsZone);
				}
				default -> {
					// Spring Boot's scheduler
				}
			}
			if (this == CLOCK_OF_A_CONFIGURERS_SCHEDULER) {
				context.registerBean(SchedulingConfigurer.class,
						() -> (registrar) -> registrar.setScheduler(context.getBean("reports")));
			}
			if (name().startsWith("DEFAULT_SET_LAST")) {
				context.registerBean(SmartInitializingSingleton.class, () -> ScheduleContractIT::setDefaultZone);
			}
		}

		/**
		 * Like a decorator that implements only the abstract methods.
		 */
		private static TaskScheduler withoutItsClock(Object scheduler) {
			ProxyFactory proxy = new ProxyFactory(TaskScheduler.class,
					(MethodInterceptor) (call) -> call.getMethod().getName().equals("getClock")
							? Clock.systemDefaultZone() : call.proceed());
			proxy.setTarget(scheduler);
			return (TaskScheduler) proxy.getProxy();
		}

	}

	static class CronJobs {

		private final CompletableFuture<Boolean> ran = new CompletableFuture<>();

		@LeaderOnly
		@Scheduled(cron = "${due}", zone = "${zone:}", scheduler = "${scheduler:}")
		void due() {
			this.ran.complete(true);
		}

		@LeaderOnly
		@Scheduled(cron = "${never-due}", zone = "${zone:}", scheduler = "${scheduler:}")
		void neverDue() {
		}

		CompletableFuture<Boolean> ran() {
			return this.ran;
		}

	}

	static class ConfiguredJobs {

		private final List<String> runs = new CopyOnWriteArrayList<>();

		@LeaderOnly
		@Scheduled(cron = "${cron:}", fixedDelayString = "${delay:}", fixedRateString = "${rate:}",
				initialDelayString = "${initial:}")
		void configured() {
			this.runs.add("configured");
		}

		@LeaderOnly
		@Scheduled(fixedDelayString = "P1D")
		void fixed() {
			this.runs.add("fixed");
		}

		List<String> runs() {
			return this.runs;
		}

	}

	@EnableAutoConfiguration
	static class WithoutScheduling {

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

}
