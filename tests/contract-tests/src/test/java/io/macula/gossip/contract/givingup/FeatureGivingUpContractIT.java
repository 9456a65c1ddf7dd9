package io.macula.gossip.contract.givingup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.Garbage;
import io.macula.gossip.testing.GivingUp;
import io.macula.gossip.testing.TestTransactions;
import io.r2dbc.h2.H2ConnectionFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the results of events, jobs and discovery that a caller gives up. The starter
 * keeps nothing of them, and the next operation works. Giving up withdraws no event,
 * unless it rolls back the transaction.
 */
class FeatureGivingUpContractIT {

	private static final Cluster cluster = Cluster.onLoopback();

	private static final String[] PROPERTIES = { "spring.cloud.discovery.enabled=true",
			"macula.gossip.discovery.port=8081" };

	private static ApplicationContext first;

	private static ApplicationContext second;

	private final Garbage garbage = new Garbage();

	private final ClusterEventPublisher events = first.getBean(ClusterEventPublisher.class);

	private final List<String> received = second.getBean(Shop.class).received;

	@BeforeAll
	static void start() {
		first = cluster.startCandidate(Shop.class, (beans) -> {
		}, PROPERTIES);
		second = cluster.startCandidate(Shop.class, (beans) -> {
		}, PROPERTIES);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@BeforeEach
	void forgetEvents() {
		this.received.clear();
	}

	@ParameterizedTest
	@EnumSource
	void publishShouldDeliverTheEventAndReleaseItsFuture(GivingUp way) {
		way.end(this.garbage.add(this.events.publish(this.garbage.add(new Note("given up")))));
		assertNextEventFollows("given up");
	}

	@ParameterizedTest
	@EnumSource
	void publishAfterCommitShouldDeliverTheEventAndReleaseItsFuture(GivingUp way) {
		TestTransactions.commit(() -> Results.giveUp(way,
				this.garbage.add(this.events.publishAfterCommit(this.garbage.add(new Note("given up"))))));
		assertNextEventFollows("given up");
	}

	@ParameterizedTest
	@EnumSource
	void reactivePublishAfterCommitShouldDropTheEventWithItsTransaction(GivingUp way) {
		TransactionalOperator transaction = TransactionalOperator
			.create(new R2dbcTransactionManager(H2ConnectionFactory.inMemory("giving-up-" + way)));
		Results.giveUp(way,
				first.getBean(ReactiveClusterEventPublisher.class)
					.publishAfterCommit(this.garbage.add(new Note("rolled back")))
					.then(Mono.never())
					.as(transaction::transactional));
		assertNextEventFollows();
	}

	private void assertNextEventFollows(String... earlier) {
		assertThat(this.events.publish(new Note("next")).join().delivered()).hasSize(1);
		Awaitility.await().until(() -> this.received.contains("next"));
		assertThat(this.received).isEqualTo(Stream.concat(Stream.of(earlier), Stream.of("next")).toList());
		this.garbage.assertCollected();
	}

	@ParameterizedTest
	@EnumSource
	void jobShouldEndSoThatTheNextLeaderRunsIt(GivingUp way) {
		ApplicationContext leader = first.getBean(Leadership.class).isLeader() ? first : second;
		ApplicationContext follower = (leader == first) ? second : first;
		Jobs jobs = leader.getBean(Jobs.class);
		Results.giveUp(way, jobs.one(this.garbage.add(new CompletableFuture<>())));
		Results.giveUp(way, jobs.many(this.garbage.add(new CompletableFuture<>())));
		this.garbage.assertCollected();
		Candidates.awaitQueued(follower.getBean(Leadership.class));
		leader.getBean(Leadership.class).yield();
		Jobs next = follower.getBean(Jobs.class);
		for (Function<CompletableFuture<String>, Object> job : List
			.<Function<CompletableFuture<String>, Object>>of(next::one, next::many)) {
			Awaitility.await()
				.atMost(Results.TIMEOUT)
				.until(() -> "done".equals(Results.valueOf(job.apply(CompletableFuture.completedFuture("done")))));
		}
	}

	@Test
	void lookUpDuringStartUpShouldStopWaiting() {
		try (Cluster alone = Cluster.onLoopback()) {
			ApplicationContext application = alone.start(Caller.class,
					(beans) -> beans.registerBean(ApplicationRunner.class,
							() -> (arguments) -> giveUpLookUps(beans.getBean(ReactiveDiscoveryClient.class))),
					"spring.cloud.discovery.enabled=true", "macula.gossip.discovery.port=8081",
					"macula.gossip.interval=30s");
			assertThat(application.getBean(ReactiveDiscoveryClient.class).getInstances("orders").count().block())
				.isOne();
		}
	}

	private void giveUpLookUps(ReactiveDiscoveryClient discovery) {
		for (GivingUp way : GivingUp.values()) {
			Results.giveUp(way, discovery.getInstances(this.garbage.add("missing-" + way.ordinal())));
			// The list of services never waits
			Results.giveUp(way, this.garbage.add(discovery.getServices()).thenMany(Flux.never()));
		}
		this.garbage.assertCollected();
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	static class Jobs {

		@LeaderOnly
		Mono<String> one(CompletableFuture<String> work) {
			return Mono.fromFuture(work);
		}

		@LeaderOnly
		Flux<String> many(CompletableFuture<String> work) {
			return Mono.fromFuture(work).flux();
		}

	}

	@EnableAutoConfiguration
	static class Caller {

	}

	@EnableAutoConfiguration
	@Import(Jobs.class)
	static class Shop {

		final List<String> received = new CopyOnWriteArrayList<>();

		@EventListener
		void note(Note note) {
			this.received.add(note.text());
		}

	}

}
