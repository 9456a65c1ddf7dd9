package io.macula.gossip.broadcast.send;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.CallException;
import io.macula.gossip.broadcast.send.SimulatedChannel.InTransit;
import io.macula.gossip.broadcast.wire.Confirmation;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@link Outbox} and {@link SendWindow}.
 */
class OutboxTests {

	private static final int LARGE = 61 * 1024;

	private final SimulatedChannel channel = new SimulatedChannel(5);

	@BeforeEach
	void connect() throws Exception {
		this.channel.publish(1);
		this.channel.settle();
		this.channel.pass(SendWindow.CALL_INTERVAL_NANOS);
		this.channel.received.clear();
	}

	@Test
	void errorWhileSendingOneItemShouldNotAffectTheNextItem() throws Exception {
		this.channel.nextCallThrows = new Error("blocking call");
		assertThat(isDelivered(this.channel.publish(1))).isFalse();
		CompletableFuture<Receipt> next = this.channel.publish(1);
		this.channel.settle();
		assertThat(isDelivered(next)).isTrue();
		assertThat(this.channel.missed).isOne();
	}

	@Test
	void outboxShouldStillSendWhenLookingUpTrustedNodesFails() throws Exception {
		given(this.channel.cluster.getTrustedNodes()).willThrow(new Error("blocking call"));
		CompletableFuture<Receipt> receipt = this.channel.publish(1);
		this.channel.settle();
		assertThat(isDelivered(receipt)).isTrue();
	}

	@Test
	void whenOutboxIsIdleShouldSendAnItemAndRequestItsConfirmationImmediately() throws Exception {
		CompletableFuture<Receipt> receipt = this.channel.publish(1);
		this.channel.deliverOne();
		assertThat(isDelivered(receipt)).isTrue();
	}

