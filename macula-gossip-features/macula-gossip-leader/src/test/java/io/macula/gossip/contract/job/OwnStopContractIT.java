package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the {@code STOPPED} events, with which a node that stops reports the others as
 * down. They are alive, so no leader-only listener may release their work, and no call
 * counts as missed. Plain listeners get the events.
 */
@ExtendWith(OutputCaptureExtension.class)
class OwnStopContractIT {

	private Cluster cluster = Cluster.inMemory();

	private final Calls calls = new Calls();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenAnotherNodeStopsShouldCallEveryListener() {
		startLeader();
		startFollower().close();
		assertCalls("plain", "parameter", "no parameter", "async", "async without parameter", "reactive",
				"ApplicationListener", "GossipListener", "called with the event", "called without the event");
	}

	@Test
	void whenTheEventComesBeforeTheElectionLearnsOfTheStopShouldCallOnlyPlainListeners() {
		ApplicationContext leader = startLeader();
		startFollower();
		Cluster.service(leader).stop();
		assertCalls("plain");
		assertThat(leader.getBean(Leadership.class).isLeader()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenTheNodeRejoinsAndLeadsShouldNeitherMakeNorReportTheCalls(boolean lateEvent, CapturedOutput output) {
		// The in-memory network would wait for the blocked listener
		this.cluster = Cluster.onLoopback();
		ConfigurableApplicationContext leader = this.cluster.startCandidate(Listeners.class, this::registerCalls);
		startFollower();
		Leadership leadership = leader.getBean(Leadership.class);
		Runnable rejoin = () -> {
			Cluster.service(leader).start();
			Awaitility.await().until(leadership::isLeader);
		};
		CompletableFuture<Void> release = new CompletableFuture<>();
		this.calls.beforeListeners = release::join;
		Cluster.service(leader).stop();
		Awaitility.await().until(() -> !leadership.isLeader());
		if (lateEvent) {
			rejoin.run();
		}
		release.complete(null);
		assertCalls("plain");
		rejoin.run();
		assertCalls("plain");
		leader.close();
		// onEvent also gets the NodeUpEvent that comes before the election
		assertThat(output.getOut().lines()).filteredOn((line) -> !line.contains("onEvent"))
			.noneMatch((line) -> line.contains("call of"));
	}

	@Test
	void whenASecondClusterStopsShouldLetPlainListenersCallLeaderOnlyMethods() {
		List<GossipClusterService> audit = Stream.of(startLeader(), startFollower())
			.map((context) -> context.getBean(GossipClusterBuilder.class)
				.cluster("audit")
				.port(45893)
				.nodeName("audit-" + Cluster.service(context).getNodeName())
				.build())
			.toList();
		try {
			audit.forEach(GossipClusterService::start);
			Awaitility.await().until(() -> !audit.get(0).getConnected().isEmpty());
		}
		finally {
			audit.forEach(GossipClusterService::stop);
		}
		assertCalls("plain", "called with the event", "called without the event");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void failureOfAListenerShouldMentionTheStopOnlyIfItIsThisNodes(boolean ownStop, CapturedOutput output) {
		ConfigurableApplicationContext listening = this.cluster.start(Follower.class, this::registerCalls);
		ConfigurableApplicationContext other = startFollower();
		this.calls.beforeListeners = () -> {
			throw new IllegalStateException("The connection factory has been stopped");
		};
		(ownStop ? listening : other).close();
		Awaitility.await().until(() -> !Warnings.in(output).isEmpty());
		String line = Warnings.in(output).get(0);
		assertThat(line).contains("A listener failed on NodeDownEvent");
		assertThat(line.contains("This node is stopping") && line.contains("getReason()")).as(line).isEqualTo(ownStop);
		Awaitility.await().untilAsserted(() -> assertThat(output).contains("The connection factory has been stopped"));
	}

	/**
	 * Start an instance that leads until the test ends, whatever its node does.
	 */
	private ApplicationContext startLeader() {
		ApplicationContext leader = this.cluster.start(Listeners.class, (beans) -> {
			registerCalls(beans);
			this.cluster.control(beans);
		}, "macula.gossip.leader.enabled=true");
		leader.getBean(GossipTestNetwork.class).grantLeadership();
		return leader;
	}

	private ConfigurableApplicationContext startFollower() {
		return this.cluster.start(Follower.class);
	}

	private void registerCalls(GenericApplicationContext beans) {
		beans.registerBean(Calls.class, () -> this.calls);
	}

	private void assertCalls(String... expected) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(15))
			.during(Duration.ofMillis(300))
			.untilAsserted(() -> assertThat(this.calls.made).containsExactlyInAnyOrder(expected));
	}

	static class Calls {

		private final List<String> made = new CopyOnWriteArrayList<>();

		private volatile Runnable beforeListeners = () -> {
		};

		@Order(0)
		@EventListener(NodeDownEvent.class)
		void first() {
			this.beforeListeners.run();
		}

	}

	@EnableAutoConfiguration
	static class Follower {

	}

	@EnableAutoConfiguration
	@EnableAsync(proxyTargetClass = true)
	@Import(Releases.class)
	static class Listeners {

		@Autowired
		private Calls calls;

		@Autowired
		private Releases releases;

		@EventListener
		void plain(NodeDownEvent event) {
			this.releases.called(event);
			this.releases.called();
			this.calls.made.add("plain");
		}

	}

	static class Releases implements ApplicationListener<NodeDownEvent>, GossipListener {

		@Autowired
		private Calls calls;

		@LeaderOnly
		@EventListener
		void parameter(NodeDownEvent event) {
			this.calls.made.add("parameter");
		}

		@LeaderOnly
		@EventListener(NodeDownEvent.class)
		void noParameter() {
			this.calls.made.add("no parameter");
		}

		@Async
		@LeaderOnly
		@EventListener
		void async(NodeDownEvent event) {
			this.calls.made.add("async");
		}

		@Async
		@LeaderOnly
		@EventListener(NodeDownEvent.class)
		void asyncWithoutParameter() {
			this.calls.made.add("async without parameter");
		}

		@LeaderOnly
		@EventListener
		Mono<Void> reactive(NodeDownEvent event) {
			return Mono.fromRunnable(() -> this.calls.made.add("reactive"));
		}

		@Override
		@LeaderOnly
		public void onApplicationEvent(NodeDownEvent event) {
			this.calls.made.add("ApplicationListener");
		}

		@Override
		@LeaderOnly
		public void onEvent(GossipEvent event) {
			if (event instanceof NodeDownEvent) {
				this.calls.made.add("GossipListener");
			}
		}

		@LeaderOnly
		void called(NodeDownEvent event) {
			this.calls.made.add("called with the event");
		}

		@LeaderOnly
		void called() {
			this.calls.made.add("called without the event");
		}

	}

}
