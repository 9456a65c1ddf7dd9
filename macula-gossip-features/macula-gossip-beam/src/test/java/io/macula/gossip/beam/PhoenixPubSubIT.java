package io.macula.gossip.beam;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipEndpointAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipJacksonAutoConfiguration;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Phoenix.PubSub with an Elixir node.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
class PhoenixPubSubIT {

	private static final String JOINED = "[:\"a@127.0.0.1\"]";

	private final ElixirCluster cluster = new ElixirCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 4 })
	void javaAndElixirShouldExchangeBroadcastsWithAnyPoolSize(int pool, CapturedOutput output) throws Exception {
		ApplicationContext jvm = join(pool);
		Listeners listeners = jvm.getBean(Listeners.class);
		assertReceivesFromEveryProcess(listeners);
		broadcast("orders", "%{id: \"not a number\"}");
		broadcast("orders", "%{\"id\" => 7}");
		assertThat(listeners.next()).isEqualTo(new Order(7, null, null));
		assertThat(output).contains("cannot be converted to");
		broadcast("paid:7", "{:refunded, %{id: 1}}");
		broadcast("paid:7", "{:order_paid, %MyApp.Order{id: 8, placed_at: ~U[2030-01-02 03:04:05.678Z], note: 1,"
				+ " unit_price: %{__struct__: Decimal, sign: -1, coef: 1050, exp: -2}}}");
		assertThat(listeners.next())
			.isEqualTo(new Order(8, new BigDecimal("-10.50"), Instant.parse("2030-01-02T03:04:05.678Z")));
		broadcast("raw", "{:a, 1}");
		assertThat(listeners.next()).hasToString("{a,1}");
		broadcast("room:1",
				"%{__struct__: Phoenix.Socket.Broadcast, topic: \"room:1\", event: \"new\", payload: %{id: 9}}");
		assertThat(listeners.next()).isEqualTo(new PhoenixMessage<>("room:1", "new", new Order(9, null, null)));
		assertSendsIdiomaticTerms(jvm.getBean(PhoenixPubSub.class));
		assertThat(warnings(jvm)).isEmpty();
	}

	@Test
	void whenThePoolSizeChangesInADeploymentShouldReceiveEveryBroadcastOnce() throws Exception {
		ConfigurableApplicationContext jvm = join(2);
		for (int pool : new int[] { 300, 3 }) {
			this.cluster.killElixir();
			startPubSub(jvm, pool);
			assertReceivesFromEveryProcess(jvm.getBean(Listeners.class));
		}
		jvm.getBean(GossipPhoenixPubSub.class).stop();
		this.cluster.await("Shell.members(3)", "[]");
		jvm.getBean(GossipPhoenixPubSub.class).start();
		this.cluster.await("Shell.members(3)", JOINED);
		assertReceivesFromEveryProcess(jvm.getBean(Listeners.class));
	}

	/**
	 * Phoenix chooses a group of the pool by the sender's pid.
	 */
	private void assertReceivesFromEveryProcess(Listeners listeners) throws InterruptedException {
		this.cluster
			.eval("for i <- 1..200, do: spawn(fn -> Phoenix.PubSub.broadcast(MyApp.PubSub, \"orders\", %{id: i}) end)");
		Set<Object> received = new HashSet<>();
		for (int i = 0; i < 200; i++) {
			assertThat(listeners.next()).isInstanceOf(Order.class).matches(received::add, "is no duplicate");
		}
	}

	private void assertSendsIdiomaticTerms(PhoenixPubSub pubSub) throws InterruptedException {
		this.cluster.eval("Phoenix.PubSub.subscribe(MyApp.PubSub, \"out\")");
		Awaitility.await().until(() -> pubSub.broadcast("nobody", 1).equals(List.of(ElixirCluster.ELIXIR)));
		pubSub.broadcast("out", "order_paid", new Order(1, null, null));
		assertThat(this.cluster.eval("Shell.next() == {:order_paid, %{id: 1, unit_price: nil, placed_at: nil}}"))
			.isEqualTo("true");
		pubSub.broadcast("out", Map.of("key", List.of(true)));
		assertThat(this.cluster.eval("Shell.next()")).isEqualTo("%{\"key\" => [true]}");
		pubSub.broadcastToChannel("out", "new", Map.of());
		assertThat(this.cluster.eval(
				"Shell.next() == {:pushed, %{__struct__: Phoenix.Socket.Broadcast, topic: \"out\", event: \"new\", payload: %{}}}"))
			.isEqualTo("true");
	}

	@Test
	void jvmShouldRejoinThePubSubGroupAfterEitherNodeRestarts() throws Exception {
		ConfigurableApplicationContext jvm = join(1);
		this.cluster.eval("GenServer.stop(Phoenix.PubSub); PubSubs.start_scope()");
		this.cluster.await("Shell.members()", JOINED);
		this.cluster.killElixir();
		startPubSub(jvm, 1);
		this.cluster.eval("{:ok, _} = :pg.start(:other); :pg.join(:other, :group, self())");
		ApplicationContext other = this.cluster.start("b", Listeners.class);
		Order order = new Order(3, new BigDecimal("0.10"), Instant.EPOCH);
		Awaitility.await().until(() -> other.getBean(PhoenixPubSub.class).broadcast("orders", order).size() == 1);
		assertThat(jvm.getBean(Listeners.class).next()).isEqualTo(order);
		jvm.close();
		this.cluster.await("Shell.members()", "[]");
		this.cluster.connect(this.cluster.start("a", Listeners.class));
		this.cluster.await("Shell.members()", JOINED);
		assertThat(this.cluster.eval("{:pg.get_members(:other, :group) == [self()], Node.list()}"))
			.isEqualTo("{true, []}");
	}

	@Test
	void busyTopicOrStuckListenerShouldNotBlockOtherListeners(CapturedOutput output) throws Exception {
		ApplicationContext jvm = join(1);
		Listeners listeners = jvm.getBean(Listeners.class);
		this.cluster.eval("Enum.each(1..50_000, &Phoenix.PubSub.broadcast(MyApp.PubSub, \"busy\", &1))");
		this.cluster.eval(
				"Enum.each(1..500, fn _ -> Phoenix.PubSub.broadcast(MyApp.PubSub, \"stuck\", String.duplicate(\"x\", 100_000)) end)");
		broadcast("orders", "%{id: 7}");
		assertThat(listeners.next()).isEqualTo(new Order(7, null, null));
		Statistics statistics = jvm.getBean(GossipPhoenixPubSub.class).statistics();
		assertThat(statistics.get(Statistics.Result.MISSED)).isGreaterThan(100)
			.isEqualTo(501 - statistics.get(Statistics.Result.RECEIVED));
		assertThat(output).containsOnlyOnce("listener's queue is full");
		listeners.release.countDown();
	}

	@Test
	void whenThePubSubNameDiffersFromElixirShouldWarn(CapturedOutput output) throws Exception {
		ApplicationContext correct = join(2);
		ApplicationContext typo = this.cluster.start("b", Listeners.class, "macula.gossip.phoenix.pubsub=MyApp.Pubsub");
		this.cluster.connect(typo);
		Awaitility.await().untilAsserted(() -> assertThat(output).contains("one of [MyApp.PubSub]"));
		assertThat(warnings(correct)).isEmpty();
		assertThat(warnings(typo)).singleElement().asString().contains("named MyApp.Pubsub");
		this.cluster.start("c", Listeners.class, "macula.gossip.phoenix.pubsub=false");
		assertThat(output).contains("receives nothing");
	}

	private ConfigurableApplicationContext join(int pool) throws InterruptedException {
		ConfigurableApplicationContext jvm = this.cluster.start("a", Listeners.class);
		startPubSub(jvm, pool);
		return jvm;
	}

	/**
	 * Start an Elixir node, link it to the JVM, and only then start Phoenix.PubSub. This
	 * simulates a JVM that connects to an Elixir application during its start-up.
	 */
	private void startPubSub(ApplicationContext jvm, int pool) throws InterruptedException {
		this.cluster.startElixir();
		this.cluster.connect(jvm);
		this.cluster.eval("PubSubs.start_scope(); PubSubs.start(MyApp.PubSub, %d)".formatted(pool));
		this.cluster.await("Shell.members(%d)".formatted(pool), JOINED);
	}

	private void broadcast(String topic, String message) throws InterruptedException {
		this.cluster.eval("Phoenix.PubSub.broadcast(MyApp.PubSub, \"%s\", %s)".formatted(topic, message));
	}

	static List<String> warnings(ApplicationContext context) {
		return context.getBean(GossipEndpoint.class).cluster("default").warnings();
	}

	record Order(long id, BigDecimal unitPrice, Instant placedAt) {
	}

	@ImportAutoConfiguration({ JacksonAutoConfiguration.class, GossipJacksonAutoConfiguration.class,
			GossipAutoConfiguration.class, GossipBeamAutoConfiguration.class, GossipEndpointAutoConfiguration.class })
	static class Listeners {

		private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

		private final CountDownLatch release = new CountDownLatch(1);

		Object next() throws InterruptedException {
			return this.received.poll(20, TimeUnit.SECONDS);
		}

		@PhoenixListener("orders")
		void order(Order order) {
			this.received.add(order);
		}

		@PhoenixListener(value = "paid:*", event = "order_paid")
		void paid(Order order) {
			this.received.add(order);
		}

		@PhoenixListener("raw")
		void raw(Term term) {
			this.received.add(term);
		}

		@PhoenixListener("room:*")
		void room(PhoenixMessage<Order> message) {
			this.received.add(message);
		}

		@PhoenixListener("stuck")
		void stuck(String text) throws InterruptedException {
			this.release.await();
		}

	}

}
