package io.macula.gossip.integration.hazelcast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.Project;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.awaitility.Awaitility;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the recipe for Hibernate's second-level cache in {@code hazelcast.md}.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HibernateRecipeIT {

	private final Cluster cluster = new Cluster();

	private SessionFactory here;

	private SessionFactory there;

	@BeforeAll
	void start(@TempDir Path directory) throws IOException {
		// Disable usage reporting with a system property, because Hazelcast's Hibernate
		// module ignores the setting in hazelcast.yaml
		System.setProperty("hazelcast.phone.home.enabled", "false");
		this.here = instance(directory, "here");
		this.there = instance(directory, "there");
	}

	@AfterAll
	void close() {
		this.cluster.close();
	}

	@Test
	void entityChangeShouldBeVisibleOnASecondInstanceThatCachedTheEntity() {
		assertFresh(1, (session) -> session.find(Label.class, 1).name = "new", "new [a]");
	}

	@Test
	void collectionChangeShouldBeVisibleOnASecondInstanceThatCachedTheCollection() {
		assertFresh(2, (session) -> session.find(Label.class, 2).aliases.add("b"), "old [a, b]");
	}

	@Test
	void bulkUpdateShouldBeVisibleOnASecondInstanceThatCachedTheEntity() {
		assertFresh(3,
				(session) -> session.createMutationQuery("update Label set name = 'new' where id = 3").executeUpdate(),
				"new [a]");
	}

	private void assertFresh(int id, Consumer<Session> change, String expected) {
		Label label = new Label();
		label.id = id;
		this.there.inTransaction((session) -> session.persist(label));
		Awaitility.await("the entity is read from the second-level cache").until(() -> {
			this.there.getStatistics().clear();
			return read(id).equals("old [a]") && this.there.getStatistics().getPrepareStatementCount() == 0;
		});
		this.here.inTransaction(change);
		Awaitility.await().untilAsserted(() -> assertThat(read(id)).isEqualTo(expected));
	}

	private String read(int id) {
		return this.there.fromTransaction((session) -> {
			Label label = session.find(Label.class, id);
			return label.name + " " + new TreeSet<>(label.aliases);
		});
	}

	/**
	 * Start an instance with the documented configuration. The member is renamed, because
	 * Hazelcast members in one JVM need different names.
	 */
	private SessionFactory instance(Path directory, String name) throws IOException {
		List<String> recipe = Pattern.compile("(?s)```yaml\\R(.*?)```")
			.matcher(Files.readString(Project.ROOT.resolve("docs/hazelcast.md")))
			.results()
			.map((block) -> block.group(1))
			.filter((block) -> block.contains("entities"))
			.map((block) -> block.replace("entities", name))
			.toList();
		return this.cluster
			.start("orders", Labels.class, "macula.gossip.hazelcast.enabled=true",
					"spring.hazelcast.config="
							+ Files.writeString(directory.resolve(name + ".yaml"), recipe.get(0)).toUri(),
					"spring.config.additional-location="
							+ Files.writeString(directory.resolve(name + "-application.yml"), recipe.get(1)).toUri(),
					"spring.autoconfigure.exclude=", "spring.datasource.url=jdbc:h2:mem:labels",
					"spring.jpa.hibernate.ddl-auto=update", "spring.jpa.properties.hibernate.generate_statistics=true")
			.getBean(EntityManagerFactory.class)
			.unwrap(SessionFactory.class);
	}

	@Entity(name = "Label")
	@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
	static class Label {

		@Id
		private int id;

		private String name = "old";

		@ElementCollection
		@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
		private Set<String> aliases = new HashSet<>(Set.of("a"));

	}

	@EnableAutoConfiguration
	static class Labels {

		@Bean
		PersistenceManagedTypes managedTypes() {
			return PersistenceManagedTypes.of(Label.class.getName());
		}

	}

}
