package io.macula.gossip.contract.job;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests leader-only methods that a follower calls from its node-down listener, after
 * losing its link to the leader. Such a call waits until the follower knows why the link
 * was lost. If the leader has crashed, the follower takes over and runs the call. If the
 * link was only reset, the call is skipped. Calls from reactive code or an event loop
 * must not block, so they are always skipped.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class LostLeaderContractIT {

	private final Lan lan = new Lan(2);

	private final List<ApplicationProcess> instances = new ArrayList<>();

	@AfterEach
	void close() {
		this.instances.forEach(ApplicationProcess::close);
		this.lan.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "annotation", "interface" })
	void whenLeaderCrashesBehindAFirewallShouldRunListenersOnTheNewLeader(String listener) throws Exception {
		ApplicationProcess leader = start(1, listener);
		ApplicationProcess follower = start(2, listener);
		awaitPortOfLeader(follower);
		this.lan.run("reset", 1);
		follower.awaitLine("> returned"::equals);
		awaitPortOfLeader(follower);
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> follower.printed("released").isEmpty());
		assertThat(follower.log()).doesNotContain("is now the leader");

		this.lan.run("firewall", 1, 45892, 22);
		leader.kill();
		follower.awaitLine("> returned"::equals);
		// The listener calls four leader-only methods. Two wait until the leader's crash
		// is confirmed, and then run. The reactive call and the call on an event loop
		// must not block, so they are skipped.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.untilAsserted(() -> assertThat(follower.printed("released")).as(follower::log)
				.containsExactlyInAnyOrder("async", listener));
	}

	private ApplicationProcess start(int host, String listener) {
		List<String> command = new ArrayList<>(this.lan.command(host));
		command.addAll(ChildProcess.java("-Dlistener=" + listener, Application.class.getName(),
				"--macula.gossip.leader.enabled=true", "--spring.main.keep-alive=true"));
		ApplicationProcess instance = new ApplicationProcess(command);
		this.instances.add(instance);
		instance.name();
		return instance;
	}

	private static void awaitPortOfLeader(ApplicationProcess follower) {
		Awaitility.await("the follower knows the TCP port on which the leader accepts links")
			.until(() -> follower.ask("knows-port").equals("true"));
	}

	@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class })
	@EnableAsync
	@Import(Orders.class)
	public static class Application implements GossipListener {

		@Autowired
		private Orders orders;

		public static void main(String[] args) {
			ApplicationContext context = SpringApplication.run(Application.class, args);
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.until(() -> context.getBean(Leadership.class).getLeader().isPresent());
			System.out.println("> started " + Cluster.service(context).getNodeName());
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out.println("> = " + knowsPortOfLeader(context)));
		}

		/**
		 * Return whether this follower is linked to the leader and knows the leader's TCP
		 * port. If the port is unknown, {@code awaitRefusal} returns a completed future.
		 * A completed future cannot be cancelled, so a successful {@code cancel} shows
		 * that the port is known.
		 */
		private static boolean knowsPortOfLeader(ApplicationContext context) {
			GossipClusterService cluster = context.getBean(GossipClusterService.class);
			return context.getBean(Leadership.class)
				.getLeader()
				.filter(cluster.getConnected()::contains)
				.map((leader) -> ServiceInternals.of(cluster).awaitRefusal(leader, Duration.ofSeconds(1)))
				.map((check) -> check.cancel(false))
				.orElse(false);
		}

		@EventListener
		void down(NodeDownEvent event) {
			call("annotation", event);
		}

		@Override
		public void onNodeDown(NodeDownEvent event) {
			call("interface", event);
		}

		private void call(String listener, NodeDownEvent event) {
			if (listener.equals(System.getProperty("listener"))) {
				this.orders.reactive().block();
				Mono.fromRunnable(() -> this.orders.onAnEventLoop(event)).subscribeOn(Schedulers.parallel()).block();
				this.orders.async();
				this.orders.release(listener);
				System.out.println("> returned");
			}
		}

	}

	static class Orders {

		@LeaderOnly
		void release(String caller) {
			System.out.println("> released " + caller);
		}

		@Async
		@LeaderOnly
		void async() {
			release("async");
		}

		@LeaderOnly
		Mono<Void> reactive() {
			return Mono.fromRunnable(() -> release("reactive"));
		}

		@LeaderOnly
		void onAnEventLoop(NodeDownEvent event) {
			release("event loop");
		}

	}

}
