package io.macula.gossip.contract.transaction;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Provides a database and two instances, of which one publishes and evicts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class AbstractTransactionContract {

	final Cluster cluster = Cluster.inMemory();

	final Database database = new Database();

	ApplicationContext sender;

	ApplicationContext receiver;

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

	void assertPublished(Bought event, List<CompletableFuture<PublishResult>> futures, boolean published) {
		Bought marker = new Bought(UUID.randomUUID());
		this.sender.getBean(ClusterEventPublisher.class).publish(marker);
		Awaitility.await().until(() -> received(this.receiver).contains(marker));
		this.cluster.settle();
		assertThat(received(this.receiver)).filteredOn(event::equals).as("remote events").hasSize(published ? 1 : 0);
		assertThat(received(this.sender)).filteredOn(event::equals).as("local events").hasSize(published ? 1 : 0);
		assertThat(futures).allMatch((future) -> future.isCancelled() != published);
	}

	private static List<Bought> received(ApplicationContext instance) {
		return instance.getBean(Shop.class).received();
	}

	@ClusterEvent("bought")
	record Bought(UUID id) {
	}

	/**
	 * A local event that asks one of the transactional listeners to do some work.
	 */
	record ListenerWork(Place place, Runnable work) {

		void at(Place reached) {
			if (reached == this.place) {
				this.work.run();
			}
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@EnableTransactionManagement
	static class Shop {

		private final List<Bought> received = new CopyOnWriteArrayList<>();

		List<Bought> received() {
			return this.received;
		}

		@TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
		void beforeCommit(ListenerWork work) {
			work.at(Place.BEFORE_COMMIT_LISTENER);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
		void afterCommit(ListenerWork work) {
			work.at(Place.AFTER_COMMIT_LISTENER);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
		void afterRollback(ListenerWork work) {
			work.at(Place.AFTER_ROLLBACK_LISTENER);
		}

		@TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
		void afterCompletion(ListenerWork work) {
			work.at(Place.AFTER_COMPLETION_LISTENER);
		}

		/**
		 * Gives an evicting transaction a listener's synchronization.
		 */
		@TransactionalEventListener
		void evicted(UUID key) {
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
