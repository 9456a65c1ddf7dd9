package io.macula.gossip.broadcast.receive;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.Batch;
import io.macula.gossip.support.logging.ListenerWatch;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Inbox}.
 */
class InboxTests implements Receiver {

	private static final NodeName SENDER = NodeName.of("a@host");

	private final List<String> seen = new ArrayList<>();

	private final List<Long> arrivals = new ArrayList<>();

	private final List<Runnable> work = new ArrayList<>();

	private final Inbox inbox = new Inbox(this, this.work::add, new Statistics(), new ListenerWatch("events"),
			System.nanoTime() - TimeUnit.HOURS.toNanos(1), Runnable::run);

	@Test
	void whenSequenceNumbersAreSkippedShouldReportEachGapInOrder() throws Exception {
		this.inbox.accept(SENDER, batch(7, 0, 2, 1, 2));
		this.inbox.accept(SENDER, batch(7, 2, 9, 5));
		this.inbox.accept(SENDER, batch(7, 9, 10));
		assertThat(drain()).containsExactly("1", "2", "missed 2", "5", "missed 5");
	}

	@Test
	void lostConfirmationShouldNotBeReportedAsLostItems() throws Exception {
		this.inbox.accept(SENDER, batch(7, 0, 2, 1, 2));
		this.inbox.accept(SENDER, batch(7, 0, 3, 3));
		assertThat(drain()).containsExactly("1", "2", "3");
	}

	@Test
	void restartOfSenderOrReceiverShouldNotBeReportedAsLostItems() throws Exception {
		this.inbox.accept(SENDER, batch(7, 500, 501, 501));
		this.inbox.accept(SENDER, batch(8, 0, 1, 1));
		assertThat(drain()).containsExactly("501", "1");
	}

	@Test
	void whenTheReceiverBlocksShouldBoundTheQueueAndCountDroppedItems() throws Exception {
		int accepted = 0;
		for (long number = 1; number <= 100; number++) {
			accepted += this.inbox.accept(SENDER, new Batch(7, 0, number,
					List.of(new Batch.Entry(number, new Item("large", new byte[1024 * 1024])))));
		}
		assertThat(accepted).isEqualTo(7);
		assertThat(drain()).hasSize(8).endsWith("missed 93");
	}

	@Test
	void earlierItemShouldBeReportedOnlyIfTheApplicationHadStarted() throws Exception {
		this.inbox.accept(SENDER, new Batch(7, 0, 0, List.of(), TimeUnit.HOURS.toMillis(2)));
		assertThat(drain()).isEmpty();
		this.inbox.accept(SENDER, new Batch(8, 0, 0, List.of(), TimeUnit.MINUTES.toMillis(59)));
		assertThat(drain()).containsExactly("missed 1");
	}

	@Test
	void queuedItemsShouldKeepTheTimeAtWhichTheirBatchArrived() throws Exception {
		long before = System.nanoTime();
		this.inbox.accept(SENDER, batch(7, 0, 1, 1));
		this.inbox.tryAccept(SENDER, batch(7, 0, 3, 2, 3));
		long elapsed = System.nanoTime() - before;
		drain();
		assertThat(this.arrivals).hasSize(3).allSatisfy((time) -> assertThat(time - before).isBetween(0L, elapsed));
	}

	@Override
	public void received(NodeName sender, Item item) {
		this.arrivals.add(this.inbox.arrivedAt());
		this.seen.add(item.name());
	}

	@Override
	public void missed(NodeName sender, long count) {
		this.seen.add("missed " + count);
	}

	private List<String> drain() {
		this.work.forEach(Runnable::run);
		return this.seen;
	}

	private static Batch batch(long stream, long confirmed, long last, long... numbers) {
		return new Batch(stream, confirmed, last,
				LongStream.of(numbers)
					.mapToObj((number) -> new Batch.Entry(number, new Item(String.valueOf(number), new byte[0])))
					.toList());
	}

}
