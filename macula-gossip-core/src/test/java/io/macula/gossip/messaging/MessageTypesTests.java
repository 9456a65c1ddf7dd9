package io.macula.gossip.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.CallException;
import io.macula.gossip.CallException.Reason;
import io.macula.gossip.CallException.Side;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.distribution.node.DistributionNode;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.message.JsonConverter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for records, call failures and unreadable messages on a link between two JVM
 * nodes.
 */
@Timeout(60)
class MessageTypesTests {

	private static final NodeName A = NodeName.of("a@127.0.0.1");

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private static final NodeName ELSEWHERE = NodeName.of("elsewhere@127.0.0.1");

	private static final CountDownLatch END = new CountDownLatch(1);

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

	private static TestCluster cluster;

	private static GossipClusterService a;

	@BeforeAll
	static void link() {
		cluster = new TestCluster();
		a = cluster.linkedNode(A.value(), (builder) -> builder.messageConverter(new JsonConverter()));
		GossipClusterService b = cluster.linkedNode(B.value(),
				(builder) -> builder.messageConverter(new JsonConverter()));
		cluster.startAndAwaitFullMesh();
		b.getMessenger().register("prices", (message) -> new Price(message.body(Quote.class).symbol(), 42));
		b.getMessenger().register("echo", GossipMessage::body);
		b.getMessenger().register("silent", (message) -> END.await(1, TimeUnit.MINUTES));
		b.getMessenger().register("broken", (message) -> {
			throw new IllegalStateException("for the test");
		});
	}

	@AfterAll
	static void close() {
		END.countDown();
		cluster.close();
	}

	@Test
	void callShouldSupportRecordsAsRequestAndResponse() {
		assertThat(call("prices", new Quote("ACME"), Price.class).join()).isEqualTo(new Price("ACME", 42));
		assertThat(a.getMessenger().call(B, "prices", new Quote("ACME"), Price.class).join())
			.isEqualTo(new Price("ACME", 42));
	}

	@Test
	void whenResponseTypeIsGenericShouldDecodeItsElements() {
		List<Quote> quotes = List.of(new Quote("ACME"));
		assertThat(a.getMessenger().call(B, "echo", quotes, new ParameterizedTypeReference<List<Quote>>() {
		}, CALL_TIMEOUT).join()).isEqualTo(quotes);
		assertThat(a.getMessenger().call(B, "echo", quotes, new ParameterizedTypeReference<List<Quote>>() {
		}).join()).isEqualTo(quotes);
	}

	@Test
	void whenResponseTypeIsObjectShouldDecodeARecordAsAMap() {
		assertThat(call("echo", new Quote("ACME"), Object.class).join()).isEqualTo(Map.of("symbol", "ACME"));
		assertThat(call("echo", List.of(new Quote("ACME"), 7L), Object.class).join())
			.isEqualTo(List.of(Map.of("symbol", "ACME"), 7L));
	}

	@Test
	void whenCallFailsShouldReportTheReasonAndWhichSideFailed() {
		assertFails(call("broken", 1, Object.class), Reason.HANDLER_FAILED, Side.THERE, "handler failed");
		assertFails(call("prices", "ACME", Price.class), Reason.REQUEST_UNREADABLE, Side.THERE,
				"cannot read the request");
		assertFails(call("nobody", 1, Object.class), Reason.NO_PROCESS, Side.THERE, "no handler or process");
		assertFails(call("prices", new Quote("ACME"), Integer.class), Reason.ANSWER_UNREADABLE, Side.HERE,
				"'prices' on b@127.0.0.1 failed: the response cannot be read");
		GossipMessenger messenger = a.getMessenger();
		assertFails(messenger.call(ELSEWHERE, "prices", 1, Price.class), Reason.NODE_DOWN, Side.BETWEEN, "no link");
		assertFails(messenger.call(B, "silent", 1, Price.class, Duration.ofMillis(50)), Reason.TIMED_OUT, Side.BETWEEN,
				"within 50 ms");
		try (TestCluster stopped = new TestCluster()) {
			assertFails(stopped.node("c@127.0.0.1").getMessenger().call(B, "prices", 1, Price.class),
					Reason.NOT_RUNNING, Side.HERE, "the service is not running");
		}
	}

	@Test
	void whenResponseIsUnreadableShouldKeepTheDecodingErrorAsCause() {
		assertThat(call("echo", "text", Integer.class)).failsWithin(CALL_TIMEOUT)
			.withThrowableThat()
			.havingCause()
			.withCauseInstanceOf(UnreadableMessageException.class);
	}

	@Test
	void sendingAValueThatCannotBeEncodedShouldThrowImmediately() {
		GossipMessenger messenger = a.getMessenger();
		assertThatIllegalArgumentException().isThrownBy(() -> messenger.send(B, "echo", "\uD800"));
		assertThatIllegalArgumentException().isThrownBy(() -> messenger.call(B, "echo", "\uD800", Object.class));
	}

	@Test
	void malformedMessageShouldNotAffectLaterMessagesOnTheSameLink() throws Exception {
		try (DistributionNode c = linked()) {
			a.getMessenger().register("mirror", GossipMessage::body);
			Term mark = AtomTerm.of("$java");
			assertFails(c.call(A, "mirror", TupleTerm.of(mark, BinaryTerm.ofUtf8("4"), AtomTerm.of("x")), CALL_TIMEOUT),
					Reason.REQUEST_UNREADABLE, Side.THERE, "cannot read the request");
			c.send(A, "mirror", TupleTerm.of(mark, BinaryTerm.ofUtf8("lll"), Term.of(List.of())));
			// The link must still work after the malformed messages. The handler receives
			// the Erlang atom ok as a Java string, so it replies with the string "ok".
			assertThat(c.call(A, "mirror", AtomTerm.of("ok"), CALL_TIMEOUT).get(10, TimeUnit.SECONDS))
				.hasToString("{'$java',<<\"s\">>,<<\"ok\">>}");
			assertThat(c.links()).hasSize(1);
		}
	}

	private static DistributionNode linked() throws Exception {
		DistributionNode node = cluster.distributionNode(NodeName.of("c@127.0.0.1"));
		node.start();
		Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> {
			node.connect(A, null);
			return !node.links().isEmpty();
		});
		return node;
	}

	private static <T> CompletableFuture<T> call(String process, Object request, Class<T> type) {
		return a.getMessenger().call(B, process, request, type, CALL_TIMEOUT);
	}

	private static void assertFails(CompletableFuture<?> call, Reason reason, Side side, String message) {
		assertThat(call).failsWithin(CALL_TIMEOUT)
			.withThrowableThat()
			.withMessageContaining(message)
			.havingCause()
			.isInstanceOfSatisfying(CallException.class, (ex) -> {
				assertThat(ex.getReason()).isEqualTo(reason);
				assertThat(ex.getSide()).isEqualTo(side);
			});
	}

	record Quote(String symbol) {

	}

	record Price(String symbol, int cents) {

	}

}
