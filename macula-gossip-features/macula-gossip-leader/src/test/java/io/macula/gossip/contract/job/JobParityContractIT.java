package io.macula.gossip.contract.job;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.job.TaskApplication.Billing;
import io.macula.gossip.contract.job.TaskApplication.Probe;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs each workload on one instance of plain Spring, which ignores {@link LeaderOnly},
 * and on one with a leader. Both must make the same calls, in the same order, with the
 * same overlaps and thread-local state. Their schedulers must see the same methods.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobParityContractIT {

	private static final Duration DAILY = Duration.ofDays(1);

	private static final Duration QUIET = Duration.ofMillis(300);

	static Stream<Arguments> workloads() {
		return Stream.of(Scheduler.ONE_THREAD, Scheduler.VIRTUAL_THREADS, Scheduler.QUALIFIED)
			.flatMap((scheduler) -> Stream.of(Arguments.of(WorkBetweenCalls.class, 20, scheduler),
					Arguments.of(FixedDelayJobs.class, 6, scheduler),
					Arguments.of(RegisteredTenants.class, 3, scheduler)));
	}

	@ParameterizedTest
	@MethodSource("workloads")
	void startShouldMakeTheCallsOfPlainSpring(Class<?> tasks, int calls, Scheduler scheduler, CapturedOutput output) {
		assertThat(run(true, tasks, calls, scheduler)).isEqualTo(run(false, tasks, calls, scheduler));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void schedulerShouldSeeTheMethodsThatItSeesInPlainSpring() {
		assertThat(run(true, Traced.class, 3, Scheduler.ONE_THREAD)).contains("Traced.report", "Purge.run")
			.containsExactlyInAnyOrderElementsOf(run(false, Traced.class, 3, Scheduler.ONE_THREAD));
	}

	@ParameterizedTest
	@EnumSource(names = { "ONE_THREAD", "VIRTUAL_THREADS" })
	void frequentJobShouldNeitherOverlapNorCauseAWarningAtTheStart(Scheduler scheduler, CapturedOutput output) {
		try (Cluster cluster = Cluster.onLoopback()) {
			Probe probe = new Probe();
			cluster.start(TaskApplication.class, beans(probe, EachSecond.class, scheduler), scheduler.property,
					"macula.gossip.leader.enabled=true");
			Awaitility.await().until(() -> probe.runs.size() >= 4);
			assertThat(probe.runs).startsWith("begin", "end", "begin", "end");
			assertThat(output).contains("missed, because the scheduler was waiting for the first election");
			assertThat(Warnings.in(output)).isEmpty();
		}
	}

	private static List<String> run(boolean leader, Class<?> tasks, int calls, Scheduler scheduler) {
		Probe probe = new Probe();
		try (Cluster cluster = Cluster.onLoopback()) {
			cluster
				.configure(new SpringApplicationBuilder(leader ? TaskApplication.class : Plain.class),
						beans(probe, tasks, scheduler))
				.properties(scheduler.property, "macula.gossip.leader.enabled=true", "macula.gossip.interval=400ms")
				.run();
			Awaitility.await().during(QUIET).until(() -> probe.runs.size() >= calls);
			return List.copyOf(probe.runs);
		}
	}

	static Consumer<GenericApplicationContext> beans(Probe probe, Class<?> tasks, Scheduler scheduler) {
		return (beans) -> {
			scheduler.register(beans);
			beans.registerBean(Probe.class, () -> probe);
			new AnnotatedBeanDefinitionReader(beans).register(tasks);
		};
	}

	@ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
	@EnableScheduling
	@Import({ Billing.class, TaskApplication.Registry.class })
	static class Plain {

	}

	static class WorkBetweenCalls extends TaskApplication.Tasks {

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void remind() {
			for (int customer = 0; customer < 10; customer++) {
				this.probe.run("mail " + customer);
				this.billing.bill("bill " + customer);
			}
		}

	}

	static class FixedDelayJobs extends TaskApplication.Tasks implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			Billing.TENANTS
				.forEach((job) -> registrar.addFixedDelayTask(onScheduler(() -> work(this.billing, job)), DAILY));
		}

		static void work(Billing billing, String job) {
			billing.bill(("begin " + job).strip());
			new CompletableFuture<>().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
			billing.bill(("end " + job).strip());
		}

	}

	static class EachSecond extends TaskApplication.Tasks {

		@Scheduled(cron = "* * * * * *")
		void run() {
			FixedDelayJobs.work(this.billing, "");
		}

	}

	/**
	 * Only the decorator carries a task's tenant.
	 */
	static class RegisteredTenants extends TaskApplication.Tasks implements SchedulingConfigurer {

		@Bean
		static TaskDecorator tenants() {
			return (task) -> {
				String tenant = Billing.tenant.get();
				return () -> {
					Billing.tenant.set(tenant);
					task.run();
					Billing.tenant.remove();
				};
			};
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			for (String tenant : Billing.TENANTS) {
				Billing.tenant.set(tenant);
				registrar.scheduleFixedDelayTask(
						new FixedDelayTask(onScheduler(() -> this.billing.billCurrent("bill")), DAILY, Duration.ZERO));
				Billing.tenant.remove();
			}
		}

	}

	/**
	 * Names each task as OpenTelemetry's agent names its spans.
	 */
	static class Traced extends TaskApplication.Tasks implements SchedulingConfigurer {

		@Bean
		static ThreadPoolTaskScheduler taskScheduler(Probe probe) {
			return new ThreadPoolTaskScheduler() {

				@Override
				public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
					Object own = ReflectionTestUtils.getField(task, "runnable");
					Method method = (own instanceof ScheduledMethodRunnable scheduled) ? scheduled.getMethod()
							: ClassUtils.getMethod(own.getClass(), "run");
					probe.run(method.getDeclaringClass().getSimpleName() + "." + method.getName());
					return super.schedule(task, trigger);
				}

			};
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addCronTask(new Purge(), "0 0 0 29 2 *");
			registrar.addCronTask(() -> this.billing.bill("lambda"), "0 0 0 29 2 *");
		}

		@Scheduled(cron = "0 0 0 29 2 *")
		void report() {
		}

	}

	record Purge() implements Runnable {

		@Override
		public void run() {
		}

	}

}
