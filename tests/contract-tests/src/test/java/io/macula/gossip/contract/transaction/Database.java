package io.macula.gossip.contract.transaction;

import java.util.UUID;

import javax.sql.DataSource;

import io.r2dbc.h2.H2ConnectionConfiguration;
import io.r2dbc.h2.H2ConnectionFactory;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.validation.constraints.NotNull;
import lombok.AllArgsConstructor;
import lombok.NoArgsConstructor;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs transactions on an H2 database. Each inserts a row, does the test's work, and ends
 * as the test asks.
 */
final class Database implements AutoCloseable {

	private static final String INSERT = "insert into purchase values (1, 'book')";

	private final String url = "mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final DataSource source = new DriverManagerDataSource("jdbc:h2:" + this.url, "sa", "");

	/** Has its own data source, so that it joins no transaction. */
	private final JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:" + this.url, "sa", ""));

	private final LocalContainerEntityManagerFactoryBean jpa = new LocalContainerEntityManagerFactoryBean();

	private final H2ConnectionFactory connections = new H2ConnectionFactory(
			H2ConnectionConfiguration.builder().url(this.url).username("sa").password("").build());

	Database() {
		this.admin.execute("create table receipt (id uuid primary key)");
		this.admin.execute("create table purchase (id int primary key, item varchar unique)");
		this.jpa.setDataSource(this.source);
		this.jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		this.jpa.setManagedTypes(PersistenceManagedTypes.of(Purchase.class.getName()));
		this.jpa.afterPropertiesSet();
	}

	AbstractPlatformTransactionManager manager(Access access) {
		return (access == Access.JPA) ? new JpaTransactionManager(this.jpa.getObject())
				: new JdbcTransactionManager(this.source);
	}

	R2dbcTransactionManager reactiveManager() {
		return new R2dbcTransactionManager(this.connections);
	}

	void withJdbc(Ending ending, Runnable work) {
		JdbcTemplate jdbc = new JdbcTemplate(this.source);
		run(manager(Access.JDBC), ending, () -> {
			jdbc.update(INSERT);
			work.run();
			if (ending == Ending.DATABASE_CONSTRAINT) {
				jdbc.update(INSERT);
			}
		});
	}

	void withJpa(Ending ending, Runnable work) {
		EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(this.jpa.getObject());
		run(manager(Access.JPA), ending, () -> {
			entities.persist(new Purchase(1, (ending != Ending.INVALID_ENTITY) ? "book" : null));
			work.run();
			if (ending == Ending.DATABASE_CONSTRAINT) {
				entities.persist(new Purchase(2, "book"));
			}
		});
	}

	private void run(PlatformTransactionManager transactions, Ending ending, Runnable work) {
		new TransactionTemplate(transactions).executeWithoutResult((status) -> {
			if (ending == Ending.FAILED_CALLBACK) {
				Callbacks.register(Place.AFTER_COMMIT_CALLBACK, Database::fail);
			}
			work.run();
			end(ending);
		});
	}

	Mono<Void> withR2dbc(Ending ending, Mono<Void> work) {
		Mono<Void> insert = DatabaseClient.create(this.connections).sql(INSERT).then();
		Sinks.Empty<Void> cancel = Sinks.empty();
		Mono<Void> end = switch (ending) {
			case DATABASE_CONSTRAINT -> insert;
			case CANCELLATION -> Mono.fromRunnable(cancel::tryEmitEmpty).then(Mono.never());
			default -> Mono.fromRunnable(() -> end(ending));
		};
		return insert.then((ending == Ending.FAILED_CALLBACK) ? afterCommit(Database::fail) : Mono.empty())
			.then(work)
			.then(end)
			.as(TransactionalOperator.create(reactiveManager())::transactional)
			.takeUntilOther(cancel.asMono());
	}

	/**
	 * Add a callback to the subscriber's transaction.
	 */
	static Mono<Void> afterCommit(Runnable action) {
		return Callbacks.register(Place.AFTER_COMMIT_CALLBACK, Mono.fromRunnable(action));
	}

	static void fail() {
		throw new IllegalStateException("The application failed");
	}

	private void end(Ending ending) {
		if (ending == Ending.LOST_CONNECTION || ending == Ending.FAILED_ROLLBACK) {
			this.admin.queryForList(
					"select abort_session(session_id) from information_schema.sessions where session_id <> session_id()");
		}
		if (ending == Ending.EXCEPTION || ending == Ending.FAILED_ROLLBACK) {
			fail();
		}
	}

	/**
	 * Delete the row, and return whether it was stored.
	 */
	boolean takeRow() {
		return this.admin.update("delete from purchase") > 0;
	}

	/**
	 * Insert a row into a second table, in the current transaction.
	 */
	void addReceipt(UUID id) {
		new JdbcTemplate(this.source).update("insert into receipt values (?)", id);
	}

	Mono<Void> addReceiptLater(UUID id) {
		return DatabaseClient.create(this.connections).sql("insert into receipt values ($1)").bind(0, id).then();
	}

	boolean hasReceipt(UUID id) {
		return !this.admin.queryForList("select id from receipt where id = ?", id).isEmpty();
	}

	@Override
	public void close() {
		this.jpa.destroy();
		this.admin.execute("shutdown");
	}

	@Entity(name = "Purchase")
	@NoArgsConstructor
	@AllArgsConstructor
	static class Purchase {

		@Id
		private int id;

		@NotNull
		private String item;

	}

}
