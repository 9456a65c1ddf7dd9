package io.macula.gossip.beam;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests Phoenix.PubSub under production conditions: broadcasts during start-up, message
 * bursts and outages. Also tests payloads from Ecto, Elixir's database library. The JVM
 * finds the Elixir node through {@code macula.gossip.erlang-nodes}.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class PhoenixProductionIT {

	private static final String LISTED = "macula.gossip.erlang-nodes=shop@127.0.0.1";

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final ElixirCluster cluster = new ElixirCluster();

	private ChildProcess epmd;

	@BeforeEach
	void startEpmd() {
		this.epmd = new ChildProcess(Beam.command(this.cluster.epmdPort(), "epmd"));
	}

	@AfterEach
	void close() {
		this.cluster.close();
		this.epmd.close();
	}

	@Test
	void whenApplicationExitsRightAfterStartUpShouldDeliverItsBroadcastsInOrder(CapturedOutput output)
			throws Exception {
		ElixirNode elixir = this.cluster.startPhoenix();
		ConfigurableApplicationContext tool = this.cluster.start("a", Tool.class, LISTED);
		assertThat(tool.getBean(Tool.class).sum).succeedsWithin(TIMEOUT).isEqualTo(3);
		tool.close();
		assertThat(elixir.eval("for _ <- 0..6, do: Shell.next()")).isEqualTo("[0, 1, 2, 3, 4, 5, 6]");
		assertThat(output).doesNotContain("Dropping");
	}

	@Test
	void whenNoElixirNodeConnectsShouldReportBufferedBroadcastsAsUndeliverable(CapturedOutput output) {
		ApplicationContext tool = this.cluster.start("a", Tool.class, LISTED);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output).contains("Dropping Phoenix broadcasts", "Cannot link with shop",
					"listed nodes are running"));
		assertThat(tool.getBean(GossipPhoenixPubSub.class).statistics().get(Statistics.Result.UNREACHABLE))
			.isEqualTo(7);
		assertThatException().isThrownBy(Tool.sum(tool.getBean(ErlangRpc.class))::join)
			.withMessageContaining("not connected")
			.withMessageNotContaining("erlang-nodes");
	}

	@Test
	void whenBroadcastsArriveInABurstShouldDeliverAllOfThemToTheListener() throws Exception {
		ElixirNode elixir = this.cluster.startPhoenix();
		ApplicationContext jvm = this.cluster.start("a", Rows.class, LISTED);
		elixir.await("length(Shell.members())", "1");
		elixir.eval(
				"row = Map.new(1..40, &{:\"column_#{&1}\", \"text\"}) |> Map.merge(%{address_line_1: \"Main St\", inserted_at: ~N[2030-01-02 03:04:05]}); Enum.each(1..5000, fn _ -> Phoenix.PubSub.broadcast(MyApp.PubSub, \"rows\", row) end)");
		Rows rows = jvm.getBean(Rows.class);
		Statistics statistics = jvm.getBean(GossipPhoenixPubSub.class).statistics();
		Awaitility.await().until(() -> statistics.get(Statistics.Result.RECEIVED) == 5000);
		rows.release.complete(null);
		Awaitility.await().until(() -> rows.received.size() == 5000);
		assertThat(Set.copyOf(rows.received))
			.containsExactly(new Row("Main St", Instant.parse("2030-01-02T03:04:05Z")));
	}

	@Test
	void whenRpcReturnsAnInvalidEctoChangesetShouldReportItsValidationErrors() throws Exception {
		this.cluster.startPhoenix()
			.eval("defmodule Users do def create, do: {:error, %{__struct__: Ecto.Changeset, data: String.duplicate(\"hush\", 500), errors: [email: {\"is taken\", []}], changes: %{lines: [%{__struct__: Ecto.Changeset, errors: [price: {\"is invalid\", []}]}]}}} end; :ok");
		ErlangRpc rpc = this.cluster.start("a", Rows.class, LISTED).getBean(ErlangRpc.class);
		assertThatException()
			.isThrownBy(rpc.callOk(ElixirCluster.ELIXIR, "Users", "create", List.of(), Object.class, TIMEOUT)::join)
			.withMessageContainingAll("email", "is taken", "lines", "is invalid")
			.withMessageNotContaining("hush");
	}

	@Test
	@Requires(Unix.class)
	void jvmShouldReconnectWithoutWarningsAfterAFrozenElixirNodeIsReplaced(CapturedOutput output) throws Exception {
		ElixirNode elixir = this.cluster.startPhoenix();
		GossipClusterService service = this.cluster.start("a", Rows.class, LISTED).getBean(GossipClusterService.class);
		Awaitility.await().until(() -> !service.getConnected().isEmpty());
		elixir.signal("STOP");
		Awaitility.await().during(Duration.ofMillis(2500)).until(() -> !service.getConnected().isEmpty());
		elixir.signal("CONT");
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> !output.getOut().contains("is down"));
		elixir.signal("STOP");
		Awaitility.await().atMost(TIMEOUT).until(() -> service.getConnected().isEmpty());
		elixir.kill();
		Awaitility.await()
			.atMost(TIMEOUT)
			.during(Duration.ofSeconds(8))
			.untilAsserted(() -> assertThat(output).doesNotContain("Cannot link", "no Elixir node"));
		this.cluster.startPhoenix().await("length(Shell.members())", "1");
	}

	@Test
	@Requires(Unix.class)
	void shouldLinkOnlyWithMixReleasesThatMatchAConfiguredNodeName(@TempDir Path project) throws Exception {
		Files.writeString(project.resolve("mix.exs"),
				"defmodule MyApp.MixProject do\nuse Mix.Project\ndef project, do: [app: :my_app, version: \"1.0.0\", releases: [my_app: [include_erts: false]]]\nend");
		ChildProcess.Result built = ChildProcess
			.run(Beam.command(this.cluster.epmdPort(), "elixir", "-S", "mix", "release").directory(project.toFile()));
		assertThat(built.status()).as(built.output()).isZero();
		try (ChildProcess other = release(project, "name", "other@127.0.0.1");
				ChildProcess container = release(project, "sname", "my_app@3f9c2a71b0de");
				ChildProcess deployed = release(project, "name", "my_app-01hx@127.0.0.1")) {
			ApplicationContext jvm = this.cluster.start("a", Rows.class,
					"macula.gossip.erlang-nodes=my_app@localhost,my_app-*@localhost");
			GossipClusterService service = jvm.getBean(GossipClusterService.class);
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.during(Duration.ofSeconds(2))
				.untilAsserted(() -> assertThat(service.getConnected()).as(container::toString)
					.map(NodeName::value)
					.containsExactlyInAnyOrder("my_app@3f9c2a71b0de", "my_app-01hx@127.0.0.1"));
			assertThat(other.isAlive()).isTrue();
			for (NodeName node : service.getConnected()) {
				assertThat(jvm.getBean(ErlangRpc.class)
					.call(node, "erlang", "node", List.of(), String.class, TIMEOUT)
					.join()).isEqualTo(node.value());
			}
		}
	}

	private ChildProcess release(Path project, String distribution, String name) {
		ProcessBuilder command = Beam.command(Beam.awaitEpmd(this.cluster.epmdPort()),
				project.resolve("_build/dev/rel/my_app/bin/my_app").toString(), "start");
		command.environment()
			.putAll(Map.of("RELEASE_DISTRIBUTION", distribution, "RELEASE_NODE", name, "RELEASE_COOKIE", "shared",
					"ERL_AFLAGS", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"));
		return new ChildProcess(command);
	}

	record Row(String addressLine1, Instant insertedAt) {
	}

	@EnableAutoConfiguration
	static class Rows {

		final CompletableFuture<Void> release = new CompletableFuture<>();

		final Queue<Row> received = new ConcurrentLinkedQueue<>();

		@PhoenixListener("rows")
		void row(Row row) {
			this.release.join();
			this.received.add(row);
		}

	}

	@EnableAutoConfiguration
	static class Tool implements CommandLineRunner {

		private final PhoenixPubSub pubSub;

		final CompletableFuture<Integer> sum;

		Tool(PhoenixPubSub pubSub, ErlangRpc rpc) {
			this.pubSub = pubSub;
			this.sum = sum(rpc);
			pubSub.broadcast("out", 0);
		}

		static CompletableFuture<Integer> sum(ErlangRpc rpc) {
			return rpc.call(ElixirCluster.ELIXIR, "erlang", "+", List.of(1, 2), Integer.class, TIMEOUT);
		}

		@Override
		public void run(String... arguments) {
			IntStream.rangeClosed(1, 6).forEach((number) -> this.pubSub.broadcast("out", number));
		}

	}

}
