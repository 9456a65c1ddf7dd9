package io.macula.gossip.broadcast;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Outbox}.
 */
class OutboxTests {

	private static final NodeName NODE = NodeName.of("a@host");

	private static final int LARGE = 61 * 1024;

	private final BatchFormat format = new BatchFormat(null);

	private final List<Batch> batches = new ArrayList<>();

	private final List<CompletableFuture<Term>> responses = new ArrayList<>();

	private Outbox outbox;

	@BeforeEach
	void connect() {
		GossipMessenger messenger = mock(GossipMessenger.class);
		given(messenger.call(any(), any(), any(), eq(Term.class), any())).willAnswer((call) -> {
			this.batches.add(this.format.read(call.getArgument(2)));
			this.responses.add(new CompletableFuture<>());
			return this.responses.get(this.responses.size() - 1);
		});
		this.outbox = new Outbox(NODE, messenger, "events", this.format, () -> 2);
		publish(1);
		confirm(0);
		confirm(1);
		this.batches.clear();
		this.responses.clear();
	}

	@Test
	void whenABatchIsUnconfirmedShouldCollectSmallItems() {
		IntStream.range(0, 3).forEach((i) -> publish(1));
		assertThat(this.batches).hasSize(1);
		confirm(0);
		assertThat(this.batches.get(1).entries()).extracting(Batch.Entry::sequence).containsExactly(3L, 4L);
	}

	@Test
	void whenBatchesAreFullShouldFillTheWindowInOrder() {
		List<CompletableFuture<Receipt>> receipts = List.of(publish(LARGE), publish(LARGE), publish(LARGE));
		assertThat(this.batches).hasSize(2);
		confirm(1);
		confirm(0);
		confirm(2);
		assertThat(this.batches).extracting(Batch::last).containsExactly(2L, 3L, 4L);
		assertThat(receipts)
			.allSatisfy((receipt) -> assertThat(receipt.getNow(null).delivered()).containsExactly(NODE));
	}

	@Test
	void whenCallsFailShouldFailTheQueueAndReportTheGapWithTheNextItem() {
		List<CompletableFuture<Receipt>> receipts = List.of(publish(LARGE), publish(LARGE), publish(LARGE));
		List.copyOf(this.responses)
			.forEach((call) -> call.completeExceptionally(new CallException(CallException.Reason.NODE_DOWN, "down")));
		assertThat(this.batches).hasSize(2);
		assertThat(receipts)
			.allSatisfy((receipt) -> assertThat(receipt.getNow(null).unreachable()).containsExactly(NODE));
		publish(1);
		assertThat(this.batches.get(2)).extracting(Batch::confirmed, Batch::last).containsExactly(1L, 4L);
	}

	@Test
	void whenTheClusterIsLargeShouldShrinkTheWindow() {
		assertThat(IntStream.of(0, 5, 200, 300, 4000).map(Outbox::window)).containsExactly(4, 4, 2, 1, 1);
	}

	private CompletableFuture<Receipt> publish(int bytes) {
		Receipt receipt = new Receipt(new Statistics());
		receipt.expect();
		this.outbox.offer(new Item("tick", new byte[bytes]), receipt);
		this.outbox.send();
		return receipt.seal();
	}

	private void confirm(int index) {
		this.responses.get(index).complete(BatchFormat.response(this.batches.get(index).entries().size()));
	}

}
