package io.macula.gossip.contract.settings;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a job that blocks the scheduler of the gossip loop. If that is the application's
 * scheduler, one warning says why health is down, and names a fix that works.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class OwnSchedulerContractIT {

	private static final String NAME = "gossipTaskScheduler";

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.released.complete(null);
		this.cluster.close();
	}

	@Test
	void jobThatBlocksTheLoopShouldGetOneWarningWhileItRuns(CapturedOutput output) {
		ApplicationContext context = start(scheduler(NAME));
		block(context.getBean(NAME, Executor.class));
		awaitHealth(context, "DOWN");
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> !Warnings.in(output).isEmpty());
		this.released.complete(null);
		awaitHealth(context, "UP");
		assertThat(Warnings.in(output)).singleElement().asString().contains("scheduler of its own", NAME, "paused");
	}

	/**
	 * A pause of the process looks like this blocked task, and also delays a scheduler
	 * that nothing shares.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void warningShouldNotAssertThatTheSchedulerIsShared(boolean plainBuilder, CapturedOutput output) {
		ApplicationContext context = start(scheduler(plainBuilder ? "own" : NAME).andThen((beans) -> {
			if (plainBuilder) {
				beans.registerBean(GossipClusterService.class, () -> {
					GossipClusterBuilder builder = new GossipClusterBuilder(beans.getBean("own", TaskScheduler.class));
					beans.getBean("network", GossipClusterBuilderCustomizer.class).customize(builder);
					return builder.interval(Duration.ofMillis(500)).secret("hush").build();
				});
			}
		}));
		block(context.getBean(plainBuilder ? "own" : NAME, Executor.class));
		Awaitility.await()
			.untilAsserted(() -> assertThat(Warnings.in(output)).singleElement()
				.asString()
				.contains("Either this process was paused", "If other tasks use that scheduler"));
	}

	@Test
	void jobThatEndsJustAfterHealthIsDownShouldGetTheWarningToo(CapturedOutput output) {
		ApplicationContext context = start(scheduler(NAME));
		block(context.getBean(NAME, Executor.class));
		awaitHealth(context, "DOWN");
		this.released.complete(null);
		awaitHealth(context, "UP");
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(Warnings.in(output)).singleElement().asString().contains(NAME));
	}

	@Test
	void jobOnASchedulerWithAnotherNameShouldHaveNoEffect(CapturedOutput output) {
		ApplicationContext context = start(scheduler("taskScheduler"));
		block(context.getBean("taskScheduler", Executor.class));
		assertStaysUp(context);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void idleSchedulerOfTheApplicationShouldGetNoWarning(CapturedOutput output) {
		assertStaysUp(start(scheduler(NAME)));
		assertThat(Warnings.in(output)).isEmpty();
	}

	/**
	 * In a restart, Spring starts the service before the scheduler if a bean of an
	 * earlier phase depends on it.
	 */
	@Test
	void schedulerThatSpringHasPausedShouldGetTheWarningOnlyForALaterJob(CapturedOutput output) {
		ApplicationContext context = start(scheduler(NAME));
		ThreadPoolTaskScheduler scheduler = context.getBean(NAME, ThreadPoolTaskScheduler.class);
		Lifecycle application = (Lifecycle) context;
		application.stop();
		Cluster.service(context).start();
		awaitHealth(context, "DOWN");
		application.start();
		awaitHealth(context, "UP");
		assertStaysUp(context);
		assertThat(Warnings.in(output)).isEmpty();
		block(scheduler);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(Warnings.in(output)).singleElement().asString().contains(NAME));
	}

	@Test
	void schedulerThatHasStoppedShouldNotBeReportedAsBlocked(CapturedOutput output) {
		ApplicationContext context = start(scheduler(NAME));
		context.getBean(NAME, ThreadPoolTaskScheduler.class).stop();
		awaitHealth(context, "DOWN");
		Awaitility.await()
			.during(Duration.ofSeconds(6))
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(Warnings.in(output)).isEmpty());
	}

	/**
	 * Only a pause of the process delays that scheduler, so the advice would not help.
	 */
	@Test
	void lateSchedulerOfTheStarterShouldGetNoWarning(CapturedOutput output) {
		ApplicationContext context = start(scheduler("taskScheduler"));
		block(ReflectionTestUtils.invokeMethod(context.getBean("gossipLoopScheduler"), "taskScheduler"));
		awaitHealth(context, "DOWN");
		this.released.complete(null);
		awaitHealth(context, "UP");
		assertStaysUp(context);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void timeOnTheTestNetworkShouldCauseNoWarning(CapturedOutput output) {
		this.cluster = Cluster.inMemory();
		ApplicationContext context = start(scheduler(NAME).andThen(this.cluster::control));
		context.getBean(GossipTestNetwork.class).advance(Duration.ofSeconds(30));
		assertThat(Warnings.in(output)).isEmpty();
	}

	private ApplicationContext start(Consumer<GenericApplicationContext> beans) {
		return this.cluster.start(Application.class, beans, "macula.gossip.interval=500ms");
	}

	private static Consumer<GenericApplicationContext> scheduler(String name) {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setAcceptTasksAfterContextClose(true);
		return (beans) -> beans.registerBean(name, ThreadPoolTaskScheduler.class, () -> scheduler);
	}

	private void block(Executor scheduler) {
		scheduler.execute(this.released::join);
	}

	private static void awaitHealth(ApplicationContext context, String status) {
		Awaitility.await().until(() -> Cluster.health(context).startsWith(status));
	}

	private static void assertStaysUp(ApplicationContext context) {
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> Cluster.health(context).startsWith("UP"));
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
