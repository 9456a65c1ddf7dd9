package io.macula.gossip.beam;

import java.math.BigDecimal;
import java.net.URI;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipJacksonAutoConfiguration;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.beam.ElixirConversionTests.Account;
import io.macula.gossip.beam.ElixirConversionTests.Status;
import io.macula.gossip.beam.ElixirConversionTests.User;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests how values in Phoenix broadcasts and channel pushes are converted, with a real
 * Elixir node.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
class PhoenixValuesIT {

	private static final String NOT_LOADED = "%{__struct__: Ecto.Association.NotLoaded, __field__: :f}";

	private static ElixirCluster cluster;

	private static GossipPhoenixPubSub pubSub;

	private static Listeners listeners;

	@BeforeAll
	static void start() throws InterruptedException {
		cluster = new ElixirCluster();
		ApplicationContext jvm = cluster.start("a", Listeners.class, "macula.gossip.distribution.max-message-size=4MB");
		pubSub = jvm.getBean(GossipPhoenixPubSub.class);
		listeners = jvm.getBean(Listeners.class);
		cluster.startElixir();
		cluster.connect(jvm);
		cluster.eval(
				"PubSubs.start_scope(); PubSubs.start(MyApp.PubSub, 1); Phoenix.PubSub.subscribe(MyApp.PubSub, \"out\")");
		cluster.await("length(Shell.members())", "1");
		Awaitility.await().until(() -> !pubSub.broadcast("nobody", 1).isEmpty());
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	void broadcastToChannelShouldSendOnlyPayloadsThatPhoenixCanEncode() throws InterruptedException {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> pubSub.broadcastToChannel("out", "new", new Upload(1, new byte[] { -1, -2 })))
			.withMessageContaining("payload.token");
		pubSub.broadcastToChannel("out", "new", Map.of("price", new BigDecimal("9.90")));
		assertThat(cluster.eval("elem(Shell.next(), 1).payload")).isEqualTo("%{\"price\" => \"9.90\"}");
		pubSub.broadcastToChannel("out", "new", new User("Ann", "hash", "a@example.com"));
		assertThat(cluster.eval("elem(Shell.next(), 1).payload == %{name: \"Ann\", eMail: \"a@example.com\"}"))
			.isEqualTo("true");
	}

