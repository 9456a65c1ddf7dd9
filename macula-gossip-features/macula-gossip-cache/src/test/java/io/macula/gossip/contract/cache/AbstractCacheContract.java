package io.macula.gossip.contract.cache;

import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.TestTransactions;
import jdk.net.UnixDomainPrincipal;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Contract tests for cache eviction between two instances. After a change on the sender,
 * the receiver must not serve the old value. The eviction must have no side effect on the
 * receiver's cache, such as a call to its loader or writer.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractCacheContract {

	private static final List<Object> KEYS = List.of("a", 1, 2L, new BigDecimal("1.50"), new UUID(1, 2), new Date(1),
			LocalDate.of(2026, 3, 1), OffsetDateTime.parse("2026-03-01T00:30+02:00"), Duration.ofDays(1),
			new SimpleKey("a", 1), List.of("a", 1), DayOfWeek.MONDAY, new Sku(1), new Timestamp(2),
			PageRequest.of(0, 10), Sort.by("name"), new SimpleKey("a", new Sku(1)));

	private static final Sku OTHER = new Sku(0);

	private static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	private final Cluster cluster = Cluster.inMemory();

	private final boolean direct;

	Instance sender;

	Instance receiver;

	AbstractCacheContract(boolean direct) {
		this.direct = direct;
	}

	@BeforeAll
	void start() {
		this.sender = new Instance(this.cluster, this.direct, false);
		this.receiver = new Instance(this.cluster, this.direct, true);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	List<Subject> subjects() {
		return Subject.all(this.direct);
	}

	Stream<Subject> loaders() {
		return subjects().stream().filter(Subject::hasLoader);
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void eachKindOfEvictionShouldBeSentOnceAndNotEchoedByTheReceiver(Subject subject) {
		Stream.of(Way.values()).filter((way) -> subject.direct() || !way.isDirect()).forEach((way) -> {
			long echoes = Broadcasts.evictionsSent(this.receiver.context);
			assertDrops(subject, "a", way.clears() || subject.hasWriter(), () -> {
				long sent = Broadcasts.evictionsSent(this.sender.context);
				TestTransactions.commit(() -> way.evict(this.sender.context, this.sender.cache(subject), "a"));
				assertThat(Broadcasts.evictionsSent(this.sender.context) - sent)
					.as("cache %s: number of evictions sent for one %s operation", subject, way)
					.isOne();
			});
			assertThat(Broadcasts.evictionsSent(this.receiver.context))
				.as("cache %s: the receiver sends no eviction back after a %s operation", subject, way)
				.isEqualTo(echoes);
		});
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void populatingTheCacheShouldSendNoEviction(Subject subject) {
		Cache cache = this.sender.cache(subject);
		long sent = Broadcasts.evictionsSent(this.sender.context);
		this.sender.changes().read(cache, "annotated", "row");
		if (cache.get("direct") == null && !subject.hasLoader()) {
			cache.put("direct", "row");
			assertThat(cache.get("direct", String.class)).isEqualTo("row");
		}
		cache.putIfAbsent("absent", "row");
		assertThat(Broadcasts.evictionsSent(this.sender.context)).isEqualTo(sent);
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void evictOnOthersShouldKeepTheLocalEntry(Subject subject) {
		this.sender.seed(subject, "a", "new");
		assertDrops(subject, "a", subject.hasWriter(),
				() -> this.sender.context.getBean(ClusterCaches.class).evictOnOthers(subject.toString(), "a"));
		assertThat(this.sender.cache(subject).get("a", String.class)).isEqualTo("new");
	}

	@Test
	void eachNodeShouldWarnOnceWhenTheClassOfACacheKeyIsNotOpenToReflection(CapturedOutput output) {
		Subject subject = new Subject(Store.SIMPLE, Option.PLAIN, this.direct);
		Object closed = new UnixDomainPrincipal(() -> "ann", () -> "staff");
		int start = output.length();
		for (Object evicted : List.of(closed, new Sku(1), closed, new Sku(1))) {
			assertDrops(subject, closed, true, () -> this.sender.changes().evict(this.sender.cache(subject), evicted));
		}
		assertThat(Warnings.in(output.toString().substring(start))).hasSize(2)
			.allMatch((line) -> line.contains("opens jdk.net to io.macula.gossip.cache;"));
	}

	/**
	 * Tests a race in a write-through cache. While the cache is deleting a database row,
	 * an eviction from another instance clears the cache. A reader then caches the row,
	 * which has not been deleted yet.
	 */
	@Test
	void staleValueLoadedDuringAWriteThroughDeleteShouldNotStayCached() {
		for (Way way : List.of(Way.CACHE_EVICT, Way.CLUSTER_EVICT)) {
			assertDropsRowLoadedDuring("delete", (cache) -> way.evict(this.receiver.context, cache, "a"));
		}
	}

	@Test
	void evictionShouldNotRemoveEntriesWithSimilarKeys() {
		Subject subject = new Subject(Store.CAFFEINE, Option.PLAIN, this.direct);
		Cache cache = this.receiver.cache(subject);
		List<Object> keys = Stream.concat(KEYS.stream(),
				Stream.of(1L, new Sku(2), new Date(3), new Timestamp(4),
						ZonedDateTime.parse("2026-01-02T03:04+01:00[Europe/Paris]"), YearMonth.of(2026, 1),
						LocalTime.NOON, PageRequest.of(1, 10), PageRequest.of(0, 10, Sort.by("name")),
						PageRequest.of(0, 10, Sort.by("name").descending()), Pageable.unpaged(),
						new SimpleKey("a", PageRequest.of(0, 10)), new SimpleKey("a", DayOfWeek.MONDAY),
						new SimpleKey("a", DayOfWeek.FRIDAY)))
			.toList();
		deliver();
		System.gc();
		for (Object key : keys) {
			keys.forEach((other) -> this.receiver.seed(subject, other, "old"));
			deliver(() -> this.sender.changes().evict(this.sender.cache(subject), key));
			assertThat(keys).filteredOn((other) -> cache.get(other) == null).containsExactly(key);
		}
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void evictionShouldDropTheRemoteEntryWithoutLoadsOrWrites(Subject subject, CapturedOutput output) {
		int start = output.length();
		KEYS.forEach((key) -> assertDrops(subject, key, subject.hasWriter(),
				() -> this.sender.changes().evict(this.sender.cache(subject), key)));
		assertThat(Warnings.in(output.toString().substring(start))).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void cachePutAnnotationShouldDropTheRemoteEntryWithoutLoadsOrWrites(Subject subject) {
		KEYS.forEach((key) -> assertDrops(subject, key, subject.hasWriter(),
				() -> TestTransactions.commit(() -> this.sender.changes().put(this.sender.cache(subject), key))));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void clearShouldDropAllRemoteEntriesWithoutLoadsOrWrites(Subject subject) {
		assertDropsAll(subject, () -> this.sender.changes().clear(this.sender.cache(subject)));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenAnotherInstanceCrashesShouldClearTheLocalCacheWithoutLoadsOrWrites(Subject subject) {
		GossipClusterService service = Cluster.service(this.sender.context);
		try {
			// Simulate a crash by stopping only the cluster service. Closing the
			// application would notify the receiver of an orderly shutdown.
			assertDropsAll(subject, () -> {
				service.stop();
				this.cluster.awaitLinks();
			});
		}
		finally {
			service.start();
			this.cluster.awaitLinks();
			deliver();
		}
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenKeyTypeIsUnsupportedShouldClearTheWholeRemoteCacheAndWarn(Subject subject, CapturedOutput output) {
		assertDrops(subject, Locale.FRENCH, true,
				() -> this.sender.changes().evict(this.sender.cache(subject), Locale.FRENCH));
		this.sender.changes().evict(this.sender.cache(subject), Locale.GERMAN);
		assertThat(output).containsOnlyOnce("Evictions clear the whole cache '%s'".formatted(subject));
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void evictAndPutInOneTransactionShouldReachTheCacheWriterInOrder(Subject subject) {
		this.sender.effects.get(subject).take();
		TestTransactions.commit(() -> {
			this.sender.changes().evict(this.sender.cache(subject), "a");
			this.sender.changes().put(this.sender.cache(subject), "a");
		});
		assertThat(this.sender.effects.get(subject).take()).filteredOn(Set.of("delete", "write")::contains)
			.isEqualTo(subject.hasWriter() ? List.of("delete", "write") : List.of());
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void whenEvictionArrivesWhileCacheableMethodRunsShouldDropTheLoadedEntry(Subject subject) {
		assertDropsLoaded(subject,
				(meanwhile) -> this.receiver.changes().load(this.receiver.cache(subject), "a", meanwhile));
	}

	@ParameterizedTest
	@MethodSource("loaders")
	void whenEvictionArrivesWhileCacheLoaderRunsShouldDropTheLoadedEntry(Subject subject) {
		assertDropsLoaded(subject, (meanwhile) -> {
			this.receiver.effects.get(subject).during("load", () -> {
				meanwhile.run();
				return "old";
			});
			assertThat(this.receiver.changes().read(this.receiver.cache(subject), "a", null)).isEqualTo("old");
		});
	}

	/**
	 * Tests a race in a write-through cache. While the cache is updating a database row,
	 * an eviction from another instance clears the cache. A reader then caches the row's
	 * old value.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void staleValueLoadedDuringAWriteThroughPutShouldNotStayCached(boolean transactionAware) {
		assertDropsRowLoadedDuring("write", (cache) -> TestTransactions.commit(() -> this.receiver.changes()
			.put(transactionAware ? new TransactionAwareCacheDecorator(cache) : cache, "a")));
	}

	@ParameterizedTest
	@CsvSource({ "true,false", "true,true", "false,true" })
	void whenWriteThroughCacheHasACustomDecoratorShouldWarn(boolean own, boolean transactionAware,
			CapturedOutput output) {
		String name = "decorated-%s-%s".formatted(own, transactionAware);
		Cache cache = Store.JCACHE_EHCACHE.create(name, Option.WRITER, new SideEffects(), this.sender.loader)
			.getCache(name);
		if (own) {
			cache = new TransactionAwareCacheDecorator(cache) {
			};
		}
		this.sender.changes().evict(transactionAware ? new TransactionAwareCacheDecorator(cache) : cache, "a");
		assertThat(Warnings.in(output)).filteredOn((line) -> line.contains(name))
			.hasSize(own ? 1 : 0)
			.allMatch((line) -> line.matches(".*bypass \\S*AbstractCacheContract.*stay stale.*"));
	}

	@ParameterizedTest
	@EnumSource(Store.class)
	void manualShouldDescribeEachCacheStore(Store store) {
		assertThat(Project.ROOT.resolve("docs/caches.md")).content(StandardCharsets.UTF_8)
			.contains("| %s | %s | %s |".formatted(store.title, "By name or by `*`",
					store.options.contains(Option.WRITER) ? "The entry; with a writer, all entries" : "The entry"));
	}

	void assertDropsRowLoadedDuring(String call, Consumer<Cache> write) {
		Subject subject = new Subject(Store.JCACHE_EHCACHE, Option.NATIVE_WRITER, this.direct);
		Cache cache = this.receiver.cache(subject);
		SideEffects table = this.receiver.effects.get(subject);
		deliver();
		table.during(call, () -> CompletableFuture.runAsync(() -> {
			deliver(() -> this.sender.changes().evict(this.sender.cache(subject), "another row"));
			table.during("load", () -> "old");
			assertThat(cache.get("a", String.class)).isEqualTo("old");
		}, NEW_THREAD).join());
		write.accept(cache);
		deliver();
		assertThat(cache.get("a", String.class)).isNotEqualTo("old");
	}

	void assertDropsLoaded(Subject subject, Consumer<Runnable> load) {
		for (Way way : List.of(Way.CACHE_EVICT, Way.CACHE_EVICT_ALL)) {
			deliver(() -> this.sender.changes().clear(this.sender.cache(subject)));
			this.receiver.effects.get(subject).take();
			List<CompletableFuture<?>> evictions = new ArrayList<>();
			load.accept(() -> {
				CompletableFuture<?> applied = CompletableFuture.runAsync(
						() -> deliver(() -> way.evict(this.sender.context, this.sender.cache(subject), "a")),
						NEW_THREAD);
				evictions.add(applied);
				Awaitility.await()
					.pollInterval(Duration.ofMillis(2))
					.until(() -> applied.isDone() || evictionWaitsInAStore());
			});
			evictions.forEach(CompletableFuture::join);
			assertThat(this.receiver.effects.get(subject).take())
				.as("cache %s: a remote eviction does not call the cache writer", subject)
				.doesNotContain("delete", "deleteAll");
			assertThat(this.receiver.cache(subject).get("a", String.class))
				.as("cache %s: an entry is dropped if a remote %s operation arrives while the entry is loading",
						subject, way)
				.isNull();
		}
	}

	/**
	 * Return whether an eviction thread is blocked inside a cache store. Some stores
	 * block an eviction until a running load has ended.
	 */
	private static boolean evictionWaitsInAStore() {
		return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
			.filter((thread) -> thread.getThreadName().startsWith("gossip-cache") && thread.getLockInfo() != null)
			.flatMap((thread) -> Stream.of(thread.getStackTrace()))
			.anyMatch((frame) -> Set.of("evict", "evictIfPresent", "clear", "invalidate")
				.contains(frame.getMethodName()));
	}

	private void assertDropsAll(Subject subject, Runnable change) {
		KEYS.forEach((key) -> this.receiver.seed(subject, key, "old"));
		assertDrops(subject, "a", true, change);
		assertThat(KEYS).allMatch((key) -> this.receiver.cache(subject).get(key, String.class) == null);
	}

	private void assertDrops(Subject subject, Object key, boolean all, Runnable change) {
		Cache cache = this.receiver.cache(subject);
		deliver();
		this.receiver.seed(subject, key, "old");
		this.receiver.seed(subject, OTHER, "other");
		this.receiver.effects.get(subject).take();
		deliver(change);
		assertThat(this.receiver.effects.get(subject).take())
			.as("cache %s: side effects, such as loads or writes, of receiving an eviction for key %s", subject, key)
			.isEmpty();
		assertThat(cache.get(key, String.class)).as("cache %s: the receiver drops the entry for key %s", subject, key)
			.isNull();
		assertThat(cache.get(OTHER, String.class))
			.as("cache %s: other entries on the receiver after the eviction of key %s", subject, key)
			.isEqualTo(all ? null : "other");
	}

	private void deliver() {
		Changes.deliver(this.cluster, this.sender.context, this.receiver.context);
	}

	private void deliver(Runnable change) {
		Changes.deliver(this.cluster, this.sender.context, this.receiver.context, change);
	}

	record Sku(int number) implements Serializable {
	}

}
