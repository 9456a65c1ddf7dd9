package io.macula.gossip.integration.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for cluster events in applications with Hibernate. Each instance has its own
 * database, and only one connection to it.
 */
@ExtendWith(OutputCaptureExtension.class)
class TransactionalEventIT {

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void listenersShouldBeAbleToWriteToTheDatabaseWhenAnEventIsPublishedAfterCommit(CapturedOutput output) {
		ApplicationContext sender = start();
		ApplicationContext other = start();
		sender.getBean(Orders.class).place("after-commit");
		sender.getBean(Orders.class).placeThroughALocalEvent("from-a-listener");
		assertThatIllegalStateException().isThrownBy(() -> sender.getBean(Orders.class).fail("rolled-back"));
		for (ApplicationContext instance : List.of(sender, other)) {
			Awaitility.await()
				.untilAsserted(() -> assertThat(
						instance.getBean(JdbcTemplate.class).queryForList("select id from invoice", String.class))
					.containsExactlyInAnyOrder("after-commit", "from-a-listener"));
			Awaitility.await().until(() -> instance.getBean(Orders.class).fallbacks().size() == 2);
		}
		assertThat(output.getOut()).containsPattern("WARN.*Orders.neverRuns.*fallbackExecution")
			.containsPattern("WARN.*Orders.module.*incomplete publication. Replace @ApplicationModuleListener")
			.doesNotContain("Orders.fallback ", "Orders.forward");
	}

	private ApplicationContext start() {
		return this.cluster.start("orders", Orders.class,
				"spring.autoconfigure.exclude=org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
				"spring.datasource.hikari.maximum-pool-size=1");
	}

	@ClusterEvent("order-placed")
	record OrderPlaced(String id) {
	}

	record LocalOrder(String id) {
	}

	@Entity(name = "Invoice")
	static class Invoice {

		@Id
		private String id;

	}

	@EnableAutoConfiguration
	static class Orders {

		private final List<OrderPlaced> fallbacks = new CopyOnWriteArrayList<>();

		@Autowired
		private ClusterEventPublisher events;

		@Autowired
		private ApplicationEventPublisher local;

		@PersistenceContext
		private EntityManager entities;

		List<OrderPlaced> fallbacks() {
			return this.fallbacks;
		}

		@Transactional
		void place(String id) {
			this.events.publishAfterCommit(new OrderPlaced(id));
		}

		@Transactional
		void fail(String id) {
			place(id);
			throw new IllegalStateException();
		}

		@Transactional
		void placeThroughALocalEvent(String id) {
			this.local.publishEvent(new LocalOrder(id));
		}

		@TransactionalEventListener
		void forward(LocalOrder order) {
			this.events.publish(new OrderPlaced(order.id()));
		}

		@EventListener
		@Transactional
		void bill(OrderPlaced event) {
			Invoice invoice = new Invoice();
			invoice.id = event.id();
			this.entities.persist(invoice);
		}

		@TransactionalEventListener(fallbackExecution = true)
		void fallback(OrderPlaced event) {
			this.fallbacks.add(event);
		}

		@TransactionalEventListener
		void neverRuns(OrderPlaced event) {
		}

		@ApplicationModuleListener
		void module(OrderPlaced event) {
		}

	}

}
