package io.macula.gossip.contract.job;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.job.TaskApplication.Billing;
import io.macula.gossip.contract.job.TaskApplication.Probe;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.test.GossipTestCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a leader that is lost during its work, or cannot do it. Each run then happens
 * once, or is reported.
 */
@ExtendWith(OutputCaptureExtension.class)
class FailoverContractIT {

	private final Probe first = new Probe();

	private final Probe second = new Probe();

	private GossipTestCluster cluster;

	@AfterEach
	void close() {
		this.first.release();
		this.cluster.close();
	}

	@Test
	void secondBeanThatInheritsACronMethodShouldStartLate(CapturedOutput output) {
		crashDuringTheFirstRun(Reports.class);
		Awaitility.await().until(() -> !this.second.runs.isEmpty());
		assertThat(List.of(this.first.runs.get(0), this.second.runs.get(0))).containsExactlyInAnyOrder("Sales",
				"Stock");
		assertThat(this.second.runs).hasSize(1);
		assertThat(Warnings.in(output)).filteredOn((line) -> line.contains("may be incomplete")).hasSize(1);
	}

	@Test
	void tasksThatCannotBeToldApartShouldBeReported(CapturedOutput output) {
		crashDuringTheFirstRun(Lambdas.class);
		Awaitility.await()
			.untilAsserted(() -> assertThat(Warnings.in(output))
				.anyMatch((line) -> line.matches(".* 2 of the tasks .* had not started .*toString.*")));
		assertThat(this.second.runs).isEmpty();
	}

	@Test
	void tasksWithTheirOwnNamesShouldStartLate() {
		crashDuringTheFirstRun(Records.class);
		Awaitility.await().until(() -> this.second.runs.size() >= 2);
		assertThat(Stream.concat(Stream.of(this.first.runs.get(0)), this.second.runs.stream()))
			.containsExactlyInAnyOrder("a", "b", "c");
	}

