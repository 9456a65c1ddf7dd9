package io.macula.gossip.contract.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests {@code publishAfterCommit} in a service that is called from each {@link Place}.
 * The database decides: the event is published if the row of the service's transaction is
 * stored. A transaction that has ended, or that a second manager hides, does not hold the
 * event. The starter logs no warning.
 */
class TransactionPlaceContractIT extends AbstractTransactionContract {

	private final Database second = new Database();

	@AfterAll
	void closeSecond() {
		this.second.close();
	}

	Stream<Arguments> calls() {
		return Stream.of(Ending.COMMIT, Ending.EXCEPTION)
			.flatMap((ending) -> rows(ending, (place) -> true, Call.values()));
	}

	Stream<Arguments> failedCommits() {
		return rows(Ending.LOST_CONNECTION, Place::seesTransaction, Call.PLAIN, Call.REQUIRED);
	}

	Stream<Arguments> failingServices() {
		return rows(
				Ending.COMMIT, (place) -> place == Place.AFTER_COMPLETION_CALLBACK
						|| place == Place.AFTER_COMMIT_LISTENER || place == Place.UNSYNCHRONIZED_MANAGER_INSIDE,
				Call.REQUIRED, Call.REQUIRES_NEW);
	}

	private static Stream<Arguments> rows(Ending ending, Predicate<Place> places, Call... calls) {
		return Stream.of(Access.values())
			.flatMap((access) -> Stream.of(Place.values())
				.filter(places.and((place) -> place.existsWith(access) && place.isReachedWith(ending)))
				.flatMap((place) -> Stream.of(calls).map((call) -> Arguments.of(access, place, call, ending))));
	}

	@ParameterizedTest(name = "{0} {1} {2} {3}")
	@MethodSource({ "calls", "failedCommits" })
	void eventShouldFollowTheStoredRow(Access access, Place place, Call call, Ending ending, CapturedOutput output) {
		Service service = new Service(access, call, false);
		Throwable failure = catchThrowable(() -> run(service, place, ending));
		boolean stored = this.database.takeRow();
		assertThat(stored).as("the row is stored").isEqualTo(ending.storesRow());
		assertThat(failure == null).as("the caller gets no exception (%s)", failure).isEqualTo(stored);
		assertThat(service.calls).as("calls of publishAfterCommit").hasValue(1);
		if (call == Call.REQUIRES_NEW) {
			assertThat(this.database.hasReceipt(service.event.id())).as("the service's own row is stored").isTrue();
		}
		assertPublished(service.event, service.futures,
				stored || call == Call.REQUIRES_NEW || !place.seesTransaction());
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest(name = "{0} {1} {2} {3}")
	@MethodSource("failingServices")
	void whenTheServiceThrowsShouldPublishNothing(Access access, Place place, Call call, Ending ending) {
		Service service = new Service(access, call, true);
		catchThrowable(() -> run(service, place, ending));
		this.database.takeRow();
		assertThat(service.calls).as("calls of publishAfterCommit").hasValue(1);
		assertPublished(service.event, service.futures, false);
	}

	private void run(Service service, Place place, Ending ending) {
		switch (service.access) {
			case JDBC -> run(place, (body) -> this.database.withJdbc(ending, body), service::call);
			case JPA -> run(place, (body) -> this.database.withJpa(ending, body), service::call);
			case R2DBC -> runReactive(place, ending, service.callLater()).block();
		}
	}

	private void run(Place place, Consumer<Runnable> transaction, Runnable service) {
		switch (place) {
			case BODY -> transaction.accept(service);
			case BEFORE_COMMIT_LISTENER, AFTER_COMMIT_LISTENER, AFTER_ROLLBACK_LISTENER, AFTER_COMPLETION_LISTENER ->
				transaction.accept(() -> this.sender.publishEvent(new ListenerWork(place, service)));
			case SECOND_MANAGER_INSIDE, UNSYNCHRONIZED_MANAGER_INSIDE ->
				transaction.accept(() -> inSecond(place, service));
			case SECOND_MANAGER_OUTSIDE, UNSYNCHRONIZED_MANAGER_OUTSIDE ->
				inSecond(place, () -> transaction.accept(service));
			default -> transaction.accept(() -> Callbacks.register(place, service));
		}
	}

	private void inSecond(Place place, Runnable work) {
		AbstractPlatformTransactionManager manager = this.second.manager(Access.JDBC);
		if (place == Place.UNSYNCHRONIZED_MANAGER_INSIDE || place == Place.UNSYNCHRONIZED_MANAGER_OUTSIDE) {
			manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
		}
		new TransactionTemplate(manager).executeWithoutResult((status) -> work.run());
	}

	private Mono<Void> runReactive(Place place, Ending ending, Mono<Void> service) {
		TransactionalOperator second = TransactionalOperator.create(this.second.reactiveManager());
		return switch (place) {
			case BODY -> this.database.withR2dbc(ending, service);
			case SECOND_MANAGER_INSIDE -> this.database.withR2dbc(ending, second.transactional(service));
			case SECOND_MANAGER_OUTSIDE -> second.transactional(this.database.withR2dbc(ending, service));
			default -> this.database.withR2dbc(ending, Callbacks.register(place, service));
		};
	}

	/**
	 * The service's transaction attribute.
	 */
	enum Call {

		PLAIN, REQUIRED, READ_ONLY, SUPPORTS, REQUIRES_NEW;

		TransactionDefinition definition() {
			DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
			definition.setPropagationBehaviorName("PROPAGATION_" + ((this == READ_ONLY) ? REQUIRED : this));
			definition.setReadOnly(this == READ_ONLY);
			return definition;
		}

	}

	/**
	 * Publishes one event. In a transaction of its own, it also stores a row.
	 */
	private final class Service {

		private final Database database = TransactionPlaceContractIT.this.database;

		private final ApplicationContext context = TransactionPlaceContractIT.this.sender;

		private final Bought event = new Bought(UUID.randomUUID());

		private final List<CompletableFuture<PublishResult>> futures = new ArrayList<>();

		private final AtomicInteger calls = new AtomicInteger();

		private final Access access;

		private final Call call;

		private final boolean fails;

		Service(Access access, Call call, boolean fails) {
			this.access = access;
			this.call = call;
			this.fails = fails;
		}

		void call() {
			TransactionOperations transaction = (this.call == Call.PLAIN) ? TransactionOperations.withoutTransaction()
					: new TransactionTemplate(this.database.manager(this.access), this.call.definition());
			transaction.executeWithoutResult((status) -> {
				if (this.call == Call.REQUIRES_NEW) {
					this.database.addReceipt(this.event.id());
				}
				this.futures.add(this.context.getBean(ClusterEventPublisher.class).publishAfterCommit(this.event));
				finish();
			});
		}

		Mono<Void> callLater() {
			Mono<Void> store = (this.call == Call.REQUIRES_NEW) ? this.database.addReceiptLater(this.event.id())
					: Mono.empty();
			Mono<Void> work = store
				.then(this.context.getBean(ReactiveClusterEventPublisher.class).publishAfterCommit(this.event))
				.then(Mono.fromRunnable(this::finish));
			return (this.call == Call.PLAIN) ? work
					: TransactionalOperator.create(this.database.reactiveManager(), this.call.definition())
						.transactional(work);
		}

		private void finish() {
			this.calls.incrementAndGet();
			if (this.fails) {
				Database.fail();
			}
		}

	}

}
