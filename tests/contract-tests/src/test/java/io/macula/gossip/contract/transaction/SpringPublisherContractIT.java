package io.macula.gossip.contract.transaction;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.event.GossipEventAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionalEventPublisher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests a cluster event that is given to Spring's own publisher. Local listeners run as
 * in plain Spring, and the other instances get it once, after the commit.
 */
class SpringPublisherContractIT {

	private final Cluster cluster = Cluster.inMemory();

	private final Database database = new Database();

	private final ApplicationContext sender = start();

	private final ApplicationContext receiver = start();

	@AfterEach
	void close() {
		this.cluster.close();
		this.database.close();
	}

	@Test
	void eachPublicationOfOneObjectShouldArriveOnce() {
		Sold event = new Sold("book");
		this.sender.publishEvent(event);
		assertThat(items(this.sender)).containsExactly("book");
		this.sender.publishEvent(event);
		assertThat(arrived()).containsExactly("book", "book");
		assertThat(items(this.sender)).containsExactly("book", "book");
	}

	@ParameterizedTest
	@EnumSource(names = { "COMMIT", "EXCEPTION", "DATABASE_CONSTRAINT" })
	void eventShouldArriveAfterItsRowIsStored(Ending ending) {
		catchThrowable(() -> this.database.withJdbc(ending, () -> {
			this.sender.publishEvent(new Sold("book"));
			this.sender.getBean(Shop.class).items.addAll(arrived());
		}));
		assertThat(items(this.sender)).containsExactly("book");
		assertThat(arrived()).hasSize(this.database.takeRow() ? 1 : 0);
	}

	@ParameterizedTest
	@EnumSource(names = { "COMMIT", "EXCEPTION" })
	void eventOfAReactiveTransactionShouldArriveIfItsRowIsStored(Ending ending) {
		catchThrowable(() -> this.database
			.withR2dbc(ending, new TransactionalEventPublisher(this.sender).publishEvent(new Sold("book")))
			.block());
		assertThat(items(this.sender)).containsExactly("book");
		assertThat(arrived()).hasSize(this.database.takeRow() ? 1 : 0);
	}

	@Test
	void listenerThatPublishesItsEventAgainShouldSendNothing() {
		this.sender.publishEvent(new Sold("again"));
		assertThat(arrived()).containsExactly("again", "again");
		assertThat(items(this.sender)).containsExactly("again", "again");
	}

	@Test
	void receivedEventThatAnotherThreadPublishesAgainShouldNotReturn() {
		this.sender.publishEvent(new Sold("elsewhere"));
		assertThat(arrived()).containsExactly("elsewhere", "elsewhere");
		assertThat(items(this.sender)).containsExactly("elsewhere");
	}

	@Test
	void eventOfAChildContextShouldArriveOnce() {
		new ApplicationContextRunner().withParent(this.sender)
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipEventAutoConfiguration.class))
			.run((child) -> child.publishEvent(new Sold("book")));
		assertThat(arrived()).containsExactly("book");
	}

	private ApplicationContext start() {
		return this.cluster.start(Shop.class, (context) -> {
			this.cluster.control(context);
			context.registerBean(ReactiveTransactionManager.class, this.database::reactiveManager);
		}, "spring.application.name=shop");
	}

	private List<String> arrived() {
		this.cluster.settle();
		this.cluster.settle();
		return items(this.receiver);
	}

	private static List<String> items(ApplicationContext instance) {
		return instance.getBean(Shop.class).items;
	}

	@ClusterEvent("sold")
	record Sold(String item) {

	}

	@EnableAutoConfiguration
	static class Shop {

		final List<String> items = new CopyOnWriteArrayList<>();

		@Autowired
		private ApplicationEventPublisher events;

		@EventListener
		void sold(Sold event) {
			this.items.add(event.item());
			if (this.items.equals(List.of("again"))) {
				this.events.publishEvent(event);
			}
		}

		@EventListener(condition = "!#root.event.local && #root.event.payload.item() == 'elsewhere'")
		void forward(ClusterEventEnvelope<Sold> envelope) {
			CompletableFuture.runAsync(() -> this.events.publishEvent(envelope.getPayload())).join();
		}

	}

}
