package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.leader.LeaderOnly;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * An application to which a test adds one of the nested sets of tasks. Each set declares
 * its tasks in every way that fits. The lazy ones are scheduled when the test gets their
 * bean.
 */
@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class,
		ApplicationAvailabilityAutoConfiguration.class, TaskExecutionAutoConfiguration.class,
		TaskSchedulingAutoConfiguration.class })
@EnableScheduling
@EnableAsync(proxyTargetClass = true)
@Import({ TaskApplication.Billing.class, TaskApplication.Registry.class })
class TaskApplication {

	/**
	 * Records the work of an instance, and lets a test hold it up.
	 */
	static class Probe {

		final List<String> runs = new CopyOnWriteArrayList<>();

		/** Holds up each job once it has begun. */
		final Barrier jobs = new Barrier();

		/** Holds up the schedulers that use {@link #decorate}, before each task. */
		final Barrier scheduler = new Barrier();

		final Barrier halfway = new Barrier();

		final Barrier longJob = new Barrier();

		final AtomicInteger returnedTasks = new AtomicInteger();

		void run(String job) {
			this.runs.add(job);
			this.jobs.pass();
		}

		void release() {
			List.of(this.jobs, this.scheduler, this.halfway, this.longJob).forEach(Barrier::open);
		}

		Runnable decorate(Runnable task) {
			return () -> {
				this.scheduler.pass();
				task.run();
				this.returnedTasks.incrementAndGet();
			};
		}

	}

	static class Barrier {

		private volatile CompletableFuture<Void> opened = CompletableFuture.completedFuture(null);

		private volatile boolean reached;

		void close() {
			this.reached = false;
			this.opened = new CompletableFuture<Void>().orTimeout(2, TimeUnit.MINUTES);
		}

		void open() {
			this.opened.complete(null);
		}

		void pass() {
			this.reached = true;
			this.opened.join();
		}

		boolean isReached() {
			return this.reached;
		}

	}

	static class Billing {

		static final List<String> TENANTS = List.of("a", "b", "c");

		static final ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "default");

		@Autowired
		private Probe probe;

		@LeaderOnly
		void billCurrent(String declaration) {
			this.probe.run(declaration + " " + tenant.get());
		}

		@LeaderOnly
		Mono<Void> billCurrentReactively() {
			return Mono.fromRunnable(() -> this.probe.run("mono " + tenant.get()));
		}

		@LeaderOnly
		void bill(String what) {
			this.probe.run(what);
		}

		@Async
		@LeaderOnly
		void billAsync(String what) {
			this.probe.run(what);
		}

		@LeaderOnly
		Mono<Void> billReactively(String what) {
			return Mono.fromRunnable(() -> this.probe.run(what));
		}

	}

	/**
	 * Keeps the registrar for the tasks that are added once the instances have started.
	 */
	static class Registry implements SchedulingConfigurer {

		ScheduledTaskRegistrar registrar;

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.registrar = registrar;
		}

	}

	abstract static class Tasks {

		@Autowired
		Billing billing;

		@Autowired
		Probe probe;

		@Autowired
		Registry registry;

		@Value("${scheduler:}")
		private String scheduler;

		@Value("${cron:-}")
		private String cron;

		Runnable onScheduler(Runnable task) {
			return this.scheduler.isEmpty() ? task : new Qualified(task, this.scheduler);
		}

		void addCronTasks(List<Runnable> tasks) {
			tasks.forEach((task) -> this.registry.registrar.addCronTask(onScheduler(task), this.cron));
			this.registry.registrar.afterPropertiesSet();
		}

	}

	private record Qualified(Runnable task, String qualifier) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			this.task.run();
		}

		@Override
		public String getQualifier() {
			return this.qualifier;
		}

	}

	static class TenantInThreadLocal extends Tasks implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			for (String tenant : Billing.TENANTS) {
				List.<Runnable>of(() -> this.billing.billCurrent("configured"),
						() -> this.billing.billAsync("async " + Billing.tenant.get()),
						() -> this.billing.billCurrentReactively().block())
					.forEach((call) -> registrar.addFixedRateTask(onScheduler(() -> as(tenant, call)),
							Duration.ofDays(1)));
			}
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void a() {
			as("a", () -> this.billing.billCurrent("scheduled"));
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void b() {
			as("b", () -> this.billing.billCurrent("scheduled"));
		}

		@Scheduled(fixedDelayString = "P1D", scheduler = "${scheduler:}")
		void c() {
			as("c", () -> this.billing.billCurrent("scheduled"));
		}

		private static void as(String tenant, Runnable call) {
			Billing.tenant.set(tenant);
			try {
				call.run();
			}
			finally {
				Billing.tenant.remove();

			}
		}

	}

	static class Loops extends Tasks implements SchedulingConfigurer {

		static final List<String> TENANTS = IntStream.range(0, 40).mapToObj(String::valueOf).toList();

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addFixedRateTask(onScheduler(() -> loop((tenant) -> this.billing.bill("configured " + tenant))),
					Duration.ofDays(1));
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void scheduled() {
			loop((tenant) -> this.billing.bill("scheduled " + tenant));
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void async() {
			loop((tenant) -> this.billing.billAsync("async " + tenant));
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void mono() {
			loop((tenant) -> this.billing.billReactively("mono " + tenant).block());
		}

		private void loop(Consumer<String> bill) {
			TENANTS.subList(0, 20).forEach(bill);
			this.probe.halfway.pass();
			TENANTS.subList(20, 40).forEach(bill);
		}

	}

	static class CallsOfAService extends Tasks implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.addFixedDelayTask(onScheduler(() -> this.billing.bill("configured")), Duration.ofDays(1));
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void scheduled() {
			this.billing.bill("scheduled");
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void async() {
			this.billing.billAsync("async");
		}

		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		Mono<Void> mono() {
			return this.billing.billReactively("mono");
		}

	}

	@Lazy
	static class CronJobs extends Tasks implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			addCronTasks(List.of(() -> this.billing.bill("configured")));
		}

		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		void scheduled() {
			this.probe.run("scheduled");
		}

		@Async
		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		void async() {
			this.probe.run("async");
		}

		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		Mono<Void> mono() {
			return Mono.fromRunnable(() -> this.probe.run("mono"));
		}

	}

	@Lazy
	static class CronTaskPerTenant extends Tasks implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			addCronTasks(Billing.TENANTS.stream()
				.flatMap((tenant) -> List
					.<Runnable>of(() -> this.billing.bill("configured " + tenant),
							() -> this.billing.billAsync("async " + tenant),
							() -> this.billing.billReactively("mono " + tenant).block())
					.stream())
				.toList());
		}

	}

	@Lazy
	static class LongJob {

		@Autowired
		private Probe probe;

		@LeaderOnly
		@Scheduled(initialDelay = 0, scheduler = "${scheduler:}")
		void run() {
			this.probe.longJob.pass();
		}

	}

}
