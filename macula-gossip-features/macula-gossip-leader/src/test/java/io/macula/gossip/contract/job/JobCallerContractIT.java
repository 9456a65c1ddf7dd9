package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link LeaderOnly} methods that are called for events, for requests or by other
 * jobs. A follower skips such a call. If the method then runs on no instance, the starter
 * must log that.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobCallerContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void onlyTheNewLeaderShouldHandleTheNodeDownEventOfTheOldLeader(CapturedOutput output) {
		List<ApplicationContext> instances = Stream.generate(() -> start(Departures.class))
			.limit(3)
			.collect(Collectors.toList());
		while (instances.size() > 1) {
			ApplicationContext leader = leaderOf(instances);
			instances.remove(leader);
			NodeName name = Cluster.service(leader).getNodeName();
			// Stop only the cluster service, so that the leader leaves without handing
			// over leadership
			Cluster.service(leader).stop();
			ApplicationContext successor = leaderOf(instances);
			Awaitility.await()
				.untilAsserted(() -> assertThat(runs(successor)).containsExactlyInAnyOrder("typed " + name,
						"general " + name, "async " + name, "mono " + name, "interface " + name, "bare"));
			Awaitility.await()
				.during(Duration.ofSeconds(1))
				.until(() -> instances.stream().allMatch((other) -> other == successor || runs(other).isEmpty()));
		}
		this.cluster.close();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void asyncListenerShouldWaitForTheElectionOnlyIfItHasAnEventParameter(CapturedOutput output) {
		ApplicationContext first = start(Application.class);
		ApplicationContext second = start(AsynchronousMulticaster.class);
		NodeName name = Cluster.service(first).getNodeName();
		AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
		Cluster.service(first).stop();
		Awaitility.await().until(() -> skipped(second) == 2);
		AvailabilityChangeEvent.publish(second, ReadinessState.ACCEPTING_TRAFFIC);
		Awaitility.await().untilAsserted(() -> assertThat(runs(second)).containsExactly("typed " + name));
		this.cluster.close();
		assertThat(Warnings.in(output)).anyMatch((line) -> line.contains("bare()"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenANodeRestartsBeforeTheElectionShouldDropItsPendingDownEvent(boolean survivorLeads, CapturedOutput output) {
		ApplicationContext first = start(Application.class);
		ApplicationContext second = start(Departures.class);
		NodeName name = Cluster.service(first).getNodeName();
		AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
		Cluster.service(first).stop();
		Awaitility.await().until(() -> Cluster.service(second).getConnected().isEmpty());
		Awaitility.await().until(() -> output.getOut().contains("no longer the leader"));
		AvailabilityChangeEvent.publish(first, ReadinessState.REFUSING_TRAFFIC);
		Cluster.service(first).start();
		this.cluster.awaitLinks();
		AvailabilityChangeEvent.publish(survivorLeads ? second : first, ReadinessState.ACCEPTING_TRAFFIC);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output)
				.containsPattern("INFO.*typed\\(NodeDownEvent\\) for " + name + ", because a new process"));
		assertThat(runs(second)).doesNotContain("typed " + name);
	}

	@Test
	void skippingANodeUpListenerDuringStartUpShouldCauseNoWarning(CapturedOutput output) {
		ApplicationContext leader = start(Application.class);
		NodeUpEvent event = new NodeUpEvent(Cluster.service(leader),
				Cluster.service(leader).getTrustedNodes().iterator().next());
		this.cluster.startCandidate(Arrivals.class,
				(beans) -> beans.registerBean(SmartInitializingSingleton.class, () -> () -> beans.publishEvent(event)));
		this.cluster.close();
		assertThat(output).doesNotContain("knew of no leader");
	}

	/**
	 * An instance skips a job's first run if it is not the leader yet. Once elected, it
	 * runs the job to catch up. This test calls the job while that catch-up run is still
	 * in progress.
	 */
	@Test
	void callOfAJobDuringItsLateRunShouldRunAsInPlainSpring(CapturedOutput output) throws Exception {
		ApplicationContext leader = start(Slow.class);
		Slow job = leader.getBean(Slow.class);
		try {
			Awaitility.await().until(() -> runs(leader).size() == 1);
			job.refresh();
			assertThat(runs(leader)).hasSize(2);

			Runnable anotherJob = () -> job.refresh();
			new ScheduledMethodRunnable(anotherJob, Runnable.class.getMethod("run")).run();
			assertThat(runs(leader)).hasSize(3);
			assertThat(Warnings.in(output)).isEmpty();
		}
		finally {
			job.release();
		}
	}

	@Test
	void listenerThatWaitsForTheElectionShouldNotBlockOtherListeners() {
		ApplicationContext first = start(Application.class);
		ApplicationContext second = this.cluster.startCandidate(Held.class, (beans) -> beans.registerBean(Work.class));
		AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
		Cluster.service(first).stop();
		Awaitility.await().until(() -> skipped(second) == 2);
		AvailabilityChangeEvent.publish(second, ReadinessState.ACCEPTING_TRAFFIC);
		Awaitility.await().untilAsserted(() -> assertThat(runs(second)).containsExactly("inner", "outer", "slow"));
	}

	@Test
	void whenAFollowerSkipsALeaderOnlyListenerRepeatedlyShouldLogOnlyOnce(CapturedOutput output) {
		start(Local.class);
		ApplicationContext follower = start(Local.class);
		follower.publishEvent("first");
		follower.publishEvent("second");
		assertThat(runs(follower)).isEmpty();
		assertThat(output).containsOnlyOnce("saved(String), because this instance is not the leader");
	}

	private ApplicationContext start(Class<?> source) {
		return this.cluster.startCandidate(source, Scheduler.ONE_THREAD::register);
	}

	private ApplicationContext leaderOf(List<ApplicationContext> instances) {
		return Awaitility.await().until(() -> {
			this.cluster.awaitLinks();
			return instances.stream().filter((each) -> each.getBean(Leadership.class).isLeader()).findFirst();
		}, Optional::isPresent).orElseThrow();
	}

	private static List<String> runs(ApplicationContext context) {
		return context.getBean(Application.class).runs();
	}

	private static double skipped(ApplicationContext context) {
		return context.getBean(MeterRegistry.class).get("macula.gossip.leader.skipped").functionCounter().count();
	}

	@EnableAutoConfiguration
	@EnableScheduling
	@EnableAsync(proxyTargetClass = true)
	static class Application {

		private final List<String> runs = new CopyOnWriteArrayList<>();

		List<String> runs() {
			return this.runs;
		}

	}

	static class Departures extends Application implements GossipListener {

		@LeaderOnly
		@EventListener
		void typed(NodeDownEvent event) {
			runs().add("typed " + event.getNode().name());
		}

		@LeaderOnly
		@EventListener(NodeDownEvent.class)
		void general(GossipEvent event) {
			runs().add("general " + event.getNode().name());
		}

		@LeaderOnly
		@EventListener(NodeDownEvent.class)
		void bare() {
			runs().add("bare");
		}

		@Async
		@LeaderOnly
		@EventListener
		void async(NodeDownEvent event) {
			runs().add("async " + event.getNode().name());
		}

		@LeaderOnly
		@EventListener
		Mono<Void> mono(NodeDownEvent event) {
			return Mono.fromRunnable(() -> runs().add("mono " + event.getNode().name()));
		}

		@Override
		@LeaderOnly
		public void onEvent(GossipEvent event) {
			if (event instanceof NodeDownEvent) {
				runs().add("interface " + event.getNode().name());
			}
		}

	}

	static class AsynchronousMulticaster extends Application {

		@Bean
		static SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor());
			return multicaster;
		}

		@LeaderOnly
		@EventListener
		void typed(NodeDownEvent event) {
			runs().add("typed " + event.getNode().name());
		}

		@LeaderOnly
		@EventListener(NodeDownEvent.class)
		void bare() {
			runs().add("bare");
		}

	}

	static class Arrivals extends Application {

		@LeaderOnly
		@EventListener
		void up(NodeUpEvent event) {
		}

	}

	static class Held extends Application {

		@Autowired
		private Work work;

		@Async
		@Order(0)
		@LeaderOnly
		@EventListener
		void slow(NodeDownEvent event) {
			Awaitility.await().until(() -> runs().contains("outer"));
			runs().add("slow");
		}

		@LeaderOnly
		@EventListener
		void outer(NodeDownEvent event) {
			this.work.inner(event, runs());
			runs().add("outer");
		}

	}

	static class Work {

		@LeaderOnly
		void inner(NodeDownEvent event, List<String> runs) {
			runs.add("inner");
		}

	}

	static class Local extends Application {

		@LeaderOnly
		@EventListener
		void saved(String order) {
			runs().add(order);
		}

	}

	static class Slow extends Application {

		private final CompletableFuture<Void> released = new CompletableFuture<>();

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D")
		void refresh() {
			boolean first = runs().isEmpty();
			runs().add("refresh");
			if (first) {
				this.released.join();
			}
		}

		void release() {
			this.released.complete(null);
		}

	}

}
