package io.macula.gossip.contract.cache;

import java.util.UUID;
import java.util.stream.IntStream;

import io.r2dbc.h2.H2ConnectionConfiguration;
import io.r2dbc.h2.H2ConnectionFactory;
import io.r2dbc.spi.ConnectionFactory;
import org.h2.jdbcx.JdbcConnectionPool;
import reactor.core.publisher.Mono;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;

/**
 * A database table whose rows hold a version, which each update increments. So a lower
 * value is an older one.
 */
final class Versions implements AutoCloseable {

	static final int ROWS = 6;

	/** Without the result cache, so that only the cache under test can be stale. */
	private final String url = "mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=60000;OPTIMIZE_REUSE_RESULTS=FALSE";

	private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:" + this.url, "sa", "");

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final ConnectionFactory connections = new H2ConnectionFactory(H2ConnectionConfiguration.builder()
		.url(this.url + ";INIT=SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ")
		.username("sa")
		.password("")
		.build());

	Versions() {
		this.pool.setMaxConnections(100);
		this.jdbc.execute("create table versions (id int primary key, version int)");
		IntStream.range(0, ROWS).forEach((id) -> this.jdbc.update("insert into versions values (?, 0)", id));
	}

	/**
	 * Return the cache key of a row: a string for an even id, and a record for an odd
	 * one. The keys' hash codes differ in their last bits, so that a load which locks its
	 * bin of a hash table blocks no other key.
	 */
	static Object key(int id) {
		return (id % 2 == 0) ? String.valueOf(id) : new Key(id);
	}

	int read(int id) {
		return this.jdbc.queryForObject("select version from versions where id = ?", Integer.class, id);
	}

	Mono<Integer> readReactively(int id) {
		return DatabaseClient.create(this.connections)
			.sql("select version from versions where id = " + id)
			.map((row) -> row.get(0, Integer.class))
			.one();
	}

	/**
	 * Update a row, and return its new version.
	 */
	int update(int id) {
		return this.jdbc.queryForObject(
				"select version from final table (update versions set version = version + 1 where id = ?)",
				Integer.class, id);
	}

	PlatformTransactionManager createTransactionManager() {
		return new DataSourceTransactionManager(this.pool);
	}

	/**
	 * Create a manager whose transactions are REPEATABLE READ by the connection's
	 * default, as they are with MySQL.
	 */
	ReactiveTransactionManager createReactiveTransactionManager() {
		return new R2dbcTransactionManager(this.connections);
	}

	@Override
	public void close() {
		this.pool.dispose();
	}

	record Key(int id) {
	}

}
