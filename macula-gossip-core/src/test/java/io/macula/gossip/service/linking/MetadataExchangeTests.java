package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.membership.PublishedMetadata;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class MetadataExchangeTests {

	private static final NodeName A = NodeName.of("a@host");

	private static final NodeName B = NodeName.of("b@host");

	private final List<String> told = new ArrayList<>();

	private final List<Throwable> failures = new ArrayList<>();

	private final List<Runnable> tasks = new ArrayList<>();

	private @Nullable NodeName untellable;

	private Supplier<Map<String, String>> metadata = () -> Map.of("load", "1");

	private final MetadataExchange introductions = new MetadataExchange(
			new OwnedThreads(Thread::new).pool("introductions", 1, Integer.MAX_VALUE), "orders",
			() -> this.metadata.get(), this::tell, this.failures::add, (executor) -> this.tasks::add);

	@AfterEach
	void close() {
		this.introductions.close();
	}

	@Test
	void whenMetadataIsCachedShouldSendItAtOnceAndAgainIfItChanged() {
		this.introductions.prepare();
		run();
		this.introductions.sendInitial(A);
		assertThat(this.told).containsExactly("a orders {load=1}");
		run();
		assertThat(this.told).hasSize(1);
		this.metadata = () -> Map.of("load", "2");
		this.introductions.sendInitial(B);
		assertThat(this.told).endsWith("b orders {load=1}");
		run();
		assertThat(this.told).containsExactly("a orders {load=1}", "b orders {load=1}", "b orders {load=2}");
	}

	@Test
	void whenMetadataIsNotYetReadShouldWaitBeforeSending() {
		this.introductions.sendInitial(A);
		this.introductions.sendInitial(B);
		assertThat(this.told).isEmpty();
		assertThat(this.tasks).hasSize(1);
		run();
		assertThat(this.told).containsExactly("a orders {load=1}", "b orders {load=1}");
	}

	@Test
	void whenSendIsRequestedShouldSendEvenUnchangedMetadata() {
		this.introductions.send(List.of(A));
		run();
		this.introductions.send(List.of(A));
		run();
		assertThat(this.told).containsExactly("a orders {load=1}", "a orders {load=1}");
	}

	@Test
	void whenSupplierFailsShouldSendTheNameAndThePreviousValues() {
		this.metadata = () -> {
			throw new IllegalStateException("for the test");
		};
		this.introductions.sendInitial(A);
		run();
		this.metadata = () -> Map.of("load", "1");
		this.introductions.send(List.of(A));
		run();
		this.metadata = () -> {
			throw new AssertionError("for the test");
		};
		this.introductions.send(List.of(A));
		run();
		assertThat(this.told).containsExactly("a orders {}", "a orders {load=1}", "a orders {load=1}");
		assertThat(this.failures).hasSize(2);
	}

	@Test
	void whenSendingToOneNodeFailsShouldStillSendToOthers() {
		this.untellable = A;
		this.introductions.send(List.of(A, B));
		assertThatIllegalStateException().isThrownBy(this::run);
		this.introductions.send(List.of(A));
		assertThatIllegalStateException().isThrownBy(this::run);
		assertThat(this.told).containsExactly("b orders {load=1}");
	}

	@Test
	void whenNodeIsNoLongerLinkedShouldNotSendToIt() {
		this.introductions.sendInitial(A);
		this.introductions.sendInitial(B);
		this.introductions.forget(A);
		run();
		assertThat(this.told).containsExactly("b orders {load=1}");
	}

	@Test
	void whenClosedShouldSendNothing() {
		this.introductions.sendInitial(A);
		this.introductions.close();
		run();
		this.introductions.prepare();
		this.introductions.send(List.of(A));
		assertThat(this.tasks).isEmpty();
		assertThat(this.told).isEmpty();
	}

	private void run() {
		List<Runnable> waiting = List.copyOf(this.tasks);
		this.tasks.clear();
		waiting.forEach(Runnable::run);
	}

	private void tell(NodeName node, PublishedMetadata introduction) {
		if (node.equals(this.untellable)) {
			throw new IllegalStateException("for the test");
		}
		this.told.add(node.localPart() + " " + introduction.application() + " " + introduction.metadata());
	}

}