	@Test
	void binaryChannelPayloadsShouldBeSentAndReceived() throws InterruptedException {
		pubSub.broadcastToChannel("out", "file", new byte[] { -1, 0 });
		assertThat(cluster.eval("elem(Shell.next(), 1).payload")).isEqualTo("{:binary, <<255, 0>>}");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> pubSub.broadcastToChannel("out", "e".repeat(256), new byte[1]));
		assertThat(receive("file",
				"%{__struct__: Phoenix.Socket.Broadcast, topic: \"file\", event: \"file\", payload: {:binary, <<255, 0>>}}"))
			.isEqualTo(new byte[] { -1, 0 });
	}

	@Test
	void objectWithGettersShouldBeSentLikeARecord() throws InterruptedException {
		pubSub.broadcast("out", new Account());
		assertThat(cluster.eval("Shell.next() == %{owner_name: nil,"
				+ " balance: %{__struct__: Decimal, sign: 1, coef: 1234567890123456789, exp: -2}}"))
			.isEqualTo("true");
	}

	@Test
	void onlyFieldsThatTheJavaTypeDeclaresShouldBeReadFromAnEctoStruct() throws InterruptedException {
		assertThat(
				receive("order",
						"%%{id: 8, status: :partly_paid, customer: %s, lines: %s, token: <<255, 254>>, owner: self()}"
							.formatted(NOT_LOADED, NOT_LOADED)))
			.isEqualTo(new Order(8, Status.PARTLY_PAID, null, null));
		assertThat(receive("upload", "%{id: 8, token: <<255, 254>>}")).usingRecursiveComparison()
			.isEqualTo(new Upload(8, new byte[] { -1, -2 }));
	}

	@Test
	void elixirStandardLibraryValuesShouldBeConvertedToJavaTypes() throws InterruptedException {
		assertThat(receive("standard",
				"[options: [limit: 5], name: ~c\"é\", tags: MapSet.new([:a]), at: ~T[10:00:00],"
						+ " link: URI.parse(\"https://example.com/a?b=1\")]"))
			.isEqualTo(new Standard(Map.of("limit", 5), "é", Set.of("a"), LocalTime.of(10, 0),
					URI.create("https://example.com/a?b=1")));
		assertThat(receive("map",
				"[price: %{__struct__: Decimal, sign: 1, coef: 990, exp: -2}, on: ~D[2030-01-02], tags: MapSet.new([1])]"))
			.isEqualTo(Map.of("price", new BigDecimal("9.90"), "on", LocalDate.of(2030, 1, 2), "tags", Set.of(1L)));
	}

	@Test
	void broadcastShouldArriveOnlyIfItIsWithinTheSizeLimit() throws InterruptedException {
		String rows = "for(id <- 1..%d, do: Map.put(Map.new(1..60, &{:\"field_#{&1}\", &1}), :id, id))";
		assertThat((List<?>) receive("rows", rows.formatted(2000))).hasSize(2000);
		long missed = pubSub.statistics().get(Statistics.Result.MISSED);
		broadcast("rows", rows.formatted(10_000));
		assertThat(receive("rows", "[]")).isEqualTo(List.of());
		assertThat(pubSub.statistics().get(Statistics.Result.MISSED)).isEqualTo(missed + 1);
	}

	@Test
	void listenerShouldReceiveOnlyTheEventNamedInItsAnnotation(CapturedOutput output) throws InterruptedException {
		broadcast("events", "{Orders, :deleted, %{id: 1}}");
		assertThat(receive("events", "{Orders, :created, %{id: 2}}")).isEqualTo(new Order(2, null, null, null));
		assertThat(output).doesNotContain("without an event");
		broadcast("events", "{Orders, [:order, :created], %{id: 3}}");
		broadcast("events", "{Orders, {:created, %{id: 4}}}");
		assertThat(receive("events", "{:created, %{id: 5}}")).isEqualTo(new Order(5, null, null, null));
		assertThat(output).containsOnlyOnce("skips messages without an event");
	}

	private static Object receive(String topic, String message) throws InterruptedException {
		broadcast(topic, message);
		return listeners.received.poll(20, TimeUnit.SECONDS);
	}

	private static void broadcast(String topic, String message) throws InterruptedException {
		cluster.eval(
				"Phoenix.PubSub.broadcast(MyApp.PubSub, \"%s\", %s)".formatted(topic, message.replace("é", "\\u00e9")));
	}

	record Order(long id, Status status, Upload customer, List<Upload> lines) {
	}

	record Upload(long id, byte[] token) {
	}

	record Standard(Map<String, Integer> options, String name, Set<String> tags, LocalTime at, URI link) {
	}

	@ImportAutoConfiguration({ JacksonAutoConfiguration.class, GossipJacksonAutoConfiguration.class,
			GossipAutoConfiguration.class, GossipBeamAutoConfiguration.class })
	static class Listeners {

		private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

		@PhoenixListener("order")
		void order(Order order) {
			this.received.add(order);
		}

		@PhoenixListener(value = "events", event = "created")
		void created(Order order) {
			this.received.add(order);
		}

		@PhoenixListener("upload")
		void upload(Upload upload) {
			this.received.add(upload);
		}

		@PhoenixListener(value = "file", event = "file")
		void file(byte[] data) {
			this.received.add(data);
		}

		@PhoenixListener("standard")
		void standard(Standard values) {
			this.received.add(values);
		}

		@PhoenixListener("map")
		void map(Map<String, Object> values) {
			this.received.add(values);
		}

		@PhoenixListener("rows")
		void rows(List<Order> rows) {
			this.received.add(rows);
		}

	}

}
