package io.macula.gossip.contract.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalEventPublisher;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests events and evictions for each {@link Ending} of a transaction. An event is
 * published if the row is stored, unless a reactive {@code afterCommit} callback fails.
 * An eviction is sent when the transaction ends, whatever the outcome, and also before a
 * reactive transaction's {@code afterCommit} callbacks. The starter logs no warning.
 */
class TransactionEndingContractIT extends AbstractTransactionContract {

	Stream<Arguments> endings() {
		return Stream.of(Access.values())
			.flatMap((access) -> Stream.of(Ending.values())
				.filter((ending) -> ending != Ending.INVALID_ENTITY || access == Access.JPA)
				.filter((ending) -> ending != Ending.CANCELLATION || access == Access.R2DBC)
				.map((ending) -> Arguments.of(access, ending)));
	}

	@ParameterizedTest
	@MethodSource("endings")
	void eventShouldBePublishedIfTheRowIsStored(Access access, Ending ending, CapturedOutput output) {
		ClusterEventPublisher events = this.sender.getBean(ClusterEventPublisher.class);
		Bought event = new Bought(UUID.randomUUID());
		List<CompletableFuture<PublishResult>> futures = new ArrayList<>();
		run(access, ending, () -> futures.add(events.publishAfterCommit(event)),
				() -> this.sender.getBean(ReactiveClusterEventPublisher.class).publishAfterCommit(event));
		// Spring reports no end after a reactive callback has failed
		assertPublished(event, futures,
				ending.storesRow() && (access != Access.R2DBC || ending != Ending.FAILED_CALLBACK));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("endings")
	void evictionShouldBeSentWhenTheTransactionEnds(Access access, Ending ending, CapturedOutput output) {
		Shop shop = this.sender.getBean(Shop.class);
		UUID key = UUID.randomUUID();
		cache(this.receiver).putIfAbsent(key, "old");
		long before = Broadcasts.evictionsSent(this.sender);
		AtomicLong inside = new AtomicLong(-1);
		Runnable meanwhile = () -> {
			cache(this.sender).putIfAbsent(key, "old");
			inside.set(Broadcasts.evictionsSent(this.sender) - before);
		};
		run(access, ending, () -> {
			shop.evict(key);
			meanwhile.run();
		}, () -> shop.evictLater(key)
			.then(new TransactionalEventPublisher(this.sender).publishEvent(key))
			.then(Mono.fromRunnable(meanwhile)));
		assertThat(inside).as("evictions sent inside the transaction").hasValue(0);
		assertThat(Broadcasts.evictionsSent(this.sender) - before).as("evictions sent").isOne();
		assertThat(cache(this.sender).get(key)).isNull();
		Awaitility.await().until(() -> cache(this.receiver).get(key) == null);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rollbackToASavepointShouldCancelOnlyTheEventsSinceThen(boolean eventBefore) {
		TransactionTemplate nested = new TransactionTemplate(this.database.manager(Access.JDBC));
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		Map<Bought, CompletableFuture<PublishResult>> futures = new HashMap<>();
		Runnable publish = () -> {
			Bought event = new Bought(UUID.randomUUID());
			this.database.addReceipt(event.id());
			futures.put(event, this.sender.getBean(ClusterEventPublisher.class).publishAfterCommit(event));
		};
		nested.executeWithoutResult((transaction) -> {
			if (eventBefore) {
				publish.run();
				nested.executeWithoutResult((kept) -> publish.run());
			}
			nested.executeWithoutResult((undone) -> {
				publish.run();
				nested.executeWithoutResult((inner) -> publish.run());
				undone.setRollbackOnly();
			});
			nested.executeWithoutResult((kept) -> {
				publish.run();
				Object savepoint = kept.createSavepoint();
				publish.run();
				kept.rollbackToSavepoint(savepoint);
				publish.run();
			});
		});
		assertThat(futures.keySet()).filteredOn((event) -> !this.database.hasReceipt(event.id())).hasSize(3);
		futures
			.forEach((event, future) -> assertPublished(event, List.of(future), this.database.hasReceipt(event.id())));
	}

	@Test
	void evictionShouldBeSentAfterARollbackToASavepoint() {
		TransactionTemplate nested = new TransactionTemplate(this.database.manager(Access.JDBC));
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		UUID key = UUID.randomUUID();
		long before = Broadcasts.evictionsSent(this.sender);
		nested.executeWithoutResult((transaction) -> nested.executeWithoutResult((undone) -> {
			this.sender.getBean(Shop.class).evict(key);
			undone.setRollbackOnly();
		}));
		assertThat(Broadcasts.evictionsSent(this.sender) - before).as("evictions sent").isOne();
	}

	@Test
	void entryThatIsReadDuringAReactiveCallbackShouldBeEvicted() {
		UUID key = UUID.randomUUID();
		List<Cache> caches = List.of(cache(this.sender), cache(this.receiver));
		this.database
			.withR2dbc(Ending.COMMIT, this.sender.getBean(Shop.class).evictLater(key).then(Database.afterCommit(() -> {
				this.cluster.settle();
				caches.forEach((cache) -> cache.putIfAbsent(key, "old"));
			})))
			.block();
		assertThat(this.database.takeRow()).isTrue();
		Awaitility.await().untilAsserted(() -> assertThat(caches).allMatch((cache) -> cache.get(key) == null));
	}

	@Test
	void blockingPublisherShouldRefuseAnEventInAReactiveTransaction() {
		try (Cluster own = Cluster.inMemory()) {
			ApplicationContext context = own.start(Shop.class,
					(beans) -> beans.registerBean(R2dbcTransactionManager.class, this.database::reactiveManager));
			Runnable publish = () -> context.getBean(ClusterEventPublisher.class)
				.publishAfterCommit(new Bought(UUID.randomUUID()));
			assertThatIllegalStateException()
				.isThrownBy(this.database.withR2dbc(Ending.EXCEPTION, Mono.fromRunnable(publish))::block)
				.withMessageContainingAll("ReactiveClusterEventPublisher", "or publish");
			assertThat(context.getBean(Shop.class).received()).isEmpty();
			this.database.withJdbc(Ending.COMMIT, publish);
			assertThat(this.database.takeRow()).isTrue();
			Awaitility.await().until(() -> context.getBean(Shop.class).received().size() == 1);
		}
	}

	private void run(Access access, Ending ending, Runnable work, Supplier<Mono<Void>> reactiveWork) {
		Throwable failure = catchThrowable(() -> {
			switch (access) {
				case JDBC -> this.database.withJdbc(ending, work);
				case JPA -> this.database.withJpa(ending, work);
				case R2DBC -> this.database.withR2dbc(ending, Mono.defer(reactiveWork)).block();
			}
		});
		assertThat(this.database.takeRow()).as("the row is stored").isEqualTo(ending.storesRow());
		assertThat(failure == null).as("the caller gets no exception (%s)", failure)
			.isEqualTo(ending == Ending.COMMIT || ending == Ending.CANCELLATION);
	}

	private static Cache cache(ApplicationContext instance) {
		return instance.getBean(CacheManager.class).getCache("purchases");
	}

}
