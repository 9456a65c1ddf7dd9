package io.macula.gossip.contract.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests loads, puts and transactions that an eviction overtakes. Row 0 has a string as
 * its key, and row 1 has a record.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutdatedLoadContractIT {

	private static final Subject CAFFEINE = new Subject(Store.CAFFEINE, Option.PLAIN, true);

	private static final int SLOW_ROW = 4;

	private final Cluster cluster = Cluster.onLoopback();

	private final Versions versions = new Versions();

	private VersionedInstance reader;

	private VersionedInstance other;

	@BeforeAll
	void start() {
		this.reader = new VersionedInstance(this.cluster, this.versions, Listener.class);
		this.other = new VersionedInstance(this.cluster, this.versions);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.versions.close();
	}

	Stream<Arguments> reads() {
		return reads((read, subject) -> true);
	}

	/**
	 * Nothing shows whether a store's own loader has run, or in which transaction.
	 */
	Stream<Arguments> visibleLoads() {
		return reads((read, subject) -> !subject.hasLoader());
	}

	Stream<Arguments> unsynchronizedReads() {
		return reads((read, subject) -> !read.isSynchronized());
	}

	Stream<Arguments> synchronizedReads() {
		return reads((read, subject) -> read.isSynchronized());
	}

	Stream<Arguments> sharedLoads() {
		return reads(Read::sharesLoads);
	}

	Stream<Arguments> loadsWithoutALock() {
		return reads((read, subject) -> read.isSynchronized() && !read.sharesLoads(subject));
	}

	Stream<Subject> stores() {
		return VersionedInstance.SUBJECTS.stream().filter(Read.CACHEABLE::supports);
	}

	Stream<Subject> reactiveStores() {
		return VersionedInstance.SUBJECTS.stream().filter(Read.MONO::supports);
	}

	private Stream<Arguments> reads(BiPredicate<Read, Subject> wanted) {
		return VersionedInstance.SUBJECTS.stream()
			.flatMap((subject) -> Stream.of(Read.values())
				.filter((read) -> read.supports(subject) && wanted.test(read, subject))
				.map((read) -> Arguments.of(subject, read)));
	}

	@ParameterizedTest
	@MethodSource("unsynchronizedReads")
	void loadThatBeganBeforeAnEvictionShouldNotBeKept(Subject subject, Read read) {
		assertFreshAfterEachChange(subject, read, (id, change) -> {
			try (HeldLoad load = hold(subject, read, id)) {
				change.run();
			}
		});
	}

	@ParameterizedTest
	@MethodSource("unsynchronizedReads")
	void loadThatBeganBeforeAnEvictionOfAnotherKeyShouldBeKept(Subject subject, Read read) {
		clear(subject);
		try (HeldLoad load = hold(subject, read, 0)) {
			this.other.change(subject, Way.CACHE_EVICT, 1);
			this.other.change(subject, Way.CACHE_EVICT, 2);
			this.other.flush();
		}
		assertCached(subject, read, 0);
	}

	@ParameterizedTest
	@MethodSource("stores")
	void cachePutThatBeganBeforeAnEvictionShouldNotBeKept(Subject subject) {
		assertFreshAfterEachChange(subject, Read.CACHEABLE, (id, change) -> {
			try (HeldLoad put = new HeldLoad(() -> this.versions.update(id), (update) -> put(subject, id, update))) {
				change.run();
			}
		});
	}

	@ParameterizedTest
	@MethodSource("stores")
	void cachePutThatBeganAfterAnEvictionShouldBeKept(Subject subject) {
		this.other.change(subject, Way.CACHE_EVICT, 0);
		this.other.flush();
		put(subject, 0, Load.of(() -> this.versions.update(0)));
		this.reader.flush();
		assertCached(subject, Read.CACHEABLE, 0);
	}

	@ParameterizedTest
	@MethodSource("reads")
	void oldRowThatIsLoadedBeforeACachePutCommitsShouldNotBeKept(Subject subject, Read read) {
		for (int id : List.of(0, 1)) {
			int version = this.reader.inTransaction(Isolation.READ_COMMITTED, () -> {
				int updated = putOfThisThread(subject, id);
				expire(subject, id);
				assertThat(CompletableFuture.supplyAsync(() -> this.reader.read(subject, read, id), Load.NEW_THREAD))
					.succeedsWithin(VersionedInstance.TIMEOUT)
					.isEqualTo(updated - 1);
				return updated;
			});
			assertThat(this.reader.read(subject, read, id)).isEqualTo(version);
		}
	}

	@ParameterizedTest
	@MethodSource("reads")
	void oldRowThatIsLoadedBeforeAnEvictionOnOthersCommitsShouldNotBeKept(Subject subject, Read read) {
		clear(subject);
		int version = this.reader.inTransaction(Isolation.READ_COMMITTED, () -> {
			int updated = this.versions.update(0);
			this.reader.caches().evictOnOthers(subject.toString(), Versions.key(0));
			CompletableFuture.runAsync(() -> this.reader.read(subject, read, 0), Load.NEW_THREAD).join();
			return updated;
		});
		assertThat(this.reader.read(subject, read, 0)).isEqualTo(version);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void ownLoadShouldOutdateACachePutOnlyWhileItsTransactionIsSuspended(boolean suspended) {
		TransactionTemplate inner = new TransactionTemplate(
				this.reader.context.getBean(PlatformTransactionManager.class));
		inner.setPropagationBehavior(suspended ? TransactionDefinition.PROPAGATION_NOT_SUPPORTED
				: TransactionDefinition.PROPAGATION_REQUIRED);
		clear(CAFFEINE);
		this.reader.inTransaction(Isolation.READ_COMMITTED, () -> {
			putOfThisThread(CAFFEINE, 0);
			expire(CAFFEINE, 0);
			return inner.execute((status) -> this.reader.read(CAFFEINE, Read.CACHEABLE, 0));
		});
		assertThat(this.reader.read(CAFFEINE, Read.CACHEABLE, 0, Load.of(() -> -1)))
			.as("the cached version, or -1 for a miss")
			.isEqualTo(suspended ? -1 : this.versions.read(0));
	}

	@ParameterizedTest
	@MethodSource("reads")
	void cachePutShouldBeKeptIfItsTransactionOnlyOverlapsHitsAndOtherLoads(Subject subject, Read read) {
		clear(subject);
		this.reader.read(subject, read, 0);
		this.reader.inTransaction(Isolation.READ_COMMITTED, () -> {
			putOfThisThread(subject, 0);
			for (int id : List.of(0, 1)) {
				CompletableFuture.runAsync(() -> this.reader.read(subject, read, id), Load.NEW_THREAD).join();
			}
			this.reader.cache(subject).putIfAbsent(Versions.key(0), -2);
			return this.reader.read(subject, read, 0);
		});
		assertThat(this.reader.read(subject, read, 0, Load.of(() -> -1))).isEqualTo(this.versions.read(0));
	}

	@ParameterizedTest
	@MethodSource("unsynchronizedReads")
	void outdatedLoadShouldNotPassForALaterOneAfterAnotherThreadsPut(Subject subject, Read read) {
		List<String> stale = new ArrayList<>();
		for (boolean direct : List.of(false, true)) {
			clear(subject);
			HeldLoad outdated = hold(subject, read, 1);
			if (direct) {
				this.reader.cache(subject).put(Versions.key(1), this.versions.update(1));
			}
			else {
				putOfThisThread(subject, 1);
			}
			clear(subject);
			try (HeldLoad later = hold(subject, read, 1)) {
				outdated.close();
				if (this.reader.read(subject, read, 1) != this.versions.read(1)) {
					stale.add(direct ? "put" : "@CachePut");
				}
			}
		}
		assertThat(stale).as("the changes after which the entry was stale").isEmpty();
	}

	private int putOfThisThread(Subject subject, int id) {
		return put(subject, id, Load.of(() -> this.versions.update(id)));
	}

	/**
	 * Remove an entry as the store itself does, which is no change.
	 */
	@SuppressWarnings("unchecked")
	private void expire(Subject subject, int id) {
		Object store = this.reader.cache(subject).getNativeCache();
		if (store instanceof javax.cache.Cache<?, ?> jcache) {
			((javax.cache.Cache<Object, ?>) jcache).remove(Versions.key(id));
		}
		else {
			entriesOf(store).remove(Versions.key(id));
		}
	}

	private Map<?, ?> entriesOf(Object store) {
		if (store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> caffeine) {
			return caffeine.asMap();
		}
		return (store instanceof org.cache2k.Cache<?, ?> cache2k) ? cache2k.asMap() : (Map<?, ?>) store;
	}

	@ParameterizedTest
	@MethodSource("reactiveStores")
	void reactiveCachePutThatBeganBeforeAnEvictionShouldNotBeKept(Subject subject) {
		assertFreshAfterEachChange(subject, Read.MONO, (id, change) -> {
			try (HeldLoad put = new HeldLoad(() -> this.versions.update(id),
					(update) -> putReactively(subject, id, update).block())) {
				change.run();
			}
		});
	}

	@ParameterizedTest
	@MethodSource("reactiveStores")
	void reactiveCachePutThatNothingOvertakesShouldBeKept(Subject subject) {
		clear(subject);
		Load update = Load.of(() -> this.versions.update(0));
		putReactively(subject, 0, update).block(VersionedInstance.TIMEOUT);
		assertCached(subject, Read.MONO, 0);
		inReactiveTransaction(putReactively(subject, 0, update)).block(VersionedInstance.TIMEOUT);
		assertCached(subject, Read.MONO, 0);
	}

	@Test
	void importShouldKeepMoreEntriesThanThereAreMarks() {
		Cache totals = this.reader.cache("totals");
		// More than are remembered, since the commit marks each key again
		List<Integer> keys = IntStream.range(0, 17_000).boxed().toList();
		this.reader.inTransaction(Isolation.DEFAULT, () -> {
			keys.forEach((key) -> this.reader.methods.cachePut(totals, key, Load.of(() -> 1)));
			return this.reader.methods.cacheable(totals, "another", Load.of(() -> 1));
		});
		this.reader.flush();
		assertThat(keys.stream().filter((key) -> totals.get(key) == null).count()).as("dropped entries").isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void ownEvictionShouldOutdateATransactionOnlyWhileThatIsSuspended(boolean suspended) {
		clear(CAFFEINE);
		TransactionTemplate inner = new TransactionTemplate(
				this.reader.context.getBean(PlatformTransactionManager.class));
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		int second = this.reader.inTransaction(Isolation.REPEATABLE_READ, () -> {
			this.reader.change(CAFFEINE, Way.CACHE_EVICT, 2);
			inner.execute((status) -> this.reader.change(CAFFEINE, Way.CACHE_EVICT, 0));
			int id = suspended ? 0 : 2;
			this.reader.read(CAFFEINE, Read.CACHEABLE, id);
			return CompletableFuture
				.supplyAsync(() -> this.reader.read(CAFFEINE, Read.CACHEABLE, id, Load.of(() -> -1)), Load.NEW_THREAD)
				.join();
		});
		assertThat(second).as("the cached version, or -1 for a miss").isEqualTo(suspended ? -1 : this.versions.read(2));
	}

	@ParameterizedTest
	@MethodSource("reactiveStores")
	void reactiveReadShouldNotBlockItsThreadBehindAnOutdatedLoad(Subject subject) {
		clear(subject);
		CompletableFuture<Integer> value;
		try (HeldLoad slow = holdAndEvict(subject, Read.SYNC, 0)) {
			Mono<Integer> row = Mono.fromSupplier(() -> this.versions.read(0));
			CompletableFuture<CompletableFuture<Integer>> subscribed = CompletableFuture.supplyAsync(
					() -> this.reader.methods.monoSync(this.reader.cache(subject), Versions.key(0), row).toFuture(),
					Load.NEW_THREAD);
			assertThat(subscribed).succeedsWithin(VersionedInstance.TIMEOUT);
			value = subscribed.join();
		}
		assertThat(value).succeedsWithin(VersionedInstance.TIMEOUT).isEqualTo(this.versions.read(0));
	}

	@ParameterizedTest
	@MethodSource("visibleLoads")
	void loadWhoseTransactionBeganBeforeAnEvictionShouldNotBeKept(Subject subject, Read read) {
		assertFreshAfterEachChange(subject, read,
				(id, change) -> this.reader.inTransaction(Isolation.REPEATABLE_READ, () -> {
					int snapshot = this.versions.read(id);
					CompletableFuture.runAsync(change, Load.NEW_THREAD).join();
					assertThat(this.versions.read(id)).as("the transaction's snapshot").isEqualTo(snapshot);
					return this.reader.read(subject, read, id);
				}));
	}

	@ParameterizedTest
	@MethodSource("visibleLoads")
	void valueOfAnOldTransactionShouldNotReachAnInnerOneOrOutlastAnEviction(Subject subject, Read read) {
		clear(subject);
		TransactionTemplate inner = new TransactionTemplate(
				this.reader.context.getBean(PlatformTransactionManager.class),
				new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));
		this.reader.inTransaction(Isolation.READ_COMMITTED, () -> {
			clear(subject);
			this.reader.read(subject, read, 0, Load.of(() -> -1));
			clear(subject);
			assertThat(this.reader.read(subject, read, 0, Load.of(() -> -2))).as("after an eviction").isEqualTo(-2);
			int innerRead = inner.execute((status) -> this.reader.read(subject, read, 0, Load.of(() -> -3)));
			return assertThat(innerRead).as("in an inner transaction").isEqualTo(-3);
		});
		clear(subject);
	}

	@ParameterizedTest
	@MethodSource("loadsWithoutALock")
	void readerShouldNotGetWhatAnOlderTransactionStoresDuringItsLoad(Subject subject, Read read) {
		clear(subject);
		CompletableFuture<Void> loading = new CompletableFuture<>();
		CompletableFuture<Void> stored = new CompletableFuture<>();
		Load slow = new Load(() -> this.versions.read(0), () -> {
			loading.complete(null);
			stored.join();
		});
		CompletableFuture<Integer> later = this.reader.inTransaction(Isolation.REPEATABLE_READ, () -> {
			this.versions.read(0);
			CompletableFuture<Integer> version = CompletableFuture.supplyAsync(() -> {
				this.other.change(subject, Way.CACHE_EVICT, 0);
				this.other.flush();
				return this.reader.read(subject, read, 0, slow);
			}, Load.NEW_THREAD);
			loading.join();
			this.reader.read(subject, read, 0);
			stored.complete(null);
			return version;
		});
		assertThat(later).succeedsWithin(VersionedInstance.TIMEOUT).isEqualTo(this.versions.read(0));
	}

	@ParameterizedTest
	@MethodSource("reads")
	void loadWhoseTransactionBeganAfterAnEvictionShouldBeKept(Subject subject, Read read) {
		this.other.change(subject, Way.CACHE_EVICT, 0);
		this.other.flush();
		this.reader.inTransaction(Isolation.REPEATABLE_READ, () -> this.reader.read(subject, read, 0));
		assertCached(subject, read, 0);
	}

	@ParameterizedTest
	@MethodSource("reactiveStores")
	void loadWhoseReactiveTransactionBeganBeforeAnEvictionShouldNotBeKept(Subject subject) {
		assertFreshAfterEachChange(subject, Read.MONO, (id, change) -> {
			int snapshot = this.versions.read(id);
			assertThat(readInReactiveTransaction(subject, id,
					Mono.fromFuture(() -> CompletableFuture.runAsync(change, Load.NEW_THREAD))))
				.as("the transaction's snapshot")
				.isEqualTo(snapshot);
		});
	}

	@ParameterizedTest
	@MethodSource("reactiveStores")
	void loadWhoseReactiveTransactionBeganAfterAnEvictionShouldBeKept(Subject subject) {
		this.other.change(subject, Way.CACHE_EVICT, 0);
		this.other.flush();
		readInReactiveTransaction(subject, 0, Mono.empty());
		assertCached(subject, Read.MONO, 0);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void totalShouldNotBeComputedFromAPriceThatWasEvictedBeforeIt(int id) {
		clear(CAFFEINE);
		AtomicInteger computations = new AtomicInteger();
		Supplier<Integer> total = () -> this.reader.methods.cacheable(this.reader.cache("totals"), Versions.key(id),
				new Load(() -> this.reader.read(CAFFEINE, Read.CACHEABLE, id), computations::incrementAndGet));
		total.get();
		int price;
		// The slow load makes the removal of the price later than that of the total
		try (HeldLoad slow = holdAndEvict(CAFFEINE, Read.SYNC, SLOW_ROW)) {
			price = this.other.change(CAFFEINE, Way.CACHE_EVICT, id);
			Way.CACHE_EVICT.evict(this.other.context, this.other.cache("totals"), Versions.key(id));
			VersionedInstance.await(() -> total.get() != null && computations.get() > 1);
		}
		this.other.flush();
		assertThat(total.get()).as("the total").isEqualTo(price);
	}

	@ParameterizedTest
	@MethodSource("synchronizedReads")
	void slowLoadShouldNotDelayTheEvictionsOfOtherKeys(Subject subject, Read read) {
		clear(subject);
		List<Integer> ids = List.of(0, 1, 2, 3);
		ids.forEach((id) -> this.reader.read(subject, read, id));
		try (HeldLoad slow = holdAndEvict(subject, read, SLOW_ROW)) {
			List<Integer> changed = ids.stream().map((id) -> this.other.change(subject, Way.CACHE_EVICT, id)).toList();
			this.other.awaitArrivalAt(this.reader);
			assertThat(CompletableFuture.supplyAsync(
					() -> ids.stream().map((id) -> this.reader.read(subject, read, id)).toList(), Load.NEW_THREAD))
				.as("versions read during the slow load")
				.succeedsWithin(VersionedInstance.TIMEOUT)
				.isEqualTo(changed);
		}
	}

	@ParameterizedTest
	@MethodSource("sharedLoads")
	void callersThatWaitForAnOutdatedLoadShouldNotReloadOneAfterAnother(Subject subject, Read read) {
		clear(subject);
		AtomicInteger reloads = new AtomicInteger();
		Load reload = new Load(() -> this.versions.read(0), reloads::incrementAndGet);
		List<FutureTask<Integer>> callers;
		try (HeldLoad slow = hold(subject, read, 0)) {
			callers = Stream.generate(() -> startWaiting(() -> this.reader.read(subject, read, 0, reload)))
				.limit(8)
				.toList();
			this.other.change(subject, Way.CACHE_EVICT, 0);
			this.other.awaitArrivalAt(this.reader);
		}
		assertThat(callers).allSatisfy((caller) -> assertThat(caller).succeedsWithin(VersionedInstance.TIMEOUT));
		assertThat(reloads).as("reloads: one at most, if the removal overtakes a caller").hasValueLessThanOrEqualTo(1);
		this.other.flush();
		assertThat(this.reader.read(subject, read, 0)).isEqualTo(this.versions.read(0));
	}

	@ParameterizedTest
	@MethodSource("synchronizedReads")
	void readerThatBeganAfterAnEvictionShouldNotShareAnOutdatedLoad(Subject subject, Read read) {
		for (int id : List.of(0, 1)) {
			clear(subject);
			FutureTask<Integer> later;
			try (HeldLoad slow = hold(subject, read, id)) {
				startWaiting(() -> this.reader.read(subject, read, id));
				this.other.change(subject, Way.CACHE_EVICT, id);
				this.other.awaitArrivalAt(this.reader);
				later = startWaiting(() -> this.reader.read(subject, read, id));
			}
			assertThat(later).as("version of %s", Versions.key(id))
				.succeedsWithin(VersionedInstance.TIMEOUT)
				.isEqualTo(this.versions.read(id));
		}
	}

	@Test
	void eventsShouldNotWaitForASlowLoad(CapturedOutput output) {
		clear(CAFFEINE);
		this.reader.read(CAFFEINE, Read.SYNC, 0);
		Map<String, Integer> reads = new ConcurrentHashMap<>();
		this.reader.context.getBean(Listener.class).action = (event) -> reads.put(event.sender(),
				this.reader.read(CAFFEINE, Read.SYNC, 0));
		try (ConfigurableApplicationContext billing = this.cluster.start(Listener.class,
				"spring.application.name=billing")) {
			CompletableFuture<List<NodeName>> flush;
			try (HeldLoad slow = holdAndEvict(CAFFEINE, Read.SYNC, SLOW_ROW)) {
				this.other.change(CAFFEINE, Way.CACHE_EVICT, 0);
				flush = this.other.caches().flush();
				this.other.awaitArrivalAt(this.reader);
				this.other.context.getBean(ClusterEventPublisher.class).publish(new Changed("orders"));
				billing.getBean(ClusterEventPublisher.class).publish(new Changed("billing"), EventTarget.all());
				VersionedInstance.await(() -> reads.size() == 2);
				assertThat(flush).as("flush(), which waits for the removal that the load blocks").isNotDone();
			}
			assertThat(flush.join()).isEmpty();
			assertThat(reads.values()).containsOnly(this.versions.read(0));
			assertThat(Warnings.in(output)).noneMatch((line) -> line.contains("no longer wait"));
		}
	}

	/**
	 * Run a scenario for each kind of key and of change, on the reader and on the other
	 * instance. Afterwards, the reader must read the current row.
	 * @param scenario receives the id of the row, and a task that changes the row and
	 * flushes
	 */
	private void assertFreshAfterEachChange(Subject subject, Read read, BiConsumer<Integer, Runnable> scenario) {
		List<String> stale = new ArrayList<>();
		for (VersionedInstance writer : List.of(this.other, this.reader)) {
			for (Way way : List.of(Way.CACHE_EVICT, Way.CACHE_EVICT_ALL)) {
				for (int id : List.of(0, 1)) {
					clear(subject);
					scenario.accept(id, () -> {
						writer.change(subject, way, id);
						writer.flush();
					});
					if (this.reader.read(subject, read, id) != this.versions.read(id)) {
						stale.add("%s after a %s %s".formatted(Versions.key(id),
								(writer != this.reader) ? "remote" : "local", way));
					}
				}
			}
		}
		assertThat(stale).as("stale entries").isEmpty();
	}

	private void assertCached(Subject subject, Read read, int id) {
		assertThat(this.reader.read(subject, read, id, Load.of(() -> -1))).as("the cached version, or -1 for a miss")
			.isEqualTo(this.versions.read(id));
	}

	private void clear(Subject subject) {
		this.reader.flush();
		this.other.flush();
		this.other.caches().clear(subject.toString());
		this.other.flush();
	}

	private int put(Subject subject, int id, Load update) {
		return this.reader.methods.cachePut(this.reader.cache(subject), Versions.key(id), update);
	}

	private Mono<Integer> putReactively(Subject subject, int id, Load update) {
		return this.reader.methods.monoPut(this.reader.cache(subject), Versions.key(id),
				Mono.fromFuture(update::start));
	}

	private <T> Mono<T> inReactiveTransaction(Mono<T> work) {
		return TransactionalOperator.create(this.reader.context.getBean(ReactiveTransactionManager.class))
			.transactional(work);
	}

	private HeldLoad hold(Subject subject, Read read, int id) {
		return new HeldLoad(() -> this.versions.read(id), (load) -> this.reader.read(subject, read, id, load));
	}

	private HeldLoad holdAndEvict(Subject subject, Read read, int id) {
		HeldLoad load = hold(subject, read, id);
		this.other.change(subject, Way.CACHE_EVICT, id);
		this.other.awaitArrivalAt(this.reader);
		return load;
	}

	private Integer readInReactiveTransaction(Subject subject, int id, Mono<Void> afterSnapshot) {
		Mono<Integer> row = this.versions.readReactively(id);
		return row.then(afterSnapshot)
			.then(Mono.defer(() -> this.reader.methods.mono(this.reader.cache(subject), Versions.key(id), row)))
			.as(this::inReactiveTransaction)
			.block(VersionedInstance.TIMEOUT);
	}

	/**
	 * Start a read on another thread, and wait until it is blocked or has ended.
	 */
	private static FutureTask<Integer> startWaiting(Callable<Integer> read) {
		FutureTask<Integer> task = new FutureTask<>(read);
		Thread thread = new Thread(task);
		thread.start();
		VersionedInstance.await(() -> thread.getState() != Thread.State.RUNNABLE);
		return task;
	}

	@ClusterEvent("row-changed")
	record Changed(String sender) {
	}

	@EnableAutoConfiguration
	static class Listener {

		volatile Consumer<Changed> action = (event) -> {
		};

		@EventListener
		void changed(Changed event) {
			this.action.accept(event);
		}

	}

}
