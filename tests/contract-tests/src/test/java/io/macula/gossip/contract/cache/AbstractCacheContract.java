package io.macula.gossip.contract.cache;

import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.TestTransactions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * After a change on one instance, the other does not serve the old value, and nothing
 * else happens to its cache.
 */
@ExtendWith(OutputCaptureExtension.class)
class CacheContractTests {

	private static final List<Object> KEYS = List.of("a", 1, 2L, new BigDecimal("1.50"), new UUID(1, 2), new Date(1),
			LocalDate.of(2026, 3, 1), OffsetDateTime.parse("2026-03-01T00:30+02:00"), Duration.ofDays(1),
			new SimpleKey("a", 1), List.of("a", 1), DayOfWeek.MONDAY, new Sku(1), new Timestamp(2),
			PageRequest.of(0, 10), Sort.by("name"), new SimpleKey("a", new Sku(1)));

	private static final Sku OTHER = new Sku(0);

	private static final List<Subject> SUBJECTS = Stream.of(Store.values())
		.flatMap((store) -> store.options.stream().map((option) -> new Subject(store, option)))
		.toList();

	private static final Cluster cluster = Cluster.inMemory();

	private static Instance sender;

	private static Instance receiver;

	@BeforeAll
	static void start() {
		sender = new Instance(false);
		receiver = new Instance(true);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	static List<Subject> subjects() {
		return SUBJECTS;
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void evictionShouldOnlyDropTheEntry(Subject subject, CapturedOutput output) {
		int start = output.length();
		KEYS.forEach((key) -> assertDrops(subject, key, subject.hasWriter(),
				() -> sender.changes().evict(sender.cache(subject), key)));
		assertThat(Warnings.in(output.toString().substring(start))).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void putShouldOnlyDropTheEntry(Subject subject) {
		KEYS.forEach((key) -> assertDrops(subject, key, subject.hasWriter(),
				() -> TestTransactions.commit(() -> sender.changes().put(sender.cache(subject), key))));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void clearShouldOnlyDropAllEntries(Subject subject) {
		assertDropsAll(subject, () -> sender.changes().clear(sender.cache(subject)));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void crashShouldOnlyDropAllEntries(Subject subject) {
		GossipClusterService service = Cluster.service(sender.context);
		try {
			// The node leaves without the notice that a closing application sends
			assertDropsAll(subject, () -> {
				service.stop();
				cluster.awaitLinks();
			});
		}
		finally {
			service.start();
			cluster.awaitLinks();
			deliver();
		}
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenAKeyCannotBeIdentifiedShouldDropAllEntriesAndWarn(Subject subject, CapturedOutput output) {
		assertDrops(subject, Locale.FRENCH, true, () -> sender.changes().evict(sender.cache(subject), Locale.FRENCH));
		assertThat(output).contains("Evictions clear the whole cache '%s'".formatted(subject));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenATransactionEvictsAndThenPutsShouldNotDeleteTheNewRow(Subject subject) {
		sender.effects.get(subject).take();
		TestTransactions.commit(() -> {
			sender.changes().evict(sender.cache(subject), "a");
			sender.changes().put(sender.cache(subject), "a");
		});
		assertThat(sender.effects.get(subject).take()).filteredOn(Set.of("delete", "write")::contains)
			.isEqualTo(subject.hasWriter() ? List.of("delete", "write") : List.of());
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenAnEntryIsLoadingShouldDropItOnceItIsLoaded(Subject subject) {
		Cache cache = receiver.cache(subject);
		deliver();
		cache.invalidate();
		receiver.effects.get(subject).take();
		receiver.changes().load(cache, "a", () -> {
			sender.changes().evict(sender.cache(subject), "a");
			// Time for an eviction that does not wait for the load
			LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
		});
		deliver();
		assertThat(receiver.effects.get(subject).take()).as("%s", subject).doesNotContain("delete", "deleteAll");
		assertThat(cache.get("a", String.class)).as("%s", subject).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "true,false", "true,true", "false,true" })
	void whenACacheWithAWriterIsDecoratedShouldWarnOnlyOfTheApplicationsDecorator(boolean own, boolean transactionAware,
			CapturedOutput output) {
		String name = "decorated-%s-%s".formatted(own, transactionAware);
		Cache cache = Store.JCACHE_EHCACHE.create(name, Option.WRITER, new SideEffects(), sender.loader).getCache(name);
		if (own) {
			cache = new TransactionAwareCacheDecorator(cache) {
			};
		}
		sender.changes().evict(transactionAware ? new TransactionAwareCacheDecorator(cache) : cache, "a");
		assertThat(Warnings.in(output)).filteredOn((line) -> line.contains(name))
			.hasSize(own ? 1 : 0)
			.allMatch((line) -> line.matches(".*bypass \\S*CacheContractTests.*stay stale.*"));
	}

	@ParameterizedTest
	@EnumSource(Store.class)
	void manualShouldDescribeTheStore(Store store) {
		assertThat(Project.ROOT.resolve("docs/caches.md")).content(StandardCharsets.UTF_8)
			.contains("| %s | %s | %s |".formatted(store.title,
					(store == Store.CACHE2K) ? "Only by name" : "By name or by `*`",
					store.options.contains(Option.WRITER) ? "The entry; with a writer, all entries" : "The entry"));
	}

	private void assertDropsAll(Subject subject, Runnable change) {
		KEYS.forEach((key) -> receiver.cache(subject).put(key, "old"));
		assertDrops(subject, "a", true, change);
		assertThat(KEYS).allMatch((key) -> receiver.cache(subject).get(key, String.class) == null);
	}

	private void assertDrops(Subject subject, Object key, boolean all, Runnable change) {
		Cache cache = receiver.cache(subject);
		deliver();
		cache.put(key, "old");
		cache.put(OTHER, "other");
		receiver.effects.get(subject).take();
		deliver(change);
		assertThat(receiver.effects.get(subject).take()).as("%s: side effects of %s", subject, key).isEmpty();
		assertThat(cache.get(key, String.class)).as("%s: %s", subject, key).isNull();
		assertThat(cache.get(OTHER, String.class)).as("%s: the entry beside %s", subject, key)
			.isEqualTo(all ? null : "other");
	}

	private static void deliver() {
		deliver(() -> {
		});
	}

	/**
	 * Wait until the receiver has applied a change. Evictions arrive in order, and a
	 * crash drops the marker too.
	 */
	private static void deliver(Runnable change) {
		Cache markers = receiver.context.getBean("markers", CacheManager.class).getCache("markers");
		UUID marker = UUID.randomUUID();
		markers.put(marker, "");
		change.run();
		if (Cluster.service(sender.context).isRunning()) {
			sender.context.getBean(ClusterCaches.class).evictOnOthers("markers", marker);
		}
		cluster.settle();
		Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> markers.get(marker) == null);
		cluster.settle();
	}

	record Sku(int number) implements Serializable {
	}

	record Subject(Store store, Option option) {

		boolean hasWriter() {
			return this.option == Option.WRITER || this.option == Option.NATIVE_WRITER;
		}

		@Override
		public String toString() {
			return this.store + "-" + this.option;
		}

	}

	/**
	 * An application with one cache manager for each subject.
	 */
	private static final class Instance {

		private final ClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader());

		private final Map<Subject, SideEffects> effects = new HashMap<>();

		private final ApplicationContext context;

		/**
		 * Only one instance in a JVM can register a cache's statistics with JMX.
		 */
		Instance(boolean statistics) {
			String named = SUBJECTS.stream()
				.filter((subject) -> subject.store() == Store.CACHE2K)
				.map(Subject::toString)
				.collect(Collectors.joining(","));
			this.context = cluster.start(Changes.class, (beans) -> {
				cluster.control(beans);
				beans.getBeanFactory().registerSingleton("markers", new ConcurrentMapCacheManager("markers"));
				for (Subject subject : SUBJECTS) {
					Option option = (subject.option() != Option.STATISTICS || statistics) ? subject.option()
							: Option.PLAIN;
					this.effects.put(subject, new SideEffects());
					beans.getBeanFactory()
						.registerSingleton(subject.toString(), subject.store()
							.create(subject.toString(), option, this.effects.get(subject), this.loader));
				}
			}, "macula.gossip.cache.names=*," + named, "management.metrics.enable.cache=false");
		}

		Cache cache(Subject subject) {
			return this.context.getBean(subject.toString(), CacheManager.class).getCache(subject.toString());
		}

		Changes changes() {
			return this.context.getBean(Changes.class);
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(FirstArgument.class)
	static class Changes {

		@Cacheable(key = "#key", sync = true)
		String load(Cache cache, Object key, Runnable meanwhile) {
			meanwhile.run();
			return "old";
		}

		@CacheEvict(key = "#key")
		void evict(Cache cache, Object key) {
		}

		@CachePut(key = "#key")
		String put(Cache cache, Object key) {
			return "new";
		}

		@CacheEvict(allEntries = true)
		void clear(Cache cache) {
		}

	}

	static class FirstArgument implements CachingConfigurer {

		@Override
		public CacheResolver cacheResolver() {
			return (context) -> List.of((Cache) context.getArgs()[0]);
		}

	}

}
