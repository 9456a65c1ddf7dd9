package io.macula.gossip.beam;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.GivingUp;
import io.macula.gossip.testing.RequiresBeam;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the function calls that a caller gives up. The Elixir node keeps no monitor, the
 * function keeps running, and the next call works.
 */
@RequiresBeam
class ElixirGivingUpContractIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final NodeName NODE = ElixirCluster.ELIXIR;

	private static final int MAX_CALLS = 10_000;

	/** Far fewer than the limit, so that none is refused. */
	private static final int CALLS_AT_ONCE = 1000;

	private static ElixirCluster cluster;

	private static ErlangRpc rpc;

	@BeforeAll
	static void start() throws InterruptedException {
		cluster = new ElixirCluster();
		ApplicationContext jvm = cluster.start("a", ErlangRpcIT.Application.class);
		rpc = jvm.getBean(ErlangRpc.class);
		cluster.startElixir();
		cluster.connect(jvm);
		cluster.eval("Process.register(self(), :shell)");
	}

	@BeforeEach
	void dropMessages() throws InterruptedException {
		cluster.eval("for _ <- elem(Process.info(self(), :messages), 1), do: Shell.next()");
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@ParameterizedTest
	@EnumSource
	void moreCallsThanTheLimitShouldLeaveNoMonitorAndNotFailTheNext(GivingUp way) throws InterruptedException {
		cluster.eval(":sys.suspend(:rex)");
		try {
			for (int made = 0; made <= MAX_CALLS; made += CALLS_AT_ONCE) {
				List<CompletableFuture<Term>> calls = IntStream.range(0, CALLS_AT_ONCE)
					.mapToObj((number) -> rpc.call(NODE, "erlang", "node", List.of(), Term.class, way.timeout()))
					.toList();
				calls.forEach(way::begin);
				assertThat(CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))).failsWithin(TIMEOUT);
			}
			cluster.await(
					"length(elem(Process.info(Process.whereis(:rex), :monitored_by), 1) |> Enum.filter(&(node(&1) != node())))",
					"0");
		}
		finally {
			cluster.eval(":sys.resume(:rex)");
		}
		assertThat(rpc.call(NODE, "lists", "sum", List.of(List.of(1, 2)), Integer.class, TIMEOUT))
			.succeedsWithin(TIMEOUT)
			.isEqualTo(3);
	}

	@ParameterizedTest
	@EnumSource
	void functionShouldKeepRunning(GivingUp way) throws InterruptedException {
		String code = "send(:shell, Process.register(self(), :job)); receive do: (:go -> Process.unregister(:job); send(:shell, :done))";
		CompletableFuture<Term> call = rpc.call(NODE, "Code", "eval_string", List.of(code), Term.class, way.timeout());
		way.begin(call);
		assertThat(call).failsWithin(TIMEOUT);
		assertThat(cluster.eval("Shell.next()")).isEqualTo("true");
		cluster.eval("send(:job, :go)");
		assertThat(cluster.eval("Shell.next()")).isEqualTo(":done");
	}

	@ParameterizedTest
	@EnumSource
	void callThatWaitsForItsStructShouldNotBeSent(GivingUp way) throws InterruptedException {
		cluster.eval(":sys.suspend(:rex)");
		CompletableFuture<Term> call = sendOrder(1, way.timeout());
		way.begin(call);
		assertThat(call).failsWithin(TIMEOUT);
		cluster.eval(":sys.resume(:rex)");
		for (int id : List.of(2, 3)) {
			assertThat(sendOrder(id, TIMEOUT)).succeedsWithin(TIMEOUT);
		}
		assertThat(cluster.eval("for _ <- 1..2, do: Shell.next().id")).isEqualTo("[2, 3]");
	}

	private static CompletableFuture<Term> sendOrder(int id, Duration timeout) {
		return rpc.call(NODE, "erlang", "send",
				List.of(AtomTerm.of("shell"), new ElixirStruct("MyApp.Order", Map.of("id", id))), Term.class, timeout);
	}

}
