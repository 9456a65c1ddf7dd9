package io.macula.gossip.beam;

import java.time.Duration;

import io.macula.gossip.beam.PhoenixPubSubIT.Listeners;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a suspended JVM does not block Phoenix broadcasts on an Elixir node. A
 * debugger breakpoint can suspend a JVM in this way.
 */
@RequiresBeam
class FrozenListenerIT {

	private static final String START_PUBSUB = "PubSubs.start_scope(); PubSubs.start(MyApp.PubSub, 1)";

	private static final String JOINED = "[:\"a@127.0.0.1\"]";

	private final ElixirCluster cluster = new ElixirCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenTheJvmIsSuspendedShouldNotBlockElixirBroadcasts() throws Exception {
		try (ChildProcess jvm = new ChildProcess(ChildProcess.java(ListenerProgram.class.getName(),
				String.join(",", this.cluster.properties("a")) + ",macula.gossip.erlang-nodes=shop@127.0.0.1"))) {
			jvm.awaitLine("started"::equals);
			this.cluster.startElixir();
			this.cluster.eval(START_PUBSUB);
			this.cluster.await("Shell.members()", JOINED);
			jvm.signal("STOP");
			try {
				assertThat(this.cluster.eval(
						"Enum.each(1..500, fn _ -> Phoenix.PubSub.broadcast(MyApp.PubSub, \"any\", :binary.copy(\"x\", 100_000)) end)"))
					.isEqualTo(":ok");
				this.cluster.await("Shell.members()", "[]");
			}
			finally {
				jvm.signal("CONT");
			}
			this.cluster.await("Shell.members()", JOINED);
		}
	}

	@Test
	void elixirShouldNotDisconnectAJvmThatStopsItsPubSub() throws Exception {
		ApplicationContext jvm = this.cluster.start("a", Listeners.class, "macula.gossip.interval=500ms");
		this.cluster.startElixir();
		this.cluster.eval(START_PUBSUB);
		this.cluster.connect(jvm);
		this.cluster.await("Shell.members()", JOINED);
		this.cluster.eval("Node.monitor(:\"a@127.0.0.1\", true)");
		assertNoMessageArrives();
		jvm.getBean(GossipPhoenixPubSub.class).stop();
		assertNoMessageArrives();
	}

	@Test
	void whenThereIsNoListenerShouldNotJoinThePubSubGroup() throws Exception {
		ApplicationContext jvm = this.cluster.start("a", ErlangRpcIT.Application.class);
		this.cluster.startElixir();
		this.cluster.eval(START_PUBSUB + "; Phoenix.PubSub.subscribe(MyApp.PubSub, \"out\")");
		this.cluster.connect(jvm);
		Awaitility.await().until(() -> !jvm.getBean(PhoenixPubSub.class).broadcast("out", 1).isEmpty());
		assertThat(this.cluster.eval("{Shell.next(), Shell.members()}")).isEqualTo("{1, []}");
	}

	private void assertNoMessageArrives() {
		Awaitility.await()
			.during(Duration.ofSeconds(4))
			.until(() -> this.cluster.eval("Process.info(self(), :messages)").equals("{:messages, []}"));
	}

}
