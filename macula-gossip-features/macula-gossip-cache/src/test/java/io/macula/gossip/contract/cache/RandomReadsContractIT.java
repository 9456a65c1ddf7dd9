package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.transaction.annotation.Isolation;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with random reads and writes on two instances that a read through Spring never
 * returns an entry that is older than an eviction which its instance has made or
 * received. The seed fixes each thread's operations, but not their interleaving.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RandomReadsContractIT {

	private static final int THREADS = 6;

	private static final int OPERATIONS_PER_THREAD = 80;

	private static final Duration MAX_DELAY = Duration.ofMillis(3);

	private final int seed = Seed.of(getClass());

	private final Cluster cluster = Cluster.onLoopback();

	private final Versions versions = new Versions();

	private List<VersionedInstance> instances;

	@BeforeAll
	void start() {
		this.instances = Stream.generate(() -> new VersionedInstance(this.cluster, this.versions)).limit(2).toList();
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.versions.close();
	}

	Stream<Arguments> cases() {
		return VersionedInstance.SUBJECTS.stream()
			.flatMap((subject) -> Stream.of(Read.values())
				.filter((read) -> read.supports(subject))
				.flatMap((read) -> Stream.of(false, true)
					.filter((transactions) -> transactions || subject.option() != Option.TRANSACTION_AWARE)
					.map((transactions) -> Arguments.of(subject, read, transactions))));
	}

	@ParameterizedTest(name = "{0}, {1}, transactions: {2}")
	@MethodSource("cases")
	void readShouldNeverBeOlderThanAnEviction(Subject subject, Read read, boolean transactions) {
		this.instances.get(0).caches().clear(subject.toString());
		this.instances.get(0).flush();
		Traffic traffic = new Traffic(subject, read, transactions);
		Random seeds = new Random(this.seed + (subject + " " + read + transactions).hashCode());
		CompletableFuture<?>[] threads = new CompletableFuture<?>[THREADS];
		for (int thread = 0; thread < THREADS; thread++) {
			int instance = thread % 2;
			Random random = new Random(seeds.nextLong());
			threads[thread] = CompletableFuture.runAsync(() -> traffic.run(instance, random), Load.NEW_THREAD);
		}
		assertThat(CompletableFuture.allOf(threads)).succeedsWithin(VersionedInstance.TIMEOUT.multipliedBy(3));
		assertThat(traffic.overlaps).as("concurrent loads of one key, with seed %d", this.seed).isEmpty();
		assertThat(traffic.staleReads)
			.as("stale %s reads of %s, transactions: %s, with seed %d", read, subject, transactions, this.seed)
			.isEmpty();
		assertCaches(subject, read);
	}

	/**
	 * Check that the rule was not kept by caching nothing.
	 */
	private void assertCaches(Subject subject, Read read) {
		for (VersionedInstance instance : this.instances) {
			VersionedInstance.await(() -> {
				instance.read(subject, read, 0);
				AtomicBoolean loaded = new AtomicBoolean();
				instance.read(subject, read, 0, new Load(() -> this.versions.read(0), () -> loaded.set(true)));
				return !loaded.get();
			});
		}
	}

	/**
	 * The operations of one case, and the oracle that checks them. Thread-safe.
	 */
	private final class Traffic {

		private final Versions versions = RandomReadsContractIT.this.versions;

		private final List<VersionedInstance> instances = RandomReadsContractIT.this.instances;

		private final Subject subject;

		private final Read read;

		private final boolean transactions;

		private final List<Way> ways;

		/**
		 * For each instance and row, the newest version whose eviction the instance has
		 * made or confirmed.
		 */
		private final List<AtomicIntegerArray> evicted = List.of(new AtomicIntegerArray(Versions.ROWS),
				new AtomicIntegerArray(Versions.ROWS));

		/**
		 * For each instance and row that is being loaded, the number of detaching changes
		 * that had ended when the load began.
		 */
		private final Map<List<Integer>, Integer> loading = new ConcurrentHashMap<>();

		private final AtomicInteger detachingBegun = new AtomicInteger();

		private final AtomicInteger detachingEnded = new AtomicInteger();

		private final Queue<String> staleReads = new ConcurrentLinkedQueue<>();

		private final Queue<String> overlaps = new ConcurrentLinkedQueue<>();

		Traffic(Subject subject, Read read, boolean transactions) {
			this.subject = subject;
			this.read = read;
			this.transactions = transactions;
			this.ways = Stream
				.of(Way.CACHE_EVICT, Way.CACHE_EVICT, Way.CLUSTER_EVICT, Way.DIRECT_EVICT, Way.DIRECT_EVICT_IF_PRESENT,
						Way.CACHE_PUT, Way.CACHE_PUT, Way.CACHE_PUT, Way.CACHE_EVICT_ALL, Way.DIRECT_CLEAR)
				.filter((way) -> subject.direct() || !way.isDirect())
				.toList();
		}

		void run(int instance, Random random) {
			for (int operation = 0; operation < OPERATIONS_PER_THREAD; operation++) {
				int id = random.nextInt(Versions.ROWS);
				boolean transaction = this.transactions && random.nextBoolean();
				long delay = random.nextLong(MAX_DELAY.toNanos());
				Runnable pause = () -> LockSupport.parkNanos(delay);
				if (random.nextInt(5) == 0) {
					write(instance, id, this.ways.get(random.nextInt(this.ways.size())), transaction, pause);
				}
				else {
					read(instance, id, transaction, pause);
				}
			}
		}

		private void write(int instance, int id, Way way, boolean transaction, Runnable pause) {
			VersionedInstance writer = this.instances.get(instance);
			// The row's lock orders direct puts. One that follows a direct miss may count
			// as a load.
			boolean directPut = way == Way.CACHE_PUT && transaction && id < 2
					&& this.subject.option() != Option.TRANSACTION_AWARE && this.read != Read.GET_THEN_PUT
					&& this.read != Read.CACHE_RESULT;
			Supplier<Integer> change = () -> (way != Way.CACHE_PUT) ? writer.change(this.subject, way, id)
					: directPut ? putDirectly(writer, id) : writer.methods.cachePut(writer.cache(this.subject),
							Versions.key(id), new Load(() -> this.versions.update(id), pause));
			int detaching = detachesLoads(way) ? 1 : 0;
			this.detachingBegun.addAndGet(detaching);
			int version = !transaction ? change.get() : writer.inTransaction(Isolation.READ_COMMITTED, () -> {
				int uncommitted = change.get();
				pause.run();
				return uncommitted;
			});
			this.evicted.get(instance).accumulateAndGet(id, version, Math::max);
			writer.flush();
			this.evicted.get(1 - instance).accumulateAndGet(id, version, Math::max);
			this.detachingEnded.addAndGet(detaching);
		}

		private int putDirectly(VersionedInstance writer, int id) {
			int version = this.versions.update(id);
			writer.cache(this.subject).put(Versions.key(id), version);
			return version;
		}

		/**
		 * Return whether the store itself forgets a running load on this change, so that
		 * plain Spring would start a second one too.
		 */
		private boolean detachesLoads(Way way) {
			return way.clears() || this.subject.option() == Option.ASYNC;
		}

		private void read(int instance, int id, boolean transaction, Runnable pause) {
			VersionedInstance reader = this.instances.get(instance);
			Load load = load(instance, id, pause);
			// A transaction may read its snapshot, so only earlier evictions count
			int oldest = this.evicted.get(instance).get(id);
			// As in plain Spring, a store's own loader would share the rows of a snapshot
			int version = (!transaction || this.subject.hasLoader()) ? reader.read(this.subject, this.read, id, load)
					: reader.inTransaction(Isolation.REPEATABLE_READ, () -> {
						this.versions.read(id);
						pause.run();
						return reader.read(this.subject, this.read, id, load);
					});
			if (version < oldest) {
				this.staleReads.add("instance %d read version %d of %s after the eviction for %d".formatted(instance,
						version, Versions.key(id), oldest));
			}
		}

		private Load load(int instance, int id, Runnable pause) {
			List<Integer> entry = List.of(instance, id);
			return new Load(() -> {
				Integer other = this.loading.putIfAbsent(entry, this.detachingEnded.get());
				// Asynchronous Caffeine also detaches the load of an older transaction
				boolean detaches = this.transactions && this.subject.option() == Option.ASYNC;
				if (this.read.sharesLoads(this.subject) && !detaches && other != null
						&& other == this.detachingBegun.get()) {
					this.overlaps.add("instance %d, key %s".formatted(instance, Versions.key(id)));
				}
				return this.versions.read(id);
			}, () -> {
				pause.run();
				this.loading.remove(entry);
			});
		}

	}

}
