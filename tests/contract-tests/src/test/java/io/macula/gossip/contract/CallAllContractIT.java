package io.macula.gossip.contract;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.macula.gossip.CallException;
import io.macula.gossip.CallException.Reason;
import io.macula.gossip.CallResults;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.service.ServiceHooks;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests a call to all instances:
 * <ul>
 * <li>Each trusted instance of the application is in the responses or in the failures,
 * and no other node is. One that stops in order is no failure.</li>
 * <li>A failure hides no response, and all share one timeout.</li>
 * <li>A node that has not found the others yet, or does not run, gives no result that
 * looks complete.</li>
 * </ul>
 */
class CallAllContractIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final String ORDERS = "spring.application.name=orders";

	private final Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void eachInstanceShouldBeInTheResponsesOrTheFailures() {
		GossipClusterService self = start(ORDERS, "usage=1");
		GossipClusterService other = start("spring.application.name=Orders", "usage=2");
		GossipClusterService failing = start(ORDERS, "usage=fails");
		GossipClusterService stuck = start(ORDERS, "usage=stuck");
		start("spring.application.name=billing", "usage=100");
		other.setReady(false);
		CallResults<Usage> results = await(
				self.callAll("ORDERS", "usage", "today", Usage.class, Duration.ofSeconds(5)));
		assertThat(results.responses())
			.isEqualTo(Map.of(self.getNodeName(), new Usage(1), other.getNodeName(), new Usage(2)));
		assertThat(reasons(results.failures()))
			.isEqualTo(Map.of(failing.getNodeName(), Reason.HANDLER_FAILED, stuck.getNodeName(), Reason.TIMED_OUT));
	}

	@Test
	void instanceThatCrashesDuringTheCallShouldBeAFailure() {
		GossipClusterService self = start(ORDERS, "usage=1");
		GossipClusterService crashing = start(ORDERS, "usage=stuck");
		Awaitility.await().until(() -> !self.isJoining());
		CompletableFuture<CallResults<Usage>> call = self.callAll("orders", "usage", "today", Usage.class,
				Duration.ofHours(1));
		ServiceHooks.crash(crashing);
		CallResults<Usage> results = await(call);
		assertThat(results.responses()).containsOnlyKeys(self.getNodeName());
		assertThat(results.failures()).containsOnlyKeys(crashing.getNodeName());
	}

	@Test
	void instanceThatStopsInOrderShouldBeNoFailure() {
		GossipClusterService self = start(ORDERS, "usage=1");
		for (int i = 0; i < 3; i++) {
			ConfigurableApplicationContext other = this.cluster.start(Counter.class, ORDERS, "usage=2");
			Awaitility.await().until(() -> !self.isJoining());
			CompletableFuture<Void> stop = CompletableFuture.runAsync(other::close);
			do {
				assertThat(await(self.callAll("orders", "usage", "today", Usage.class)).failures()).isEmpty();
			}
			while (!stop.isDone() || !self.getConnected().isEmpty());
		}
	}

	@Test
	void primitiveVoidShouldWorkLikeItsWrapper() {
		GossipClusterService self = start(ORDERS, "usage=none", "macula.gossip.standalone=true");
		assertThat(await(self.callAll("orders", "usage", "today", void.class)).responses())
			.containsEntry(self.getNodeName(), null);
	}

	@ParameterizedTest(name = "decorated: {0}")
	@ValueSource(strings = { "nothing", "service", "messenger" })
	@Tag("slow")
	void joiningNodeShouldAlsoCallTheInstanceThatItFindsLate(String decorated) {
		start(ORDERS, "usage=1", "macula.gossip.interval=30s");
		GossipClusterService self = start(ORDERS, "usage=2", "macula.gossip.interval=30s");
		CompletableFuture<CallResults<Usage>> call = decorate(self, decorated).callAll("orders", "usage", "today",
				Usage.class, Duration.ofSeconds(20));
		start(ORDERS, "usage=3", "macula.gossip.interval=30s");
		assertThat(await(call).responses().values()).containsExactly(new Usage(1), new Usage(2), new Usage(3));
	}

	@Test
	void joiningNodeThatFindsNobodyShouldStillRespondWithinTheTimeout() {
		GossipClusterService self = start(ORDERS, "usage=1", "macula.gossip.interval=30s");
		assertThat(self.callAll("orders", "usage", "today", Usage.class, Duration.ofSeconds(4))).succeedsWithin(TIMEOUT)
			.isEqualTo(new CallResults<>(Map.of(self.getNodeName(), new Usage(1)), Map.of()));
		assertThat(self.isJoining()).isTrue();
	}

	@Test
	void standaloneInstanceShouldCallItselfUntilItStops() {
		GossipClusterService self = start(ORDERS, "usage=none", "macula.gossip.standalone=true");
		assertThat(self.callAll("orders", "usage", "today", Usage.class).join().responses())
			.containsEntry(self.getNodeName(), null);
		assertThat(self.callAll("nobody", "usage", "today", Usage.class).join())
			.isEqualTo(new CallResults<>(Map.of(), Map.of()));
		assertThatIllegalArgumentException().isThrownBy(() -> self.callAll("orders", "usage", "\ud800", Usage.class));
		self.stop();
		assertThat(self.callAll("orders", "usage", "today", Usage.class)).failsWithin(TIMEOUT)
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(CallException.class,
					(ex) -> assertThat(ex.getReason()).isEqualTo(Reason.NOT_RUNNING));
	}

	@Test
	void onTheTestNetworkShouldCallTheSimulatedInstances() {
		try (Cluster memory = Cluster.inMemory()) {
			ApplicationContext application = memory.start(Counter.class, memory::control, ORDERS, "usage=1");
			GossipTestNetwork network = application.getBean(GossipTestNetwork.class);
			GossipTestNode responding = network.join("a", "orders", Map.of());
			responding.register("history", (message) -> List.of(new Usage(2)));
			GossipTestNode lacking = network.join("b", "orders", Map.of());
			network.join("c", "billing", Map.of()).register("history", (message) -> List.of(new Usage(9)));
			CallResults<List<Usage>> results = Cluster.service(application)
				.callAll("orders", "history", null, new ParameterizedTypeReference<List<Usage>>() {
				}, TIMEOUT)
				.join();
			assertThat(results.responses().values()).containsExactly(List.of(new Usage(2)), List.of(new Usage(1)));
			assertThat(reasons(results.failures())).isEqualTo(Map.of(lacking.name(), Reason.NO_PROCESS));
		}
	}

	@Test
	void untrustedInstanceShouldNotBeCalled() {
		GossipTestNetwork network = new GossipTestNetwork();
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withBean(GossipTestNetwork.class, () -> network)
			.withPropertyValues("macula.gossip.trust-open-cluster=false")
			.run((context) -> {
				GossipTestNode near = network.join("near", "billing", Map.of());
				near.register("usage", (message) -> 1);
				network.join("far@192.0.2.1", "billing", Map.of());
				assertThat(Cluster.service(context).callAll("billing", "usage", "today", Integer.class))
					.succeedsWithin(TIMEOUT)
					.isEqualTo(new CallResults<>(Map.of(near.name(), 1), Map.of()));
			});
	}

	private GossipClusterService decorate(GossipClusterService service, String part) {
		return part.equals("nothing") ? service : decorator(GossipClusterService.class, service, part);
	}

	/**
	 * Create a decorator that overrides no default method.
	 */
	private <T> T decorator(Class<T> type, Object target, String part) {
		return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> {
					Object result = method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments)
							: method.invoke(target, arguments);
					return (part.equals("messenger") && result instanceof GossipMessenger)
							? decorator(GossipMessenger.class, result, part) : result;
				}));
	}

	private static <T> T await(CompletableFuture<T> call) {
		return call.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
	}

	private GossipClusterService start(String... properties) {
		return Cluster.service(this.cluster.start(Counter.class, properties));
	}

	private static Map<NodeName, Reason> reasons(Map<NodeName, CallException> failures) {
		return failures.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, (failure) -> failure.getValue().getReason()));
	}

	record Usage(int calls) {

	}

	@EnableAutoConfiguration
	static class Counter {

		private final CompletableFuture<Usage> closed = new CompletableFuture<>();

		@Value("${usage}")
		private String usage;

		@GossipHandler("usage")
		Usage usage(String day) {
			return switch (this.usage) {
				case "stuck" -> this.closed.join();
				case "none" -> null;
				default -> new Usage(Integer.parseInt(this.usage));
			};
		}

		@GossipHandler("history")
		List<Usage> history() {
			return List.of(usage("today"));
		}

		@EventListener(ContextClosedEvent.class)
		void release() {
			this.closed.complete(null);
		}

	}

}
