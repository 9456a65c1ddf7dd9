package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipMessenger;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Candidates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an instance with {@code leader.candidate=false}. The instance must learn which
 * node is the leader without polling continuously. It must also log when there is no
 * leader.
 */
@ExtendWith(OutputCaptureExtension.class)
class NonCandidateContractIT {

	private static final String NO_LEADER = "has seen no leader";

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
		LoggingSystem.get(getClass().getClassLoader()).setLogLevel(Leadership.class.getName(), null);
	}

	@Test
	void nonCandidateShouldLogTheNameOfTheLeaderWhenItSkipsACall(CapturedOutput output) {
		ApplicationContext worker = startWorker();
		ApplicationContext web = startWeb("logging.level." + Leadership.class.getName() + "=debug");
		awaitLeader(web, worker);
		web.getBean(Application.class).run();
		assertThat(output).contains("(leader: " + Cluster.service(worker).getNodeName() + ")");
	}

	@Test
	void nonCandidateShouldLearnOfANewLeaderWithoutContinuousPolling() {
		ApplicationContext first = startWorker();
		ApplicationContext second = startWorker();
		ApplicationContext web = startWeb("spring.application.name=orders");
		awaitLeader(web, first);
		AtomicInteger polls = new AtomicInteger();
		GossipMessenger bystander = Cluster.service(this.cluster.start(Bystander.class)).getMessenger();
		bystander.register("macula_gossip_leader", (message) -> {
			if (message.node().equals(Cluster.service(web).getNodeName())) {
				polls.incrementAndGet();
			}
			return false;
		});
		Awaitility.await()
			.during(Duration.ofSeconds(3))
			.atMost(Duration.ofSeconds(20))
			.until(() -> polls.getAndSet(0) == 0);
		bystander.unregister("macula_gossip_leader");
		Candidates.awaitQueued(second.getBean(Leadership.class));
		first.getBean(Leadership.class).yield();
		awaitLeader(web, second);
	}

	@Test
	@Tag("slow")
	@Timeout(240)
	void nonCandidateShouldLogOnceWhenThereIsNoLeaderForAMinute(CapturedOutput output) {
		ApplicationContext alone = startWeb("spring.application.name=laptop");
		ApplicationContext worker = startWorker();
		ApplicationContext web = startWeb("spring.application.name=orders");
		awaitLeader(web, worker);
		Cluster.service(worker).stop();
		Awaitility.await().atMost(Duration.ofSeconds(80)).until(() -> !warnings(web).isEmpty());
		assertThat(List.of(web, alone))
			.allSatisfy((context) -> assertThat(warnings(context)).singleElement().asString().contains(NO_LEADER));
		awaitLeader(web, startWorker());
		Awaitility.await().until(() -> warnings(web).isEmpty());
		assertThat(output.getAll().lines().filter((line) -> line.contains(NO_LEADER)))
			.satisfiesExactly((line) -> assertThat(line).contains("INFO"), (line) -> assertThat(line).contains("WARN"));
	}

	private ApplicationContext startWorker() {
		return this.cluster.startCandidate(Application.class, Scheduler.ONE_THREAD::register);
	}

	private ApplicationContext startWeb(String property) {
		return this.cluster.start(Application.class, "spring.profiles.active=candidate",
				"macula.gossip.leader.candidate=false", "management.endpoints.web.exposure.include=gossip", property);
	}

	private static void awaitLeader(ApplicationContext web, ApplicationContext leader) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(web.getBean(Leadership.class).getLeader())
				.contains(Cluster.service(leader).getNodeName()));
	}

	private static List<String> warnings(ApplicationContext context) {
		return context.getBean(GossipEndpoint.class).cluster("default").warnings();
	}

	@EnableAutoConfiguration
	static class Bystander {

	}

	@EnableAutoConfiguration
	static class Application {

		@LeaderOnly
		void run() {
		}

	}

}
