package io.macula.gossip.autoconfigure;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.VirtualThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which of a node's threads are virtual and which are platform threads. To make
 * those threads start, each test links two nodes and sends messages between them.
 */
class ThreadsIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withUserConfiguration(Listeners.class)
		.withPropertyValues("macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + Loopback.freePort(),
				"macula.gossip.ttl=0", "macula.gossip.secret=threads", "macula.gossip.peers=localhost",
				"macula.gossip.distribution.epmd-port=" + Loopback.freePort());

	private final Map<String, String> seen = new ConcurrentHashMap<>();

	@Test
	@Requires(VirtualThreads.class)
	void whenVirtualThreadsAreEnabledShouldUsePlatformThreadsOnlyForNetworkIo() {
		Set<String> platform = threadsOf(this.contextRunner.withPropertyValues("spring.threads.virtual.enabled=true"));
		assertThat(this.seen).containsOnlyKeys("listener", "handler", "answer")
			.allSatisfy((what, thread) -> assertThat(thread).as("thread that ran the %s callback", what)
				.startsWith("VirtualThread"));
		assertThat(platform).containsExactly("gossip-default-network", "gossip-default-receive", "macula-epmd");
	}

	@Test
	void whenVirtualThreadsAreDisabledShouldUsePlatformThreads() {
		Set<String> platform = threadsOf(this.contextRunner);
		assertThat(this.seen).allSatisfy(
				(what, thread) -> assertThat(thread).as("thread that ran the %s callback", what).startsWith("Thread"));
		assertThat(platform).contains("gossip-default-handler", "gossip-default-receive", "gossip-link");
	}

	/**
	 * Run two nodes, and return the names of their platform threads. Remove any trailing
	 * number or node name from each thread name.
	 */
	private Set<String> threadsOf(ApplicationContextRunner runner) {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		Set<String> names = new TreeSet<>();
		// The handler delays its response until the test has added its thenRun callback.
		// If the response arrived first, that callback would run on the test thread.
		CompletableFuture<Void> callbackAdded = new CompletableFuture<>();
		runner.withPropertyValues("macula.gossip.node-name=first@127.0.0.1").run((first) -> {
			GossipClusterService service = first.getBean(GossipClusterService.class);
			service.getMessenger().register("prices", (message) -> {
				this.seen.put("handler", Thread.currentThread().toString());
				callbackAdded.join();
				return 42;
			});
			runner.withPropertyValues("macula.gossip.node-name=second@127.0.0.1").run((second) -> {
				Listeners listeners = second.getBean(Listeners.class);
				Awaitility.await().until(() -> !listeners.thread.isEmpty());
				this.seen.put("listener", listeners.thread);
				CompletableFuture<Void> answered = second.getBean(GossipClusterService.class)
					.getMessenger()
					.call(NodeName.of("first@127.0.0.1"), "prices", "ACME", TIMEOUT)
					.thenRun(() -> this.seen.put("answer", Thread.currentThread().toString()));
				callbackAdded.complete(null);
				answered.get();
				names.addAll(Thread.getAllStackTraces()
					.keySet()
					.stream()
					.filter((thread) -> !before.contains(thread))
					.map(Thread::getName)
					.filter((name) -> name.matches("(gossip|macula)-.*"))
					.map((name) -> name.replaceAll("-(\\d+|\\w+@.*)$", ""))
					.collect(Collectors.toSet()));
			});
		});
		return names;
	}

	/**
	 * Records the thread on which an event listener is called.
	 */
	@Configuration(proxyBeanMethods = false)
	static class Listeners {

		volatile String thread = "";

		@EventListener
		void up(NodeUpEvent event) {
			this.thread = Thread.currentThread().toString();
		}

	}

}
