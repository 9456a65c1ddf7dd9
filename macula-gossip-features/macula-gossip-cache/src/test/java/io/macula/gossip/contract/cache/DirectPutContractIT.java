package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.cache.annotation.CacheResult;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.TestTransactions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a direct {@code put} to a cache that can reload evicts another value on the
 * other instances, unless it follows a miss or the application is starting.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DirectPutContractIT {

	private static final String THEIRS = "the receiver's value";

	private static final Subject CAFFEINE = new Subject(Store.CAFFEINE, Option.PLAIN, true);

	private final Cluster cluster = Cluster.onLoopback();

	private final Versions versions = new Versions();

	private final Owners owners = new Owners();

	private VersionedInstance sender;

	private VersionedInstance receiver;

	@BeforeAll
	void start() {
		this.sender = new VersionedInstance(this.cluster, this.versions);
		this.receiver = new VersionedInstance(this.cluster, this.versions);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.versions.close();
		this.owners.close();
	}

	Stream<Subject> stores() {
		return VersionedInstance.SUBJECTS.stream().filter(Read.GET_THEN_PUT::supports);
	}

	Stream<Arguments> changes() {
		return stores().flatMap((subject) -> Stream.of(Change.values()).map((change) -> Arguments.of(subject, change)));
	}

	Stream<Arguments> fills() {
		return stores().flatMap((subject) -> Stream.of(Fill.values()).map((fill) -> Arguments.of(subject, fill)));
	}

	@ParameterizedTest
	@MethodSource("changes")
	void changeShouldEvictOnTheOtherInstance(Subject subject, Change change) {
		String key = cachedByReceiver(subject);
		onNewThread(() -> change.put(this.sender.cache(subject), key));
		this.sender.flush();
		assertThat(this.receiver.cache(subject).get(key, String.class)).as("the receiver's entry").isNull();
		if (change != Change.IN_A_TRANSACTION) {
			assertThat(this.sender.cache(subject).get(key, String.class)).as("the sender's entry").isEqualTo("new");
		}
	}

	@ParameterizedTest
	@MethodSource("fills")
	void fillShouldStayLocal(Subject subject, Fill fill) {
		String key = cachedByReceiver(subject);
		String alias = cachedByReceiver(subject);
		Cache cache = this.sender.cache(subject);
		String row = "row of " + key;
		onNewThread(() -> {
			assertThat(cache.get(key)).isNull();
			fill.put(cache, key, alias, row);
		});
		this.sender.flush();
		assertThat(List.of(key, alias)).as("the receiver's entries")
			.map((each) -> this.receiver.cache(subject).get(each, String.class))
			.containsOnly(THEIRS);
		assertThat(cache.get(key, String.class)).as("the sender's entry").isEqualTo(row);
	}

	Stream<Arguments> values() {
		UserDetails user = User.withUsername("ann").password("secret").roles("USER").build();
		Owners.Owner owner = this.owners.find(1);
		Owners.Owner same = this.owners.find(1);
		this.owners.renamePets(1);
		return Stream.of(Arguments.of(user, User.withUserDetails(user).build(), true),
				Arguments.of(user, User.withUserDetails(user).roles("ADMIN").build(), false),
				Arguments.of(owner, same, true), Arguments.of(owner, this.owners.find(1), false),
				Arguments.of(this.owners.findLazily(1), this.owners.findLazily(1), false));
	}

	@ParameterizedTest
	@MethodSource("values")
	void otherInstanceShouldKeepOnlyAValueWithEqualFields(Object theirs, Object put, boolean kept) {
		String key = UUID.randomUUID().toString();
		this.receiver.cache(CAFFEINE).get(key, () -> theirs);
		this.sender.cache(CAFFEINE).put(key, put);
		this.sender.flush();
		assertThat(this.receiver.cache(CAFFEINE).get(key, Object.class)).isSameAs(kept ? theirs : null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void objectThatIsChangedInPlaceShouldEvictOnTheOtherInstance(boolean afterItsPut) {
		String key = UUID.randomUUID().toString();
		this.receiver.cache(CAFFEINE).get(key, () -> new int[] { 1 });
		int[] own = this.sender.cache(CAFFEINE).get(key, () -> new int[] { 1 });
		TestTransactions.commit(() -> {
			own[0] = afterItsPut ? 1 : 2;
			this.sender.cache(CAFFEINE).put(key, own);
			own[0] = 2;
		});
		this.sender.flush();
		assertThat(this.receiver.cache(CAFFEINE).get(key)).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "1, false, 1", "2, false, -1", "1, true, -1" })
	void loadShouldOutlastOnlyPutsOfItsOwnValue(int put, boolean evicted, int cached) {
		for (Object key : List.of(UUID.randomUUID().toString(), new Versions.Key(UUID.randomUUID().hashCode()))) {
			try (HeldLoad load = new HeldLoad(() -> 1,
					(held) -> this.receiver.methods.cacheable(this.receiver.cache(CAFFEINE), key, held))) {
				if (evicted) {
					this.sender.cache(CAFFEINE).evict(key);
				}
				this.sender.cache(CAFFEINE).put(key, put);
				this.sender.flush();
			}
			assertThat(this.receiver.methods.cacheable(this.receiver.cache(CAFFEINE), key, Load.of(() -> -1)))
				.as("the cached value of %s, or -1 for a miss", key)
				.isEqualTo(cached);
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, false, new", "false, false,", "true, true," })
	void putAfterAnEvictionShouldStayIfItIsCommittedAndNoOtherThreadHasChangedIt(boolean commits, boolean changed,
			String cached) {
		String key = UUID.randomUUID().toString();
		Cache cache = this.sender.cache(CAFFEINE);
		Consumer<Runnable> transaction = commits ? TestTransactions::commit : TestTransactions::rollBack;
		transaction.accept(() -> {
			cache.evict(key);
			cache.put(key, "new");
			if (changed) {
				onNewThread(() -> cache.put(key, "another"));
			}
		});
		assertThat(cache.get(key, String.class)).isEqualTo(cached);
	}

	@Test
	void putThatASavepointRollsBackShouldBeDropped() {
		Cache cache = this.sender.cache(CAFFEINE);
		TransactionTemplate nested = new TransactionTemplate(
				this.sender.context.getBean(PlatformTransactionManager.class),
				new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NESTED));
		this.sender.inTransaction(Isolation.DEFAULT, () -> {
			cache.evict("undone");
			return nested.execute((status) -> {
				cache.put("undone", "new");
				status.setRollbackOnly();
				return null;
			});
		});
		assertThat(cache.get("undone")).isNull();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void endOfATransactionShouldDropALoadedEntryButNoOnlyCopy(boolean clears) {
		Cache codes = this.sender.cache("codes");
		TestTransactions.commit(() -> {
			List.of("loaded", "put").forEach(clears ? (key) -> codes.clear() : codes::evict);
			onNewThread(() -> {
				codes.get("loaded", () -> "old row");
				codes.put("put", "code");
			});
		});
		assertThat(codes.get("loaded")).isNull();
		assertThat(codes.get("put", String.class)).isEqualTo("code");
	}

	@ParameterizedTest
	@MethodSource("stores")
	void putShouldBeKeptAfterAnUnrelatedMiss(Subject subject) {
		String missed = UUID.randomUUID().toString();
		String key = UUID.randomUUID().toString();
		Cache cache = this.sender.cache(subject);
		onNewThread(() -> {
			assertThat(cache.get(missed)).isNull();
			this.receiver.caches().evict(cache.getName(), missed);
			this.receiver.caches().evict(cache.getName(), key);
			this.receiver.flush();
			cache.put(key, "new");
		});
		this.sender.flush();
		assertThat(cache.get(key, String.class)).isEqualTo("new");
	}

	@Test
	void onlyCopyShouldBeKeptAfterItsThreadsOwnMissAndEviction() {
		try (Cluster own = Cluster.onLoopback()) {
			ApplicationContext context = own.start(Shop.class, "macula.gossip.cache.names=*");
			Cache cache = cache(context, "only-evicted");
			List<Consumer<String>> evictions = List.of(cache::evict, context.getBean(Shop.class)::reset,
					(key) -> context.getBean(ClusterCaches.class).evict(cache.getName(), key));
			List<Consumer<String>> puts = List.of((key) -> cache.put(key, key), (key) -> cache.putIfAbsent(key, key));
			evictions.forEach((eviction) -> puts.forEach((put) -> {
				String key = UUID.randomUUID().toString();
				assertThat(cache.get(key)).isNull();
				eviction.andThen(put).accept(key);
				assertThat(cache.get(key, String.class)).isEqualTo(key);
			}));
		}
	}

	@ParameterizedTest
	@CsvSource({ "*, prices, true, true", "*, rates, true, true", "*, failed-logins, true, false",
			"*, only-evicted, true, false", "failed-logins, failed-logins, true, true",
			"prices, prices, false, false" })
	void changeShouldBeSentOnlyForACacheThatCanReload(String names, String name, boolean direct, boolean sent) {
		try (Cluster own = Cluster.onLoopback()) {
			String[] properties = { "macula.gossip.cache.names=" + names,
					"macula.gossip.cache.direct-evictions=" + (direct ? "" : "false") };
			ApplicationContext first = own.start(Shop.class, properties);
			ApplicationContext second = own.start(Shop.class, properties);
			List.of(first, second).forEach((context) -> cache(context, name).get("a", () -> 1));
			cache(first, name).put("a", cache(first, name).get("a", Integer.class) + 1);
			assertThat(first.getBean(ClusterCaches.class).flush().join()).isEmpty();
			assertThat(cache(second, name).get("a", Integer.class)).as("the receiver's entry")
				.isEqualTo(sent ? null : 1);
			assertThat(cache(first, name).get("a", Integer.class)).as("the sender's entry").isEqualTo(2);
		}
	}

	@Test
	void putShouldBeSentOnlyAfterTheRunnersHaveEnded() {
		try (Cluster own = Cluster.onLoopback()) {
			String names = "macula.gossip.cache.names=prices";
			Cache running = cache(own.start(Shop.class, names), "prices");
			List<String> keys = List.of("bean", "runner", "runner's thread", "last runner");
			keys.forEach((key) -> running.get(key, () -> THEIRS));
			ApplicationContext starting = own.start(Shop.class, (context) -> {
				Consumer<String> warmUp = (key) -> cache(context, "prices").put(key, "warm " + key);
				context.registerBean(SmartInitializingSingleton.class, () -> () -> warmUp.accept("bean"));
				context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
					own.awaitLinks();
					warmUp.accept("runner");
					onNewThread(() -> warmUp.accept("runner's thread"));
				});
				context.registerBean(CommandLineRunner.class, () -> (arguments) -> {
					own.awaitLinks();
					warmUp.accept("last runner");
				});
			}, names);
			ClusterCaches caches = starting.getBean(ClusterCaches.class);
			assertThat(caches.flush().join()).isEmpty();
			assertThat(keys).as("the running instance's entries")
				.map((key) -> running.get(key, String.class))
				.containsOnly(THEIRS);
			cache(starting, "prices").put("runner", "new");
			assertThat(caches.flush().join()).isEmpty();
			assertThat(running.get("runner", String.class)).as("the entry that changed after the start").isNull();
		}
	}

	private String cachedByReceiver(Subject subject) {
		String key = UUID.randomUUID().toString();
		this.receiver.cache(subject).get(key, () -> THEIRS);
		return key;
	}

	private static Cache cache(ApplicationContext context, String name) {
		return context.getBean(CacheManager.class).getCache(name);
	}

	/**
	 * Run a request on a thread that has had no miss yet.
	 */
	private static void onNewThread(Runnable request) {
		assertThat(CompletableFuture.runAsync(request, Load.NEW_THREAD)).succeedsWithin(VersionedInstance.TIMEOUT);
	}

	enum Change {

		OF_AN_ABSENT_ENTRY, AFTER_A_HIT, AFTER_A_FILL, AFTER_A_MISS_OF_ANOTHER_KEY, AFTER_A_FILL_OF_ANOTHER_KEY,
		IN_A_TRANSACTION;

		void put(Cache cache, String key) {
			Runnable put = () -> cache.put(key, "new");
			switch (this) {
				case AFTER_A_HIT -> {
					cache.get(key, () -> "old");
					assertThat(cache.get(key)).isNotNull();
				}
				case AFTER_A_FILL -> fill(cache, key);
				case AFTER_A_MISS_OF_ANOTHER_KEY -> assertThat(cache.get("not " + key)).isNull();
				case AFTER_A_FILL_OF_ANOTHER_KEY -> fill(cache, "not " + key);
				default -> {
				}
			}
			if (this == IN_A_TRANSACTION) {
				TestTransactions.commit(put);
			}
			else {
				put.run();
			}
		}

		private static void fill(Cache cache, String key) {
			assertThat(cache.get(key)).isNull();
			cache.put(key, "old");
		}

	}

	enum Fill {

		ON_THE_SAME_THREAD, ON_ANOTHER_THREAD, IN_A_TRANSACTION, AFTER_A_SECOND_MISS;

		void put(Cache cache, String key, String alias, String row) {
			Runnable put = switch (this) {
				case ON_THE_SAME_THREAD -> () -> cache.put(key, row);
				case ON_ANOTHER_THREAD -> () -> onNewThread(() -> cache.put(key, row));
				case IN_A_TRANSACTION -> () -> TestTransactions.commit(() -> cache.put(key, row));
				case AFTER_A_SECOND_MISS -> () -> {
					assertThat(cache.get(alias)).isNull();
					cache.put(key, row);
					cache.put(alias, "another row");
				};
			};
			put.run();
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	public static class Shop {

		@Cacheable("prices")
		public int price(String sku) {
			return 1;
		}

		@CacheResult(cacheName = "rates")
		public int rate(String currency) {
			return 1;
		}

		@CacheEvict("only-evicted")
		public void reset(String login) {
		}

	}

}
