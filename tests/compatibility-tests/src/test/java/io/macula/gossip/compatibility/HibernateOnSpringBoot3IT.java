package io.macula.gossip.compatibility;

import java.util.List;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.hibernate6.Hibernate6Module;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.test.AutoConfigureTestGossip;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for cluster events that contain Hibernate entities, on Spring Boot 3.5.
 */
@SpringBootTest(properties = "spring.application.name=orders")
@AutoConfigureTestGossip
@Import(Hibernate6Module.class)
class HibernateOnSpringBoot3IT {

	@Test
	void publishingAnEventWithAnEntityShouldNotLoadTheEntitysLazyCollection(@Autowired ClusterEventPublisher events,
			@Autowired ObjectMapper mapper) {
		try (SessionFactory database = new Configuration().addAnnotatedClass(Basket.class)
			.addAnnotatedClass(Line.class)
			.setProperty("hibernate.connection.url", "jdbc:h2:mem:baskets")
			.setProperty("hibernate.hbm2ddl.auto", "create")
			.buildSessionFactory()) {
			database.inTransaction((session) -> {
				Line line = new Line();
				line.basket = new Basket();
				session.persist(line.basket);
				session.persist(line);
			});
			database.inTransaction((session) -> {
				Basket basket = session.find(Basket.class, 1L);
				events.publish(new Ordered(basket));
				assertThat(Hibernate.isInitialized(basket.lines)).isFalse();
				events.publish(new Ordered(basket));
				assertThat(mapper.valueToTree(basket).toString()).isEqualTo("{\"id\":1,\"lines\":null}");
			});
		}
	}

	@ClusterEvent("ordered")
	record Ordered(Basket basket) {
	}

	@Entity(name = "basket")
	public static class Basket {

		@Id
		public long id = 1;

		@OneToMany(mappedBy = "basket")
		public List<Line> lines;

	}

	@Entity(name = "line")
	public static class Line {

		@Id
		public long id = 1;

		@ManyToOne
		public Basket basket;

	}

}
