package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Candidates;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PostConstruct;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for which {@code @LeaderOnly} methods run when an instance starts or the leader
 * changes.
 */
@ExtendWith(OutputCaptureExtension.class)
class LeaderJobIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void newLeaderShouldRunEachSkippedJobExactlyOnce() {
		ApplicationContext first = this.cluster.start("orders", Jobs.class, LEADER);
		awaitRuns(first, "construct", "daily on scheduling-1", "ready", "runner");
		// The scheduled run waits for the election
		assertThat(first.getBean(MeterRegistry.class).get("macula.gossip.leader.skipped").functionCounter().count())
			.isEqualTo(3);

		ApplicationContext second = this.cluster.start("orders", Jobs.class, LEADER);
		awaitRuns(second, "construct");
		Candidates.awaitQueued(second.getBean(Leadership.class));
		first.getBean(Leadership.class).yield();
		awaitRuns(second, "construct", "daily on scheduling-1", "ready", "runner");
		Candidates.awaitQueued(first.getBean(Leadership.class));
		second.getBean(Leadership.class).yield();
		// The first instance must become the leader again promptly. The 10 s limit keeps
		// the test from passing merely because the 20 s handover timeout expired.
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(first.getBean(Leadership.class)::isLeader);
		awaitRuns(first, "construct", "daily on scheduling-1", "ready", "runner");
	}

	@Test
	void scheduledRunShouldNotOverlapACatchUpRunOfTheSameJob() {
		SlowJob job = this.cluster.start("orders", SlowJob.class, LEADER, "spring.task.scheduling.pool.size=4")
			.getBean(SlowJob.class);
		Awaitility.await().until(() -> job.log().size() >= 4);
		assertThat(job.log()).startsWith("begin", "end", "begin", "end");
	}

	/**
	 * After start-up, an instance looks for other nodes for two announcement intervals,
	 * which is 60 s for the second instance here. If the leader stops during that time,
	 * the second instance must still take over immediately.
	 */
	@Test
	void joiningInstanceShouldTakeOverImmediatelyWhenTheLeaderStops() {
		ConfigurableApplicationContext first = this.cluster.start("orders", Jobs.class, LEADER);
		Awaitility.await().until(first.getBean(Leadership.class)::isLeader);
		Leadership second = this.cluster.start("orders", Jobs.class, LEADER, "macula.gossip.interval=30s")
			.getBean(Leadership.class);
		// The second instance must learn who leads without waiting for its next
		// announcement, which is due after 30 s
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> second.getLeader().isPresent());
		first.close();
		// The second instance must take over immediately. The 10 s limit fails the test
		// if the instance waits for the handover timeout (20 s), or first finishes its
		// start-up search for other nodes (60 s).
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(second::isLeader);
	}

	@Test
	void instanceWithMinimumNodesSetTooHighShouldNotPreventAnotherInstanceFromLeading() {
		ApplicationContext laptop = this.cluster.start("orders", Jobs.class, LEADER,
				"macula.gossip.leader.minimum-nodes=1000", "macula.gossip.interval=100ms");
		awaitRuns(laptop, "construct");
		Awaitility.await().until(this.cluster.start("orders", Jobs.class, LEADER).getBean(Leadership.class)::isLeader);
	}

	@Test
	void isConnectingShouldReturnFalseAfterTheOnlyOtherNodeHasLeft() {
		GossipClusterService service = this.cluster.start("orders", Jobs.class, LEADER)
			.getBean(GossipClusterService.class);
		this.cluster.start("orders", Jobs.class, LEADER).close();
		Awaitility.await().until(() -> service.getConnected().isEmpty());
		assertThat(service.getDiscovered()).hasSize(1);
		assertThat(service.isConnecting()).isFalse();
	}

	@Test
	void whenApplicationHasNoNameShouldWarnForEachFeatureThatNeedsTheName(CapturedOutput output) {
		this.cluster.start("", Unnamed.class, "macula.gossip.cache.names=*", "spring.main.web-application-type=servlet")
			.getBean(ClusterEventPublisher.class)
			.publish(new Greeting("hello"));
		for (String feature : List.of("evictions", "events", "discover")) {
			assertThat(output.getOut()).containsPattern("WARN.*no name, so .*" + feature + ".*spring.application.name");
		}
	}

	private static void awaitRuns(ApplicationContext context, String... runs) {
		Awaitility.await()
			.during(Duration.ofMillis(500))
			.untilAsserted(() -> assertThat(context.getBean(Jobs.class).runs()).containsExactlyInAnyOrder(runs));
	}

	@EnableAutoConfiguration
	static class Unnamed {

	}

	@ClusterEvent("greeting")
	record Greeting(String text) {

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Jobs implements CommandLineRunner {

		private final List<String> runs = new CopyOnWriteArrayList<>();

		@Autowired
		private ApplicationContext context;

		List<String> runs() {
			return this.runs;
		}

		@PostConstruct
		void construct() {
			this.runs.add("construct");
		}

		@LeaderOnly
		@Scheduled(fixedDelay = 24, timeUnit = TimeUnit.HOURS)
		void daily() {
			this.runs.add("daily on " + Thread.currentThread().getName());
		}

		@LeaderOnly
		@Scheduled(cron = "0 0 0 29 2 *")
		void cron() {
			this.runs.add("cron");
		}

		@EventListener(ApplicationReadyEvent.class)
		void fireCron() {
			this.context.getBean(Jobs.class).cron();
		}

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			this.runs.add("ready");
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			this.runs.add("runner");
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class SlowJob {

		private final List<String> log = new CopyOnWriteArrayList<>();

		List<String> log() {
			return this.log;
		}

		@LeaderOnly
		@Scheduled(fixedRate = 200)
		void run() {
			this.log.add("begin");
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
			this.log.add("end");
		}

	}

}
