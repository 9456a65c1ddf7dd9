package io.macula.gossip.contract.transaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.cache.Changes;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.reactive.TransactionalEventPublisher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests events and evictions for each {@link Ending} of a transaction. An event is
 * published just when Spring calls a {@code @TransactionalEventListener}. An eviction is
 * sent once, whatever the outcome. The starter logs no warning.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class TransactionEndingContractTests {

	private final Cluster cluster = Cluster.inMemory();

	private final Database database = new Database();

	private ApplicationContext sender;

	private ApplicationContext receiver;

	@BeforeAll
	void start() {
		this.sender = this.cluster.start(Shop.class, this.cluster::control, "macula.gossip.cache.names=purchases");
		this.receiver = this.cluster.start(Shop.class, this.cluster::control, "macula.gossip.cache.names=purchases");
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.database.close();
	}

	Stream<Arguments> endings() {
		return Stream.of(Access.values())
			.flatMap((access) -> Stream.of(Ending.values())
				.filter((ending) -> ending != Ending.INVALID_ENTITY || access == Access.JPA)
				.filter((ending) -> ending != Ending.CANCELLATION || access == Access.R2DBC)
				.map((ending) -> Arguments.of(access, ending)));
	}

	@ParameterizedTest
	@MethodSource("endings")
	void eventShouldBePublishedJustWhenSpringCallsItsListener(Access access, Ending ending, CapturedOutput output) {
		ClusterEventPublisher events = this.sender.getBean(ClusterEventPublisher.class);
		Bought event = new Bought(UUID.randomUUID());
		List<CompletableFuture<PublishResult>> futures = new ArrayList<>();
		run(access, ending, () -> {
			this.sender.publishEvent(event.id());
			futures.add(events.publishAfterCommit(event));
		}, () -> new TransactionalEventPublisher(this.sender).publishEvent(event.id())
			.then(this.sender.getBean(ReactiveClusterEventPublisher.class).publishAfterCommit(event)));
		int calls = Collections.frequency(received(this.sender), event.id());
		// Spring skips its listener after a reactive callback has failed
		if (access != Access.R2DBC || ending != Ending.FAILED_CALLBACK) {
			assertThat(calls).as("calls of Spring's listener").isEqualTo(ending.storesRow() ? 1 : 0);
		}
		Bought marker = new Bought(UUID.randomUUID());
		events.publish(marker);
		Awaitility.await().until(() -> received(this.receiver).contains(marker));
		this.cluster.settle();
		assertThat(received(this.receiver)).filteredOn(event::equals).as("remote events").hasSize(calls);
		assertThat(received(this.sender)).filteredOn(event::equals).as("local events").hasSize(calls);
		assertThat(futures).allMatch((future) -> future.isCancelled() == (calls == 0));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("endings")
	void evictionShouldBeSentOnceWhenTheTransactionEnds(Access access, Ending ending, CapturedOutput output) {
		Shop shop = this.sender.getBean(Shop.class);
		UUID key = UUID.randomUUID();
		cache(this.receiver).put(key, "old");
		long before = Changes.sent(this.sender);
		AtomicLong inside = new AtomicLong(-1);
		Runnable meanwhile = () -> {
			cache(this.sender).put(key, "old");
			inside.set(Changes.sent(this.sender) - before);
		};
		run(access, ending, () -> {
			shop.evict(key);
			meanwhile.run();
		}, () -> shop.evictLater(key)
			.then(new TransactionalEventPublisher(this.sender).publishEvent(key))
			.then(Mono.fromRunnable(meanwhile)));
		assertThat(inside).as("evictions sent inside the transaction").hasValue(0);
		assertThat(Changes.sent(this.sender) - before).as("evictions sent").isOne();
		assertThat(cache(this.sender).get(key)).isNull();
		Awaitility.await().until(() -> cache(this.receiver).get(key) == null);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void entryThatIsReadDuringAReactiveCallbackShouldBeEvicted() {
		UUID key = UUID.randomUUID();
		List<Cache> caches = List.of(cache(this.sender), cache(this.receiver));
		this.database.withR2dbc(Ending.COMMIT,
				this.sender.getBean(Shop.class).evictLater(key).then(Database.afterCommit(() -> {
					this.cluster.settle();
					caches.forEach((cache) -> cache.put(key, "old"));
				})));
		assertThat(this.database.takeRow()).isTrue();
		Awaitility.await().untilAsserted(() -> assertThat(caches).allMatch((cache) -> cache.get(key) == null));
	}

	private void run(Access access, Ending ending, Runnable work, Supplier<Mono<Void>> reactiveWork) {
		Throwable failure = catchThrowable(() -> {
			switch (access) {
				case JDBC -> this.database.withJdbc(ending, work);
				case JPA -> this.database.withJpa(ending, work);
				case R2DBC -> this.database.withR2dbc(ending, Mono.defer(reactiveWork));
			}
		});
		assertThat(this.database.takeRow()).as("the row is stored").isEqualTo(ending.storesRow());
		assertThat(failure == null).as("the caller gets no exception (%s)", failure)
			.isEqualTo(ending == Ending.COMMIT || ending == Ending.CANCELLATION);
	}

	private static List<Object> received(ApplicationContext instance) {
		return instance.getBean(Shop.class).received();
	}

	private static Cache cache(ApplicationContext instance) {
		return instance.getBean(CacheManager.class).getCache("purchases");
	}

	enum Access {

		JDBC, JPA, R2DBC

	}

	@ClusterEvent("bought")
	record Bought(UUID id) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	@EnableTransactionManagement
	static class Shop {

		private final List<Object> received = new CopyOnWriteArrayList<>();

		List<Object> received() {
			return this.received;
		}

		@TransactionalEventListener
		void committed(UUID id) {
			this.received.add(id);
		}

		@EventListener
		void bought(Bought event) {
			this.received.add(event);
		}

		@CacheEvict("purchases")
		void evict(UUID key) {
		}

		@CacheEvict("purchases")
		Mono<Void> evictLater(UUID key) {
			return Mono.empty();
		}

	}

}
