package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests evictions inside transactions. Each scenario runs on a plain Spring application
 * and on a cluster of two instances. If the plain application reads the committed row
 * afterwards, both cluster instances must read that row too.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CacheTransactionContractIT {

	private final Cluster cluster = Cluster.inMemory();

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().generateUniqueName(true)
		.setType(EmbeddedDatabaseType.H2)
		.build();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(this.database);

	private ConfigurableApplicationContext plain;

	private ApplicationContext sender;

	private ApplicationContext receiver;

	@BeforeAll
	void start() {
		this.jdbc.execute("create table prices as select 'old' price");
		String endpoint = "management.endpoints.web.exposure.include=caches";
		String[] properties = { endpoint, "macula.gossip.cache.names=*", "macula.gossip.cache.direct-evictions=true" };
		this.plain = new SpringApplicationBuilder(Prices.class).properties(endpoint, "macula.gossip.enabled=false")
			.run();
		this.sender = this.cluster.start(Prices.class, this.cluster::control, properties);
		this.receiver = this.cluster.start(Prices.class, this.cluster::control, properties);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.plain.close();
		this.database.shutdown();
	}

	Stream<Arguments> ways() {
		return Stream.of(Way.values())
			.flatMap((way) -> Stream.of(Arguments.of(way, "immediate"), Arguments.of(way, "deferred")));
	}

	@ParameterizedTest
	@MethodSource("ways")
	void readAfterATransactionShouldBeFreshWheneverItIsFreshInPlainSpring(Way way, String cache) {
		List<Call> fresh = Call.all().filter((call) -> isFreshAfter(call, way, cache, List.of(this.plain))).toList();
		assertThat(fresh).contains(new Call(Outcome.ROLLBACK, Propagation.REQUIRES_NEW, Outcome.COMMIT, true))
			.allMatch((call) -> isFreshAfter(call, way, cache, List.of(this.sender, this.receiver)));
	}

	@ParameterizedTest
	@EnumSource(names = { "COMMIT", "ROLLBACK" })
	void entryShouldBeEvictedLocallyAndRemotelyWhenTheTransactionEnds(Outcome outcome) {
		Cache cache = cache(this.sender, "immediate");
		long sent = Broadcasts.evictionsSent(this.sender);
		run(Propagation.REQUIRED, outcome, () -> {
			Way.CACHE_EVICT.evict(this.sender, cache, "a");
			cache.get("a", () -> "read meanwhile");
			assertThat(Broadcasts.evictionsSent(this.sender)).isEqualTo(sent);
		});
		assertThat(Broadcasts.evictionsSent(this.sender)).isEqualTo(sent + 1);
		assertThat(cache.get("a")).isNull();
	}

	private boolean isFreshAfter(Call call, Way way, String cache, List<ApplicationContext> instances) {
		this.jdbc.update("update prices set price = 'old'");
		deliver();
		instances.forEach((instance) -> cache(instance, cache).put("a", "old"));
		Runnable evict = () -> way.evict(instances.get(0), cache(instances.get(0), cache), "a");
		run(Propagation.REQUIRED, call.caller(), () -> {
			run(call.propagation(), call.outcome(), () -> {
				this.jdbc.update("update prices set price = 'new'");
				if (call.evictsInside()) {
					evict.run();
				}
			});
			if (!call.evictsInside()) {
				evict.run();
			}
		});
		deliver();
		String row = this.jdbc.queryForObject("select price from prices", String.class);
		return instances.stream().allMatch((instance) -> row.equals(cache(instance, cache).get("a", () -> row)));
	}

	private void deliver() {
		Changes.deliver(this.cluster, this.sender, this.receiver);
	}

	private void run(Propagation propagation, Outcome outcome, Runnable work) {
		if (outcome == Outcome.NO_TRANSACTION) {
			work.run();
			return;
		}
		new TransactionTemplate(this.transactions, new DefaultTransactionDefinition(propagation.value()))
			.executeWithoutResult((status) -> {
				work.run();
				if (outcome == Outcome.ROLLBACK || status.isRollbackOnly()) {
					status.setRollbackOnly();
				}
			});
	}

	private static Cache cache(ApplicationContext instance, String name) {
		return instance.getBean(name, CacheManager.class).getCache(name);
	}

	enum Outcome {

		NO_TRANSACTION, COMMIT, ROLLBACK

	}

	/**
	 * One way to call a transactional method that updates a row and evicts its cache
	 * entry.
	 *
	 * @param caller the outcome of the caller's own transaction
	 * @param propagation the method's transaction propagation
	 * @param outcome the outcome of the method's transaction
	 * @param evictsInside {@code true} to evict inside the method's transaction, as a
	 * call to {@code Cache.evict} does; {@code false} to evict afterwards, as
	 * {@code @CacheEvict} does by default
	 */
	record Call(Outcome caller, Propagation propagation, Outcome outcome, boolean evictsInside) {

		static Stream<Call> all() {
			return Stream.of(Outcome.values())
				.flatMap((caller) -> Stream.of(Propagation.values())
					.filter((propagation) -> propagation != ((caller == Outcome.NO_TRANSACTION) ? Propagation.MANDATORY
							: Propagation.NEVER))
					.flatMap((propagation) -> Stream.of(Outcome.COMMIT, Outcome.ROLLBACK)
						.flatMap((outcome) -> Stream.of(true, false)
							.map((inside) -> new Call(caller, propagation, outcome, inside)))));
		}

	}

	@Import(Changes.class)
	static class Prices {

		@Bean
		CacheManager immediate() {
			return new CaffeineCacheManager("immediate");
		}

		@Bean
		CacheManager deferred() {
			return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager("deferred"));
		}

		@Bean
		CacheManager markers() {
			return new ConcurrentMapCacheManager("markers");
		}

	}

}
