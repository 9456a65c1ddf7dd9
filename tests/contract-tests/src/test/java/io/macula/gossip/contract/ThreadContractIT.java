package io.macula.gossip.contract;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.TestTransactions;
import io.macula.gossip.testing.VirtualThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter's threads inherit neither the security context nor the context
 * class loader from the thread that starts them, and that they last just as long as their
 * features.
 */
class ThreadContractIT {

	private static final ClassLoader APPLICATION = loader("application");

	private static final Map<String, Set<String>> seen = new ConcurrentHashMap<>();

	@BeforeEach
	void inheritIdentities() {
		seen.clear();
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_INHERITABLETHREADLOCAL);
	}

	@AfterEach
	void reset() {
		SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_THREADLOCAL);
	}

	@Test
	void platformThreadsShouldNotInheritSecurityContextOrClassLoader() {
		assertInheritsNothing(false);
	}

	@Test
	@Requires(VirtualThreads.class)
	void virtualThreadsShouldNotInheritSecurityContextOrClassLoader() {
		assertInheritsNothing(true);
	}

	@Test
	void applicationShouldHaveThreadsOnlyForItsFeatures() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (Cluster cluster = Cluster.onLoopback()) {
			cluster.start(Plain.class);
			cluster.start(Plain.class);
			assertThat(threadsSince(before))
				.noneMatch((name) -> name.matches(".*-(broadcast|cache|leader|phoenix|rpc)-.*"));
			cluster.start(Publishing.class);
			assertThat(threadsSince(before)).contains("gossip-broadcast-events-timer-1",
					"gossip-broadcast-events-callback");
		}
	}

	/**
	 * Spring stops and starts the lifecycle beans around a checkpoint.
	 */
	@Test
	void featuresShouldWorkAfterAStopAndStartAndLeaveNoThreadWhenClosed() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (Cluster cluster = Cluster.onLoopback()) {
			ApplicationContext other = cluster.startCandidate(Observers.class, (beans) -> {
			});
			ConfigurableApplicationContext restarted = cluster.startCandidate(Observers.class, (beans) -> {
			});
			restarted.stop();
			restarted.start();
			cluster.awaitLinks();
			seen.clear();
			other.getBean(ClusterEventPublisher.class).publish(new Saved("later"));
			other.getBean(Leadership.class).yield();
			Awaitility.await().untilAsserted(() -> assertThat(seen).containsKeys("remote later", "granted"));
		}
		Awaitility.await().untilAsserted(() -> assertThat(threadsSince(before)).isEmpty());
	}

	@Test
	void whenAListenerFailsOnTheClosingEventShouldLeaveNoThread() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (Cluster cluster = Cluster.onLoopback()) {
			cluster.start(FailingToClose.class, "spring.cloud.discovery.enabled=true");
			cluster.start(FailingToClose.class, "spring.cloud.discovery.enabled=true");
		}
		Awaitility.await().untilAsserted(() -> assertThat(threadsSince(before)).isEmpty());
	}

	private static List<String> threadsSince(Set<Thread> before) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !before.contains(thread))
			.map(Thread::getName)
			.filter((name) -> name.startsWith("gossip-"))
			.toList();
	}

	private void assertInheritsNothing(boolean virtual) {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (Cluster cluster = Cluster.onLoopback()) {
			String[] properties = { "spring.threads.virtual.enabled=" + virtual, "macula.gossip.interval=200ms",
					"macula.gossip.failure-detection.probe-timeout=30s", "macula.gossip.leader.enabled=true",
					"macula.gossip.auto-startup=false" };
			become("admin", APPLICATION);
			ApplicationContext first = cluster.start(Observers.class, properties);
			ApplicationContext second = cluster.start(Observers.class, properties);
			become("ann", loader("plug-in"));
			observeCallback("RPC", () -> {
				// The RPC must still be pending when the callback is added. An RPC to an
				// absent node fails at once, unless the calling node has just started.
				// Restart the calling node, so that the RPC waits.
				Cluster.service(first).stop();
				Cluster.service(first).start();
				return first.getBean(ErlangRpc.class)
					.call(NodeName.of("absent@127.0.0.1"), "erlang", "node", List.of(), String.class,
							Duration.ofSeconds(1));
			});
			Cluster.service(second).start();
			cluster.awaitLinks();
			ClusterEventPublisher events = first.getBean(ClusterEventPublisher.class);
			TestTransactions.commit(() -> events.publishAfterCommit(new Saved("after commit"))
				.whenComplete((result, failure) -> observe("publish")));
			events.publish(new Saved("at once"));
			for (ApplicationContext target : List.of(first, second)) {
				observeCallback((target == first) ? "local call" : "call",
						() -> Cluster.service(first)
							.getMessenger()
							.call(Cluster.service(target).getNodeName(), "prices", "a", Duration.ofSeconds(30)));
			}
			Awaitility.await()
				.untilAsserted(() -> assertThat(seen).containsKeys("up", "local after commit", "remote after commit",
						"remote at once", "handler", "granted", "job", "RPC", "publish", "call"));
			assertThat(seen.remove("local at once")).containsExactly("ann, plug-in");
			assertThat(seen).allSatisfy((code, contexts) -> assertThat(contexts)
				.as("authenticated user and context class loader inside the '%s' callback", code)
				.containsExactly("nobody, application"));
			assertThat(Thread.getAllStackTraces().keySet())
				.filteredOn(
						(thread) -> !before.contains(thread) && thread.getName().matches("(gossip|macula)-(?!test).*"))
				.isNotEmpty()
				.allMatch((thread) -> thread.getContextClassLoader() == APPLICATION);
		}
	}

	/**
	 * Record the authenticated user and the context class loader that a future's callback
	 * sees. If the future is already complete, the callback runs on the caller's thread.
	 * This method therefore repeats {@code call} until the callback runs on a different
	 * thread.
	 */
	private static void observeCallback(String name, Supplier<CompletableFuture<?>> call) {
		Thread caller = Thread.currentThread();
		Awaitility.await().pollInSameThread().until(() -> call.get().handle((result, failure) -> {
			if (Thread.currentThread() != caller) {
				observe(name);
			}
			return seen.containsKey(name);
		}).join());
	}

	private static ClassLoader loader(String name) {
		return new URLClassLoader(name, new URL[0], ThreadContractIT.class.getClassLoader());
	}

	private static void become(String user, ClassLoader loader) {
		SecurityContextHolder.setContext(new SecurityContextImpl(new TestingAuthenticationToken(user, "")));
		Thread.currentThread().setContextClassLoader(loader);
	}

	private static void observe(String code) {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		seen.computeIfAbsent(code, (key) -> ConcurrentHashMap.newKeySet())
			.add(((user != null) ? user.getName() : "nobody") + ", "
					+ Thread.currentThread().getContextClassLoader().getName());
	}

	@EnableAutoConfiguration
	public static class Plain {

	}

	@EnableAutoConfiguration
	static class FailingToClose {

		@EventListener(ContextClosedEvent.class)
		@Order(Ordered.HIGHEST_PRECEDENCE)
		void fail() {
			throw new IllegalStateException("for the test");
		}

	}

	@EnableAutoConfiguration
	public static class Publishing {

		Publishing(ClusterEventPublisher events) {
		}

	}

	@ClusterEvent("saved")
	public record Saved(String when) {
	}

	@EnableAutoConfiguration
	public static class Observers implements CommandLineRunner {

		@EventListener
		public void up(NodeUpEvent event) {
			observe("up");
		}

		@EventListener
		public void saved(ClusterEventEnvelope<Saved> event) {
			observe((event.isLocal() ? "local " : "remote ") + event.getPayload().when());
		}

		@EventListener
		public void granted(LeadershipGrantedEvent event) {
			observe("granted");
		}

		@GossipHandler("prices")
		public int price(String sku) {
			observe("handler");
			return 1;
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			observe("job");
		}

	}

}