	@Test
	void itemsPublishedAtIntervalsShouldBeSentSeparatelyButConfirmedTogether() throws Exception {
		this.channel.publish(1);
		this.channel.deliverAll();
		List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			this.channel.pass(2 * SendWindow.LINGER_NANOS);
			receipts.add(this.channel.publish(1));
			assertThat(this.channel.network).extracting(InTransit::isCall).containsExactly(false);
			this.channel.deliverAll();
		}
		this.channel.pass(2 * SendWindow.LINGER_NANOS);
		this.channel.deliverOne();
		assertThat(receipts).allMatch(OutboxTests::isDelivered);
	}

	@Test
	void outboxShouldBatchABurstOfItemsWithoutWaitingForConfirmation() throws Exception {
		IntStream.range(0, 4).forEach((i) -> this.channel.publish(1));
		this.channel.pass(SendWindow.LINGER_NANOS);
		assertThat(this.channel.network).extracting(InTransit::isCall).containsExactly(true, false);
		this.channel.deliverAll();
		assertThat(this.channel.received).containsExactly("2", "3", "4", "5");
	}

	@Test
	void outboxShouldRequestConfirmationImmediatelyWhenTheCallerAsksForIt() throws Exception {
		for (int i = 0; i < 3; i++) {
			CompletableFuture<Receipt> receipt = this.channel.publish(1);
			this.channel.outbox.confirmSoon();
			this.channel.deliverOne();
			assertThat(isDelivered(receipt)).isTrue();
		}
	}

	@Test
	void outboxShouldNotRequestConfirmationForItemsThatAlreadyFailed() {
		CompletableFuture<Receipt> receipt = this.channel.publish(1);
		this.channel.loseOne(CallException.Reason.NO_PROCESS);
		this.channel.outbox.confirmSoon();
		assertThat(isDelivered(receipt)).isFalse();
		assertThat(this.channel.network).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = { "NODE_DOWN", "NOT_RUNNING", "NO_PROCESS" })
	void lossShouldBeReportedWithoutAnotherItem(CallException.Reason reason) throws Exception {
		this.channel.publish(1);
		this.channel.loseOne(reason);
		this.channel.pass(Outbox.MIN_RETRY_NANOS);
		this.channel.deliverAll();
		assertThat(this.channel.missed).isOne();
		assertThat(this.channel.received).isEmpty();
		assertThat(this.channel.timerEntries()).isZero();
	}

	@ParameterizedTest
	@EnumSource(names = { "NODE_DOWN", "NOT_RUNNING", "NO_PROCESS" })
	void whenThereIsNoReceiverShouldSendNothingMore(CallException.Reason reason) {
		this.channel.publish(1);
		this.channel.loseOne(reason);
		this.channel.pass(Outbox.MAX_RETRY_NANOS);
		assertThat(this.channel.network).isEmpty();
	}

	@Test
	void reportThatKeepsFailingShouldBackOffUntilOneSucceeds() throws Exception {
		this.channel.publish(1);
		for (int factor : new int[] { 1, 2, 4, 8, 16, 16 }) {
			assertRetriedAfter(factor * Outbox.MIN_RETRY_NANOS);
		}
		this.channel.deliverAll();
		this.channel.pass(SendWindow.CALL_INTERVAL_NANOS);
		this.channel.publish(1);
		assertRetriedAfter(Outbox.MIN_RETRY_NANOS);
	}

	private void assertRetriedAfter(long nanos) {
		this.channel.loseOne(CallException.Reason.PROCESS_ENDED);
		this.channel.pass(nanos - 1);
		assertThat(this.channel.network).isEmpty();
		this.channel.pass(1);
		assertThat(this.channel.network).hasSize(1);
	}

	@Test
	void reportThatCrashesABeamReceiverShouldNotBeRepeated() {
		this.channel.beam = true;
		this.channel.publish(1);
		assertRetriedAfter(Outbox.MIN_RETRY_NANOS);
		this.channel.loseOne(CallException.Reason.PROCESS_ENDED);
		assertThat(this.channel.timerEntries()).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void otherExceptionShouldBeRetriedOnlyWhileTheNodeIsConnected(boolean connected) {
		given(this.channel.cluster.getConnected()).willReturn(connected ? Set.of(SimulatedChannel.NODE) : Set.of());
		this.channel.publish(1);
		this.channel.network.remove().response().completeExceptionally(new IllegalStateException("decorated"));
		assertThat(this.channel.timerEntries()).isEqualTo(connected ? 1 : 0);
	}

	@Test
	void stopShouldNotWaitForAReport() throws Exception {
		this.channel.publish(1);
		assertThat(this.channel.outbox.awaitEmpty(System.nanoTime())).isFalse();
		assertRetriedAfter(Outbox.MIN_RETRY_NANOS);
		assertThat(this.channel.outbox.awaitEmpty(System.nanoTime())).isTrue();
	}

	@Test
	void manyFailedItemsShouldShareOneTimerEntry() throws Exception {
		for (int i = 0; i < 100; i++) {
			this.channel.publish(1);
			this.channel.loseOne(CallException.Reason.QUEUE_FULL);
		}
		assertThat(this.channel.timerEntries()).isOne();
		this.channel.settle();
		assertThat(this.channel.missed).isEqualTo(100);
	}

	@Test
	void whenTheTimerHasStoppedShouldNotRepeatAFailedCall() {
		this.channel.shutDownTimer();
		this.channel.publish(1);
		this.channel.loseOne(CallException.Reason.QUEUE_FULL);
		assertThat(this.channel.network).isEmpty();
	}

	@Test
	void whenTheTimerHasStoppedShouldStillDeliverEveryItem() throws Exception {
		this.channel.shutDownTimer();
		List<CompletableFuture<Receipt>> receipts = List.of(this.channel.publish(1), this.channel.publish(1));
		this.channel.deliverAll();
		assertThat(receipts).allMatch(OutboxTests::isDelivered);
	}

	@Test
	void sendingShouldPauseWhenTooManyBatchesAreUnconfirmed() throws Exception {
		IntStream.range(0, 40).forEach((i) -> this.channel.publish(LARGE));
		this.channel.pass(SendWindow.CALL_INTERVAL_NANOS);
		assertThat(this.channel.network).hasSize(15);
		this.channel.deliverAll();
		assertThat(this.channel.received).hasSize(40);
	}

	@Test
	void whenTheClusterIsLargeShouldAllowFewerUnconfirmedBatches() {
		assertThat(IntStream.of(0, 5, 100, 300, 4000).map(SendWindow::limit)).containsExactly(16, 16, 5, 1, 1);
	}

	@Test
	void onlyTheItemsOfALostBatchShouldBeReportedAsLost() throws Exception {
		List<CompletableFuture<Receipt>> receipts = List.of(this.channel.publish(LARGE), this.channel.publish(LARGE),
				this.channel.publish(LARGE));
		this.channel.deliverOne();
		this.channel.loseOne(CallException.Reason.QUEUE_FULL);
		this.channel.settle();
		assertThat(receipts).map(OutboxTests::isDelivered).containsExactly(true, false, true);
		assertThat(this.channel.missed).isOne();
	}

	@Test
	void acceptedItemsShouldBeConfirmedEvenIfTheReceiverRefusesLaterItems() throws Exception {
		List<CompletableFuture<Receipt>> receipts = List.of(this.channel.publish(LARGE), this.channel.publish(LARGE),
				this.channel.publish(LARGE));
		this.channel.deliverOne();
		this.channel.deliverOne();
		this.channel.refusing = true;
		this.channel.settle();
		assertThat(receipts).map(OutboxTests::isDelivered).containsExactly(true, true, false);
	}

	@Test
	void refusalShouldNotBeADelivery() throws Exception {
		this.channel.handler = (message) -> Confirmation.write(0, ListTerm.EMPTY);
		this.channel.outbox.connected(0);
		CompletableFuture<Receipt> refused = this.channel.publish(1);
		this.channel.settle();
		this.channel.restartReceiver();
		CompletableFuture<Receipt> accepted = this.channel.publish(1);
		this.channel.settle();
		assertThat(List.of(refused, accepted)).map(OutboxTests::isDelivered).containsExactly(false, true);
		assertThat(this.channel.received).containsExactly("3");
	}

	@Test
	void outboxShouldKeepItemsInOrderAndReportEveryLossOnALossyNetwork() throws Exception {
		Random random = new Random(Seed.of(getClass()));
		for (int nodes : new int[] { 2, 2, 2, 100, 200, 300 }) {
			SimulatedChannel lossy = new SimulatedChannel(nodes);
			List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
			for (int step = 0; step < 3000; step++) {
				takeRandomStep(lossy, random, receipts);
			}
			lossy.settle();
			receipts.add(lossy.publish(1));
			lossy.settle();
			List<Integer> received = lossy.received.stream().map(Integer::valueOf).toList();
			assertThat(received).isSorted().doesNotHaveDuplicates().endsWith(receipts.size());
			assertThat(received.size() + lossy.missed).isEqualTo(receipts.size());
			assertThat(received).containsAll(IntStream.rangeClosed(1, receipts.size())
				.filter((number) -> isDelivered(receipts.get(number - 1)))
				.boxed()
				.toList());
		}
	}

	@Test
	void unconfirmedItemsShouldFailWhenTheReceiverRestarts() throws Exception {
		this.channel.publish(LARGE);
		CompletableFuture<Receipt> before = this.channel.publish(LARGE);
		this.channel.deliverAll();
		this.channel.restartReceiver();
		CompletableFuture<Receipt> after = this.channel.publish(LARGE);
		this.channel.settle();
		assertThat(List.of(before, after)).map(OutboxTests::isDelivered).containsExactly(false, true);
		assertThat(this.channel.missed).isOne();
	}

	private static void takeRandomStep(SimulatedChannel lossy, Random random, List<CompletableFuture<Receipt>> receipts)
			throws Exception {
		int choice = random.nextInt(100);
		if (choice < 40) {
			receipts.add(lossy.publish(random.nextBoolean() ? 1 : random.nextInt(16 * LARGE)));
		}
		else if (choice < 60) {
			lossy.pass(random.nextLong(3 * SendWindow.LINGER_NANOS));
		}
		else if (choice < 65) {
			lossy.outbox.confirmSoon();
		}
		else if (choice < 68 && !lossy.network.isEmpty()) {
			lossy.loseOne(random.nextBoolean() ? CallException.Reason.TIMED_OUT : CallException.Reason.NODE_DOWN);
		}
		else if (!lossy.network.isEmpty()) {
			lossy.deliverOne();
		}
	}

	private static boolean isDelivered(CompletableFuture<Receipt> receipt) {
		assertThat(receipt).isCompleted();
		return receipt.join().unreachable().isEmpty();
	}

}
