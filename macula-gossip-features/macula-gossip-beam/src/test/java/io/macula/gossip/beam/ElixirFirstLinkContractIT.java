package io.macula.gossip.beam;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.beam.PhoenixProductionIT.Tool;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.FirstLink;
import io.macula.gossip.testing.FirstLink.Timing;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the function calls and broadcasts of a starting application reach a running
 * Elixir node, whenever the first link comes.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
class ElixirFirstLinkContractIT {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final ElixirCluster cluster = new ElixirCluster();

	private ChildProcess epmd;

	private ElixirNode elixir;

	@BeforeEach
	void startElixir() throws InterruptedException {
		this.epmd = new ChildProcess(Beam.command(this.cluster.epmdPort(), "epmd"));
		this.elixir = this.cluster.startPhoenix();
		this.cluster.announce(this.elixir);
	}

	@AfterEach
	void close() {
		this.cluster.close();
		this.epmd.close();
	}

	@ParameterizedTest
	@EnumSource
	void callAndBroadcastsDuringStartUpShouldReachTheElixirNode(Timing timing, CapturedOutput output)
			throws InterruptedException {
		try (FirstLink link = new FirstLink(timing, INTERVAL, this::connect)) {
			ApplicationContext tool = start(link);
			link.await();
			assertThat(tool.getBean(Tool.class).sum).succeedsWithin(TIMEOUT).isEqualTo(3);
			assertBroadcastsArrive(output);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "PROMPT", "LATE_ON_A_BUSY_LOOP" })
	void callShouldSucceedAsSoonAsTheNodeIsConnected(Timing timing) {
		try (FirstLink link = new FirstLink(timing, INTERVAL, this::connect)) {
			ApplicationContext tool = start(link);
			Awaitility.await().until(() -> !tool.getBean(GossipClusterService.class).getConnected().isEmpty());
			assertThat(Tool.sum(tool.getBean(ErlangRpc.class))).succeedsWithin(TIMEOUT).isEqualTo(3);
			link.await();
		}
	}

	@Test
	void whenApplicationExitsAsALateLinkEndsJoiningShouldWaitForTheScope(CapturedOutput output) throws Exception {
		try (FirstLink link = new FirstLink(Timing.LATE, INTERVAL, this::connectWithSlowScope)) {
			CompletableFuture<?> exit = CompletableFuture.runAsync(start(link)::close);
			link.await();
			assertThat(exit).succeedsWithin(TIMEOUT);
			assertBroadcastsArrive(output);
		}
	}

	private ConfigurableApplicationContext start(FirstLink link) {
		return this.cluster.start("a", new SpringApplicationBuilder(Tool.class).initializers(link));
	}

	private void connect() {
		this.elixir.await("Node.connect(:\"a@127.0.0.1\")", "true");
	}

	/**
	 * The scope responds a quarter of a second after the link is established.
	 */
	private void connectWithSlowScope() {
		this.elixir.await(":sys.suspend(Phoenix.PubSub)", ":ok");
		connect();
		this.elixir.await("elem(:timer.apply_after(250, :sys, :resume, [Phoenix.PubSub]), 0)", ":ok");
	}

	private void assertBroadcastsArrive(CapturedOutput output) throws InterruptedException {
		assertThat(this.elixir.eval("Shell.next()")).as("the first broadcast").isEqualTo("0");
		assertThat(this.elixir.eval("for _ <- 1..6, do: Shell.next()")).isEqualTo("[1, 2, 3, 4, 5, 6]");
		assertThat(output).doesNotContain("Dropping");
	}

}
