package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import io.macula.gossip.testing.TestTransactions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a listener sees each eviction that the event's sender made before it, or in
 * the method or transaction that published it. Events arrive in the order in which their
 * sender published them, whatever its threads.
 */
@ExtendWith(OutputCaptureExtension.class)
class EventOrderContractIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final Cluster cluster = Cluster.onLoopback();

	private static final AtomicInteger row = new AtomicInteger();

	private static ApplicationContext first;

	private static ApplicationContext second;

	private final Rows rows = first.getBean(Rows.class);

	private final ClusterEventPublisher events = first.getBean(ClusterEventPublisher.class);

	@BeforeAll
	static void start() {
		first = cluster.start(Shop.class, "macula.gossip.cache.names=rows");
		second = cluster.start(Shop.class, "macula.gossip.cache.names=rows");
		IntStream.range(0, 20_000).forEach((i) -> second.getBean(Rows.class).read(new Key("other" + i)));
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@ParameterizedTest
	@EnumSource
	void listenerShouldReadTheNewRow(Sender sender, CapturedOutput output) throws InterruptedException {
		for (int i = 0; i < 30; i++) {
			Changed event = new Changed(i % 2 == 0);
			List.of(first, second).forEach((context) -> context.getBean(Rows.class).read(event.key()));
			int changed = row.incrementAndGet();
			sender.send(this.rows, this.events, event);
			assertThat(List.of(readBy(first), readBy(second))).containsOnly(changed);
			// An eviction that is repeated must not make up for the next round's
			first.getBean(ClusterCaches.class).flush().join();
		}
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void readAfterFlushShouldSeeTheChange() {
		for (int i = 0; i < 50; i++) {
			Object key = new Changed(i % 2 == 0).key();
			second.getBean(Rows.class).read(key);
			int changed = row.incrementAndGet();
			this.rows.change(key, () -> {
			});
			assertThat(first.getBean(ClusterCaches.class).flush().join()).isEmpty();
			assertThat(second.getBean(Rows.class).read(key)).isEqualTo(changed);
		}
	}

	@ParameterizedTest
	@EnumSource
	void methodWhoseKeyIsItsResultShouldBeAbleToWaitForItsEvent(Wait wait, CapturedOutput output)
			throws InterruptedException {
		this.rows.changeByResult("b", () -> wait.stage.apply(this.events.publish(new Changed(false))).join());
		assertThat(List.of(readBy(first), readBy(second))).doesNotContainNull();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void methodThatWaitsForSomethingElseShouldNotSendItsEventEarly() throws InterruptedException {
		second.getBean(Rows.class).read("a");
		int changed = row.incrementAndGet();
		this.rows.changeByResult("a", () -> {
			this.events.publish(new Changed(false)).thenApply(PublishResult::delivered).thenAccept(List::size);
			new CompletableFuture<>().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
		});
		assertThat(readBy(first)).isNotNull();
		assertThat(readBy(second)).isEqualTo(changed);
	}

	@ParameterizedTest
	@EnumSource(names = { "AFTER_THE_METHOD", "IN_THE_METHOD", "KEY_FROM_THE_RESULT" })
	void eventsOfSeveralThreadsShouldArriveInTheOrderInWhichTheyWerePublished(Sender sender) {
		AtomicInteger next = new AtomicInteger();
		Runnable publish = () -> {
			synchronized (next) {
				this.events.publish(new Numbered(next.getAndIncrement(), ""));
			}
		};
		ExecutorService threads = Executors.newCachedThreadPool();
		Runnable twice = () -> {
			publish.run();
			CompletableFuture.runAsync(publish, threads).join();
		};
		Runnable change = switch (sender) {
			case KEY_FROM_THE_RESULT -> () -> this.rows.changeByResult("b", twice);
			case IN_THE_METHOD -> () -> this.rows.change("b", twice);
			default -> twice;
		};
		try {
			Stream
				.generate(() -> CompletableFuture.runAsync(() -> IntStream.range(0, 25).forEach((i) -> change.run()),
						threads))
				.limit(4)
				.toList()
				.forEach(CompletableFuture::join);
		}
		finally {
			threads.shutdown();
		}
		assertReceivedInOrder(second, 200);
	}

	@Test
	void whenTooMuchQueuesBehindADeferredEventShouldSendItAll(CapturedOutput output) {
		try (Cluster own = Cluster.inMemory()) {
			ApplicationContext sender = own.start(Shop.class, "macula.gossip.cache.names=rows");
			ApplicationContext receiver = own.start(Shop.class, "macula.gossip.cache.names=rows");
			ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);
			Broadcast channel = sender.getBean("gossipEventBroadcast", Broadcast.class);
			sender.getBean(Rows.class).changeByResult("b", () -> {
				IntStream.range(0, 5).forEach((i) -> events.publish(new Numbered(i, "x".repeat(1_000_000))));
				assertThat(channel.count()).as("events that have left the queue").isEqualTo(5);
			});
			assertReceivedInOrder(receiver, 5);
			assertThat(Warnings.in(output)).singleElement().asString().contains("#result");
		}
	}

	@Test
	void stopShouldSendADeferredEventAndThoseBehindIt() {
		try (Cluster own = Cluster.inMemory()) {
			ConfigurableApplicationContext sender = own.start(Shop.class, "macula.gossip.cache.names=rows");
			ApplicationContext receiver = own.start(Shop.class, "macula.gossip.cache.names=rows");
			ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);
			sender.getBean(Rows.class).changeByResult("b", () -> {
				events.publish(new Numbered(0, ""));
				CompletableFuture.runAsync(() -> {
					events.publish(new Numbered(1, ""));
					sender.close();
				}).join();
			});
			assertReceivedInOrder(receiver, 2);
		}
	}

	@Test
	void stuckEvictionShouldDelayOnlyOneEventAndBeNamedByFlush(CapturedOutput output) throws Exception {
		CompletableFuture<Integer> load = new CompletableFuture<>();
		CountDownLatch loading = new CountDownLatch(1);
		new Thread(() -> second.getBean(Rows.class).load("slow", () -> {
			loading.countDown();
			return load.join();
		})).start();
		loading.await();
		try {
			for (int i = 0; i < 10; i++) {
				this.rows.change("slow", () -> {
				});
				this.events.publish(new Changed(false), EventTarget.application("orders"));
			}
			BlockingQueue<Integer> reads = second.getBean(Shop.class).reads;
			Awaitility.await().atMost(TIMEOUT).until(() -> reads.size() == 10);
			assertThat(first.getBean(ClusterCaches.class).flush().join())
				.containsExactly(Cluster.service(second).getNodeName());
			assertThat(Warnings.in(output)).singleElement().asString().contains("slow load");
		}
		finally {
			load.complete(0);
			List.of(first, second).forEach((context) -> context.getBean(Shop.class).reads.clear());
			Awaitility.await().until(() -> first.getBean(ClusterCaches.class).flush().join().isEmpty());
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.application.name=billing", "macula.gossip.cache.names=",
			"macula.gossip.cache.names=others" })
	void receiverWithoutThoseCachesShouldWaitForNothing(String property, CapturedOutput output)
			throws InterruptedException {
		try (Cluster own = Cluster.onLoopback()) {
			ApplicationContext sender = own.start(Shop.class, "macula.gossip.cache.names=rows");
			ApplicationContext receiver = property.contains("names") ? own.start(Shop.class, property)
					: own.start(Shop.class, property, "macula.gossip.cache.names=rows");
			sender.getBean(ClusterCaches.class).clear("rows");
			sender.getBean(ClusterEventPublisher.class).publish(new Changed(false), EventTarget.all());
			assertThat(readBy(receiver)).isEqualTo(row.get());
			assertThat(output).doesNotContain("no longer wait");
		}
	}

	@Test
	void instanceThatRestartsUnderItsNameShouldNotWaitForItsPredecessorsEvictions(CapturedOutput output)
			throws InterruptedException {
		try (Cluster own = Cluster.onLoopback()) {
			String[] properties = { "macula.gossip.cache.names=rows", "macula.gossip.node-name=fixed@127.0.0.1" };
			ApplicationContext sender = own.start(Shop.class, properties[0]);
			ConfigurableApplicationContext before = own.start(Shop.class, properties);
			sender.getBean(ClusterCaches.class).clear("rows");
			sender.getBean(ClusterCaches.class).flush().join();
			before.close();
			own.awaitLinks();
			ApplicationContext after = own.start(Shop.class, properties);
			sender.getBean(ClusterEventPublisher.class).publish(new Changed(false));
			assertThat(readBy(after)).isEqualTo(row.get());
			assertThat(output).doesNotContain("no longer wait");
		}
	}

	private static void assertReceivedInOrder(ApplicationContext context, int count) {
		BlockingQueue<Integer> numbers = context.getBean(Shop.class).numbers;
		Awaitility.await().atMost(TIMEOUT).until(() -> numbers.size() >= count);
		List<Integer> received = new ArrayList<>();
		numbers.drainTo(received);
		assertThat(received).isEqualTo(IntStream.range(0, count).boxed().toList());
	}

	private static Integer readBy(ApplicationContext context) throws InterruptedException {
		return context.getBean(Shop.class).reads.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
	}

	enum Sender {

		AFTER_THE_METHOD, IN_THE_METHOD, TRANSACTION_AROUND_THE_METHOD, TRANSACTION_IN_THE_METHOD, KEY_FROM_THE_RESULT,
		OWN_CALLBACK, REACTIVE;

		void send(Rows rows, ClusterEventPublisher events, Changed event) {
			Runnable afterCommit = () -> events.publishAfterCommit(event);
			switch (this) {
				case AFTER_THE_METHOD -> {
					rows.change(event.key(), () -> {
					});
					events.publish(event);
				}
				case IN_THE_METHOD -> rows.change(event.key(), () -> events.publish(event));
				case TRANSACTION_AROUND_THE_METHOD ->
					TestTransactions.commit(() -> rows.change(event.key(), afterCommit));
				case TRANSACTION_IN_THE_METHOD -> rows.change(event.key(), () -> TestTransactions.commit(afterCommit));
				case KEY_FROM_THE_RESULT ->
					rows.changeByResult(event.key(), () -> TestTransactions.commit(afterCommit));
				case OWN_CALLBACK ->
					TestTransactions.commit(() -> rows.change(event.key(), () -> TransactionSynchronizationManager
						.registerSynchronization(new TransactionSynchronization() {

							@Override
							public void afterCommit() {
								events.publish(event);
							}

						})));
				case REACTIVE -> rows.changeLater(event.key(),
						first.getBean(ReactiveClusterEventPublisher.class)
							.publishAfterCommit(event)
							.then(Mono.delay(Duration.ofMillis(5))))
					.block();
			}
		}

	}

	enum Wait {

		THE_FUTURE((sent) -> sent), A_STAGE((sent) -> sent.thenApply(String::valueOf).thenApply(String::length)),
		ALL_OF(CompletableFuture::allOf), ALL_OF_A_STAGE((sent) -> CompletableFuture.allOf(sent.copy())),
		ANOTHER_FUTURES_STAGE((sent) -> CompletableFuture.completedFuture(1).thenCompose((one) -> sent));

		private final UnaryOperator<CompletableFuture<?>> stage;

		Wait(UnaryOperator<CompletableFuture<?>> stage) {
			this.stage = stage;
		}

	}

	@ClusterEvent("numbered")
	record Numbered(int number, String text) {
	}

	record Key(String name) {
	}

	@ClusterEvent("changed")
	record Changed(boolean recordKey) {

		Object key() {
			return this.recordKey ? new Key("a") : "a";
		}

	}

	static class Rows {

		@Cacheable(cacheNames = "rows", key = "#p0")
		int read(Object key) {
			return row.get();
		}

		@Cacheable(cacheNames = "rows", key = "#p0", sync = true)
		int load(Object key, IntSupplier load) {
			return load.getAsInt();
		}

		@CacheEvict(cacheNames = "rows", key = "#p0")
		void change(Object key, Runnable body) {
			body.run();
		}

		@CacheEvict(cacheNames = "rows", key = "#result")
		Object changeByResult(Object key, Runnable body) {
			body.run();
			return key;
		}

		@CacheEvict(cacheNames = "rows", key = "#p0")
		Mono<Long> changeLater(Object key, Mono<Long> body) {
			return body;
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Rows.class)
	static class Shop {

		final BlockingQueue<Integer> reads = new LinkedBlockingQueue<>();

		final BlockingQueue<Integer> numbers = new LinkedBlockingQueue<>();

		@Autowired
		private Rows rows;

		@EventListener
		void numbered(Numbered event) {
			this.numbers.add(event.number());
		}

		@EventListener
		void changed(Changed event) {
			this.reads.add(this.rows.read(event.key()));
		}

	}

}