	@Test
	void lateRunShouldHaveTheStateThatItsTaskWasRegisteredWith() {
		start(JobParityContractIT.RegisteredTenants.class);
		Awaitility.await().until(() -> this.first.runs.size() == 3);
		add();
		this.cluster.crash(this.cluster.awaitLeader());
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.second.runs).containsExactlyInAnyOrder("bill a", "bill b", "bill c"));
	}

	@Test
	void lateRunShouldNotWaitForItsOwnDecorator() {
		crashDuringTheFirstRun(Records.class, OneAtATime.class);
		Awaitility.await().until(() -> this.second.runs.size() == 2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void runShouldNotRepeatIfOnlyOneInstanceHasASecondBean(boolean onLeader) {
		start(Healthy.class);
		add();
		ZonedDateTime due = ZonedDateTime.now().plusSeconds(3).withNano(0);
		ConfigurableApplicationContext leader = this.cluster.awaitLeader();
		for (ConfigurableApplicationContext instance : this.cluster.instances()) {
			TestPropertyValues.of("cron=%d %d * * * *".formatted(due.getSecond(), due.getMinute())).applyTo(instance);
			List<Class<?>> beans = ((instance == leader) == onLeader) ? List.of(Sales.class, Stock.class)
					: List.of(Sales.class);
			beans.forEach(new AnnotatedBeanDefinitionReader((GenericApplicationContext) instance)::registerBean);
			instance.getBeansOfType(Report.class);
		}
		Awaitility.await().until(() -> this.first.runs.size() == (onLeader ? 2 : 1));
		this.cluster.stop(leader);
		this.cluster.awaitLeader();
		Awaitility.await().during(Duration.ofSeconds(1)).until(this.second.runs::isEmpty);
	}

	@Test
	void whenARunnerFailsTheLaterOnesShouldNotRun(CapturedOutput output) {
		start(Runners.class);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output.getOut()).containsPattern("Not running .*Delete.run.*Copy.run"));
		Awaitility.await().during(Duration.ofMillis(300)).until(() -> this.first.runs.equals(List.of("copy")));
	}

	@Test
	void leaderWhoseJobKeepsFailingShouldHandOver(CapturedOutput output) {
		start(Failing.class);
		add();
		Awaitility.await().until(() -> !this.second.runs.isEmpty());
		assertThat(this.first.runs).hasSizeGreaterThanOrEqualTo(3);
		assertThat(Warnings.in(output))
			.anyMatch((line) -> line.matches(".*Yielding leadership to .*sell.* keep failing.*"));
	}

	@Test
	void instanceThatIsOutOfRotationShouldLeadOnlyWithoutAHealthyOne() {
		this.cluster = GossipTestCluster.start(2, Healthy.class, "macula.gossip.leader.enabled=true",
				"macula.gossip.discovery.health-group=readiness", "macula.gossip.discovery.health-interval=50ms",
				"management.endpoint.health.probes.enabled=true",
				"management.endpoint.health.group.readiness.include=livenessState");
		ConfigurableApplicationContext leader = this.cluster.awaitLeader();
		AvailabilityChangeEvent.publish(leader, LivenessState.BROKEN);
		Awaitility.await().until(() -> this.cluster.awaitLeader() != leader);
		this.cluster.stop(this.cluster.awaitLeader());
		assertThat(this.cluster.awaitLeader()).isSameAs(leader);
	}

	private void crashDuringTheFirstRun(Class<?>... beans) {
		start(beans);
		add();
		this.first.jobs.close();
		// Both schedulers have their tasks well before the time
		ZonedDateTime due = ZonedDateTime.now().plusSeconds(3).withNano(0);
		for (ConfigurableApplicationContext instance : this.cluster.instances()) {
			TestPropertyValues.of("cron=%d %d * * * *".formatted(due.getSecond(), due.getMinute())).applyTo(instance);
			instance.getBean(beans[0]);
		}
		Awaitility.await()
			.until(() -> this.first.jobs.isReached() && ZonedDateTime.now().isAfter(due.plusNanos(500_000_000)));
		CompletableFuture<Void> crash = CompletableFuture
			.runAsync(() -> this.cluster.crash(this.cluster.awaitLeader()));
		Leadership successor = this.cluster.beans(Leadership.class).get(this.cluster.instances().size() - 1);
		Awaitility.await().until(successor::isLeader);
		this.first.release();
		crash.join();
	}

	private void start(Class<?>... tasks) {
		Iterator<Probe> probes = List.of(this.first, this.second).iterator();
		this.cluster = GossipTestCluster.start(1, () -> {
			Probe probe = probes.next();
			return new SpringApplicationBuilder(TaskApplication.class)
				.initializers((ApplicationContextInitializer<GenericApplicationContext>) (beans) -> {
					beans.registerBean(Probe.class, () -> probe);
					new AnnotatedBeanDefinitionReader(beans).register(tasks);
				});
		}, "macula.gossip.leader.enabled=true");
		this.cluster.awaitLeader();
	}

	private void add() {
		this.cluster.addInstance("healthy=true");
		this.cluster.awaitLeader();
	}

	@EnableAutoConfiguration
	static class Healthy {

	}

	static class OneAtATime implements TaskDecorator {

		private final Semaphore permit = new Semaphore(1);

		@Override
		public Runnable decorate(Runnable task) {
			return () -> {
				this.permit.acquireUninterruptibly();
				try {
					task.run();
				}
				finally {
					this.permit.release();
				}
			};
		}

	}

	abstract static class Report {

		@Autowired
		private Probe probe;

		@LeaderOnly
		@Scheduled(cron = "${cron}")
		void send() {
			this.probe.run(getClass().getSimpleName());
		}

	}

	@Lazy
	static class Sales extends Report {

	}

	@Lazy
	static class Stock extends Report {

	}

	@Lazy
	@Import({ Sales.class, Stock.class })
	static class Reports {

		Reports(List<Report> reports) {
		}

	}

	@Lazy
	static class Lambdas extends TaskApplication.Tasks implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			addCronTasks(Billing.TENANTS.stream().<Runnable>map((tenant) -> () -> this.billing.bill(tenant)).toList());
		}

	}

	@Lazy
	static class Records extends TaskApplication.Tasks implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			addCronTasks(Billing.TENANTS.stream().<Runnable>map((tenant) -> new Bill(this.billing, tenant)).toList());
		}

	}

	record Bill(Billing billing, String tenant) implements Runnable {

		@Override
		public void run() {
			this.billing.bill(this.tenant);
		}

	}

	static class Failing {

		@Autowired
		private Probe probe;

		@Value("${healthy:false}")
		private boolean healthy;

		@LeaderOnly
		@Scheduled(fixedDelay = 1000)
		void sell() {
			this.probe.run("sell");
			Assert.state(this.healthy, "The database is unreachable");
		}

	}

	@Import({ Copy.class, Delete.class })
	static class Runners {

	}

	@Order(1)
	static class Copy extends TaskApplication.Tasks implements CommandLineRunner {

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			this.probe.run("copy");
			throw new IllegalStateException("The disk is full");
		}

	}

	@Order(2)
	static class Delete extends TaskApplication.Tasks implements CommandLineRunner {

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			this.probe.run("delete");
		}

	}

}
