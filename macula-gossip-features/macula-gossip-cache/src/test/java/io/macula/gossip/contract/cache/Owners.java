package io.macula.gossip.contract.cache;

import java.util.Set;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A database of JPA entities with a lazy collection.
 */
final class Owners implements AutoCloseable {

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().generateUniqueName(true)
		.setType(EmbeddedDatabaseType.H2)
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final LocalContainerEntityManagerFactoryBean jpa = new LocalContainerEntityManagerFactoryBean();

	Owners() {
		this.jdbc.execute("create table owner as select x id, cast('old' as varchar) name from system_range(0, 99)");
		this.jdbc.execute(
				"create table pets as select id owner_id, cast('cat' as varchar) pet from owner union select id, 'dog' from owner");
		this.jpa.setDataSource(this.database);
		this.jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		this.jpa.setManagedTypes(PersistenceManagedTypes.of(Owner.class.getName()));
		this.jpa.afterPropertiesSet();
	}

	EntityManagerFactory factory() {
		return this.jpa.getObject();
	}

	/**
	 * Return an owner with its pets.
	 */
	Owner find(int id) {
		try (EntityManager entities = factory().createEntityManager()) {
			Owner owner = entities.find(Owner.class, id);
			assertThat(owner.pets).isNotEmpty();
			return owner;
		}
	}

	Owner findLazily(int id) {
		try (EntityManager entities = factory().createEntityManager()) {
			return entities.find(Owner.class, id);
		}
	}

	void rename(int id, String name) {
		this.jdbc.update("update owner set name = ? where id = ?", name, id);
	}

	void renamePets(int id) {
		this.jdbc.update("update pets set pet = pet || '!' where owner_id = ?", id);
	}

	@Override
	public void close() {
		this.jpa.destroy();
		this.database.shutdown();
	}

	@Entity(name = "owner")
	static class Owner {

		@Id
		int id;

		String name;

		@ElementCollection
		@CollectionTable(name = "pets")
		@Column(name = "pet")
		Set<String> pets;

		@Override
		public String toString() {
			return this.id + " " + this.name;
		}

	}

}
