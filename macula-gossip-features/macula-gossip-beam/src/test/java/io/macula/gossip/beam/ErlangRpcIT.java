package io.macula.gossip.beam;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipJacksonAutoConfiguration;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.beam.RpcException.Reason;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.testing.RequiresBeam;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that call an Elixir node through {@link ErlangRpc}, and send it one-way messages
 * ({@code GenServer.cast}).
 */
@RequiresBeam
class ErlangRpcIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final NodeName NODE = ElixirCluster.ELIXIR;

	private static ElixirCluster cluster;

	private static ApplicationContext jvm;

	private static ErlangRpc rpc;

	@BeforeAll
	static void start() throws InterruptedException {
		cluster = new ElixirCluster();
		jvm = cluster.start("a", Application.class);
		rpc = jvm.getBean(ErlangRpc.class);
		cluster.startElixir();
		cluster.connect(jvm);
	}

	@AfterAll
	static void close() {
		cluster.close();
	}

	@Test
	void whenTheFunctionReturnsShouldConvertItsResult() {
		assertThat(rpc.call(NODE, "lists", "sum", List.of(List.of(1, 2)), Integer.class, TIMEOUT).join()).isEqualTo(3);
		Order order = new Order(1, new BigDecimal("9.90"));
		assertThat(
				rpc.callOk(NODE, "MyApp.Pricing", "quote_for", Arrays.asList(order, null), Order.class, TIMEOUT).join())
			.isEqualTo(new Order(2, order.unitPrice()));
		assertThat(rpc.callOk(NODE, ":timer", "sleep", List.of(0), Object.class, TIMEOUT).join()).isNull();
		Term lookalike = TupleTerm.of(AtomTerm.of("badrpc"), AtomTerm.of("nodedown"));
		assertThat(rpc.call(NODE, "Function", "identity", List.of(lookalike), Term.class, TIMEOUT).join())
			.isEqualTo(lookalike);
	}

	@ParameterizedTest
	@CsvSource({ "raise, no price", "throw, away", "exit, gone", "inner, undef" })
	void whenTheFunctionFailsShouldReportTheReason(String how, String reason) {
		assertFails(rpc.call(NODE, "MyApp.Pricing", "fail", List.of(AtomTerm.of(how)), Term.class, TIMEOUT),
				Reason.EXCEPTION, reason);
	}

	@Test
	void failedCallShouldReportTheSpecificReason() {
		assertFails(rpc.call(NODE, "MyApp.Pricing", "fail", List.of(), Term.class, TIMEOUT), Reason.UNDEFINED_FUNCTION,
				"MyApp.Pricing.fail/0");
		assertFails(rpc.call(NODE, "Nothing", "f", List.of("x"), Term.class, TIMEOUT), Reason.UNDEFINED_FUNCTION,
				"undef");
		assertFails(rpc.callOk(NODE, "MyApp.Pricing", "quote_for", List.of(1, 2), Order.class, TIMEOUT),
				Reason.ERROR_RESULT, "sold_out");
		assertFails(rpc.call(NODE, "timer", "sleep", List.of(60_000), Term.class, Duration.ofMillis(100)),
				Reason.TIMED_OUT, "100 ms");
		assertFails(rpc.call(NODE, "erlang", "node", List.of(), Long.class, TIMEOUT), Reason.UNREADABLE_RESULT, "Long");
		assertFails(rpc.call(NodeName.of("x@127.0.0.1"), "erlang", "node", List.of(), Term.class, TIMEOUT),
				Reason.UNREACHABLE, "not connected");
	}

	@Test
	void whenErrorTupleHasSeveralElementsShouldReportThemAsReadableText() {
		Term error = TupleTerm.of(AtomTerm.of("error"), AtomTerm.of("charge"), Term.of("déclinée ".repeat(500)),
				Term.of(Map.of()));
		assertFails(rpc.callOk(NODE, "Function", "identity", List.of(error), Order.class, TIMEOUT), Reason.ERROR_RESULT,
				"{charge,<<\"déclinée déclinée");
	}

	@Test
	void shouldPassKeywordListsAndElixirStructsAsArguments() {
		assertThat(rpc
			.call(NODE, "String", "split", List.of("a,b,c", ",", List.of(Map.entry("parts", 2))), Object.class, TIMEOUT)
			.join()).isEqualTo(List.of("a", "b,c"));
		assertThat(inspect(new ElixirStruct("MyApp.Order", new Order(1, null))).join())
			.isEqualTo("%MyApp.Order{id: 1, unit_price: nil, placed_at: nil, note: nil}");
		assertFails(inspect(new ElixirStruct("MyApp.Order", Map.of("typo", 1))), Reason.EXCEPTION, "typo");
	}

	@Test
	void callShouldReturnEveryRowOfALargeResult() {
		Map<String, Object> row = new HashMap<>(Map.of("id", 1));
		IntStream.range(0, 15).forEach((field) -> row.put("field_" + field, field));
		assertThat(rpc.call(NODE, "List", "duplicate", List.of(row, 10_000), Order[].class, TIMEOUT).join())
			.hasSize(10_000);
	}

	private static CompletableFuture<String> inspect(Object argument) {
		return rpc.call(NODE, "Kernel", "inspect", List.of(argument), String.class, TIMEOUT);
	}

	@Test
	void messengerShouldSendCastsInTheGenServerFormat() throws InterruptedException {
		cluster.eval("Process.register(self(), :shell)");
		assertThat(jvm.getBean(GossipClusterService.class).getMessenger().cast(NODE, "shell", "hello")).isTrue();
		assertThat(cluster.eval("Shell.next()")).isEqualTo("{:\"$gen_cast\", \"hello\"}");
	}

	private static void assertFails(CompletableFuture<?> call, Reason reason, String text) {
		assertThat(call).failsWithin(TIMEOUT)
			.withThrowableThat()
			.havingCause()
			.withMessageContaining(text)
			.isInstanceOfSatisfying(RpcException.class, (failure) -> assertThat(failure.getReason()).isEqualTo(reason));
	}

	record Order(long id, BigDecimal unitPrice) {
	}

	@ImportAutoConfiguration({ JacksonAutoConfiguration.class, GossipJacksonAutoConfiguration.class,
			GossipAutoConfiguration.class, GossipBeamAutoConfiguration.class })
	static class Application {

	}

}
