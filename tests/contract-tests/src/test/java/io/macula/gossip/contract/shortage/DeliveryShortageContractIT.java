package io.macula.gossip.contract.shortage;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.testing.TestTransactions;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests events, evictions and readiness during a shortage of threads.
 */
@Tag("slow")
class DeliveryShortageContractIT extends AbstractShortageContract {

	@Test
	void receivedEventsAndEvictionsShouldNotWaitForTheNextOne(CapturedOutput output) {
		ApplicationContext sender = start();
		ApplicationContext receiver = limited(this::start);
		Cache cache = receiver.getBean(CacheManager.class).getCache("prices");
		cache.putIfAbsent("book", "old");
		this.shortage.begin();
		publish(sender, "first");
		publish(sender, "second");
		sender.getBean(ClusterCaches.class).evict("prices", "book");
		assertCalls(received(receiver), "first", "second");
		Awaitility.await().atMost(RECOVERY).until(() -> cache.get("book") == null);
		assertNothingWaited(output);
	}

	@Test
	void standaloneInstanceShouldGetItsEventAfterACommit(CapturedOutput output) {
		ApplicationContext alone = limited(() -> start("macula.gossip.standalone=true"));
		this.shortage.begin();
		TestTransactions
			.commit(() -> alone.getBean(ClusterEventPublisher.class).publishAfterCommit(new Changed("own")));
		assertCalls(received(alone), "own");
		assertNothingWaited(output);
	}

	@Test
	void eventOfAJoiningNodeShouldCompleteItsFuture() {
		ApplicationContext joining = startJoining();
		this.shortage.begin();
		CompletableFuture<PublishResult> result = publish(joining, "early");
		assertThat(result).succeedsWithin(RECOVERY);
	}

	/**
	 * The channel's timer finds that joining has ended.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "distribution", "heartbeat" })
	void callbackOfAJoiningNodesEventShouldNotRunOnTheTimer(String mode) {
		ApplicationContext joining = startJoining("macula.gossip.connection-mode=" + mode);
		CompletableFuture<String> thread = threadOfCallback(publish(joining, "early"));
		this.shortage.begin();
		assertThat(thread).succeedsWithin(RECOVERY, InstanceOfAssertFactories.STRING).doesNotContain("timer");
	}

	/**
	 * Nothing shows at start-up that this application publishes.
	 */
	@Test
	void firstEventOfAPublisherThatIsLookedUpShouldOutlastTheShortage() {
		ApplicationContext receiver = start();
		ApplicationContext sender = limited(() -> this.cluster.start(WithoutListeners.class));
		this.shortage.begin();
		List<CompletableFuture<PublishResult>> results = List.of(publish(sender, "first"), publish(sender, "second"));
		assertCalls(received(receiver), "first", "second");
		endAfterFailureOf("events-callback");
		assertThat(results).allSatisfy((result) -> assertThat(result).succeedsWithin(RECOVERY));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void callbackOfAJoiningNodesFunctionCallShouldNotRunOnTheTimer(boolean stop, CapturedOutput output) {
		ApplicationContext joining = startJoining();
		CompletableFuture<String> thread = threadOfCallback(joining.getBean(ErlangRpc.class)
			.call(NodeName.of("missing@127.0.0.1"), "erlang", "node", List.of(), String.class, RECOVERY));
		this.shortage.begin();
		this.shortage.awaitFailure("gossip-rpc");
		if (stop) {
			Cluster.service(joining).stop();
		}
		this.shortage.end();
		assertThat(thread).succeedsWithin(RECOVERY, InstanceOfAssertFactories.STRING).startsWith("gossip-rpc");
		assertLoggedOnce(output);
	}

	@Test
	void functionCallThatGetsAThreadAfterItsTimeoutShouldNotBeSent() {
		ApplicationContext joining = startJoining();
		NodeName later = NodeName.of("node1@127.0.0.1");
		CompletableFuture<String> call = joining.getBean(ErlangRpc.class)
			.call(later, "erlang", "node", List.of(), String.class, Duration.ofMillis(500));
		this.shortage.begin();
		this.shortage.awaitFailure("gossip-rpc");
		assertThat(Cluster.service(this.cluster.start(Prices.class)).getNodeName()).isEqualTo(later);
		this.shortage.end();
		assertThat(call).failsWithin(RECOVERY).withThrowableThat().withMessageContaining("before it could be sent");
	}

	private ApplicationContext startJoining(String... properties) {
		ApplicationContext joining = limited(() -> {
			ConfigurableApplicationContext context = this.cluster.start(Prices.class,
					StringUtils.addStringToArray(properties, "macula.gossip.auto-startup=false"));
			// This bean is lazy
			context.getBean(ErlangRpc.class);
			return context;
		});
		Cluster.service(joining).start();
		return joining;
	}

	private static CompletableFuture<String> threadOfCallback(CompletableFuture<?> future) {
		return future.handle((result, failure) -> Thread.currentThread().getName());
	}

	@Test
	void changeOfReadinessShouldArrive(CapturedOutput output) {
		GossipClusterService other = Cluster.service(start());
		GossipClusterService changing = Cluster.service(limited(this::start));
		Callable<Boolean> ready = () -> other.getNode(changing.getNodeName()).orElseThrow().isReady();
		Awaitility.await().until(ready);
		this.shortage.begin();
		assertThatNoException().isThrownBy(() -> changing.setReady(false));
		Awaitility.await().atMost(RECOVERY).until(() -> !ready.call());
		assertNothingWaited(output);
	}

	private ConfigurableApplicationContext start(String... properties) {
		return this.cluster.start(Prices.class,
				StringUtils.concatenateStringArrays(properties, new String[] { "macula.gossip.cache.names=prices",
						"macula.gossip.interval=200ms", "macula.gossip.failure-detection.probe-timeout=30s" }));
	}

	private static CompletableFuture<PublishResult> publish(ApplicationContext instance, String item) {
		return instance.getBean(ClusterEventPublisher.class).publish(new Changed(item));
	}

	private static List<String> received(ApplicationContext instance) {
		return instance.getBean(Prices.class).received;
	}

	@ClusterEvent("changed")
	record Changed(String item) {
	}

	@EnableAutoConfiguration
	static class WithoutListeners {

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Prices {

		private final List<String> received = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(Changed event) {
			this.received.add(event.item());
		}

	}

}
