package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.membership.PublishedMetadata;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link MetadataExchange}.
 */
class MetadataExchangeTests {

	private static final NodeName A = NodeName.of("a@host");

	private static final NodeName B = NodeName.of("b@host");

	private final List<String> sent = new ArrayList<>();

	private final List<Throwable> failures = new ArrayList<>();

	private final List<Runnable> tasks = new ArrayList<>();

	private @Nullable NodeName failingRecipient;

	private Supplier<Map<String, String>> metadata = () -> Map.of("load", "1");

	private final MetadataExchange exchange = new MetadataExchange(
			new OwnedThreads(Thread::new).pool("introductions", 1), "orders", () -> this.metadata.get(),
			this::recordSend, this.failures::add, (executor) -> this.tasks::add);

	@AfterEach
	void close() {
		this.exchange.close();
	}

	@Test
	void newlyLinkedNodeShouldReceiveCachedMetadataImmediatelyAndUpdatesLater() {
		this.exchange.prepare();
		run();
		this.exchange.sendInitial(A);
		assertThat(this.sent).containsExactly("a orders {load=1}");
		run();
		assertThat(this.sent).hasSize(1);
		this.metadata = () -> Map.of("load", "2");
		this.exchange.sendInitial(B);
		assertThat(this.sent).endsWith("b orders {load=1}");
		run();
		assertThat(this.sent).containsExactly("a orders {load=1}", "b orders {load=1}", "b orders {load=2}");
	}

	@ParameterizedTest
	@CsvSource({ "nothing, 1", "link, 1", "close, 0" })
	void severalChangesWithoutALinkShouldCostAtMostOneRead(String next, int expected) {
		AtomicInteger reads = new AtomicInteger();
		this.metadata = () -> Map.of("reads", String.valueOf(reads.incrementAndGet()));
		this.exchange.prepare();
		this.exchange.prepare();
		if (next.equals("link")) {
			this.exchange.sendInitial(A);
		}
		else if (next.equals("close")) {
			this.exchange.close();
		}
		run();
		assertThat(reads).hasValue(expected);
	}

	@Test
	void initialMetadataShouldNotBeSentUntilTheSupplierHasProvidedIt() {
		this.exchange.sendInitial(A);
		this.exchange.sendInitial(B);
		assertThat(this.sent).isEmpty();
		assertThat(this.tasks).hasSize(1);
		run();
		assertThat(this.sent).containsExactly("a orders {load=1}", "b orders {load=1}");
	}

	@Test
	void sendShouldResendMetadataEvenIfItIsUnchanged() {
		this.exchange.send(List.of(A));
		run();
		this.exchange.send(List.of(A));
		run();
		assertThat(this.sent).containsExactly("a orders {load=1}", "a orders {load=1}");
	}

	@Test
	void whenMetadataSupplierThrowsShouldSendThePreviousMetadata() {
		this.metadata = () -> {
			throw new IllegalStateException("for the test");
		};
		this.exchange.sendInitial(A);
		run();
		this.metadata = () -> Map.of("load", "1");
		this.exchange.send(List.of(A));
		run();
		this.metadata = () -> {
			throw new AssertionError("for the test");
		};
		this.exchange.send(List.of(A));
		run();
		assertThat(this.sent).containsExactly("a orders {}", "a orders {load=1}", "a orders {load=1}");
		assertThat(this.failures).hasSize(2);
	}

	@Test
	void whenSendingToOneNodeFailsShouldStillSendMetadataToTheOtherNodes() {
		this.failingRecipient = A;
		this.exchange.send(List.of(A, B));
		assertThatIllegalStateException().isThrownBy(this::run);
		this.exchange.send(List.of(A));
		assertThatIllegalStateException().isThrownBy(this::run);
		assertThat(this.sent).containsExactly("b orders {load=1}");
	}

	@Test
	void whenNodeIsNoLongerLinkedShouldNotSendToIt() {
		this.exchange.sendInitial(A);
		this.exchange.sendInitial(B);
		this.exchange.forget(A);
		run();
		assertThat(this.sent).containsExactly("b orders {load=1}");
	}

	@Test
	void whenClosedShouldSendNothing() {
		this.exchange.sendInitial(A);
		this.exchange.close();
		run();
		this.exchange.prepare();
		this.exchange.send(List.of(A));
		assertThat(this.tasks).isEmpty();
		assertThat(this.sent).isEmpty();
	}

	private void run() {
		List<Runnable> waiting = List.copyOf(this.tasks);
		this.tasks.clear();
		waiting.forEach(Runnable::run);
	}

	private void recordSend(NodeName node, PublishedMetadata published) {
		if (node.equals(this.failingRecipient)) {
			throw new IllegalStateException("for the test");
		}
		this.sent.add(node.localPart() + " " + published.application() + " " + published.metadata());
	}

}
