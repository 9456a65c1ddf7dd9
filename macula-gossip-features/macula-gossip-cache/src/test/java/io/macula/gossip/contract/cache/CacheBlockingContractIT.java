package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.TestTransactions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests cache loads that overlap a transaction. The transaction evicts an entry, and a
 * load begins before the transaction ends. As in plain Spring, the load must not block
 * the transaction. The starter must still drop the loaded value, which may be stale.
 * Dropping the value must not cause a burst of reloads.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CacheBlockingContractIT {

	private static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	private final Cluster cluster = Cluster.inMemory();

	private Changes changes;

	@BeforeAll
	void start() {
		this.changes = this.cluster.start(Changes.class, this.cluster::control, "macula.gossip.cache.names=*")
			.getBean(Changes.class);
	}

	@AfterAll
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "CAFFEINE, ASYNC, true, false", "CAFFEINE, ASYNC, false, false", "CAFFEINE, ASYNC, true, true",
			"CAFFEINE, PLAIN, true, false", "SIMPLE, PLAIN, false, false", "SIMPLE, PLAIN, true, true" })
	void cacheLoadInProgressShouldNotBlockCommitOrRollback(Store store, Option option, boolean commits,
			boolean clears) {
		Cache cache = store.create("prices", option, new SideEffects(), getClass().getClassLoader()).getCache("prices");
		CompletableFuture<String> row = new CompletableFuture<>();
		List<CompletableFuture<String>> loads = new ArrayList<>();
		Consumer<Runnable> transaction = commits ? TestTransactions::commit : TestTransactions::rollBack;
		try {
			assertThat(CompletableFuture.runAsync(() -> transaction.accept(() -> {
				evict(cache, clears);
				cache.put("b", "old");
				loads.add((option == Option.ASYNC) ? this.changes.loadLater(cache, "a", Mono.fromFuture(row)).toFuture()
						: CompletableFuture.supplyAsync(() -> this.changes.load(cache, "a", row::join), NEW_THREAD));
				Awaitility.await().until(() -> row.getNumberOfDependents() > 0);
			}), NEW_THREAD)).succeedsWithin(Duration.ofSeconds(15));
			assertThat(cache.get("b", String.class)).isEqualTo(clears ? null : "old");
		}
		finally {
			row.complete("old");
		}
		assertThat(loads.get(0).join()).isEqualTo("old");
		Awaitility.await().until(() -> cache.get("a") == null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readAfterACommitShouldBeFreshDespiteConcurrentCacheLoads(boolean clears) {
		AtomicReference<String> row = new AtomicReference<>("0");
		Cache cache = loadingCache((key) -> row.get());
		AtomicBoolean done = new AtomicBoolean();
		for (int reader = 0; reader < 3; reader++) {
			NEW_THREAD.execute(() -> {
				while (!done.get()) {
					this.changes.read(cache, "a", "unused");
					Thread.yield();
				}
			});
		}
		try {
			assertThat(IntStream.rangeClosed(1, 500).mapToObj(String::valueOf).filter((value) -> {
				TestTransactions.commit(() -> {
					evict(cache, clears);
					this.changes.read(cache, "a", "unused");
					row.set(value);
				});
				return !value.equals(this.changes.read(cache, "a", "unused"));
			}).toList()).as("commits that were followed by a stale read").isEmpty();
		}
		finally {
			done.set(true);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readAfterACommitShouldBeFreshDespiteASlowCacheLoad(boolean clears) {
		CompletableFuture<String> slow = new CompletableFuture<>();
		Cache cache = loadingCache((key) -> slow.isDone() ? "new" : slow.join());
		FutureTask<String> next = new FutureTask<>(() -> this.changes.read(cache, "a", "unused"));
		try {
			assertThat(CompletableFuture.runAsync(() -> TestTransactions.commit(() -> {
				evict(cache, clears);
				NEW_THREAD.execute(() -> this.changes.read(cache, "a", "unused"));
				Awaitility.await().until(() -> slow.getNumberOfDependents() > 0);
			}), NEW_THREAD)).succeedsWithin(Duration.ofSeconds(15));
			Thread reader = new Thread(next);
			reader.start();
			Awaitility.await().until(() -> reader.getState() != Thread.State.RUNNABLE);
		}
		finally {
			slow.complete("old");
		}
		assertThat(next).succeedsWithin(Duration.ofSeconds(15)).isEqualTo("new");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void concurrentReadersShouldShareOneReloadWhenAnEntryIsEvictedWhileLoading(boolean clears) {
		CompletableFuture<String> slow = new CompletableFuture<>();
		AtomicInteger loads = new AtomicInteger();
		Cache cache = loadingCache((key) -> {
			if (loads.incrementAndGet() == 1) {
				return slow.join();
			}
			LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
			return "new";
		});
		commitDuringReads(cache, clears, 64, slow);
		assertThat(this.changes.read(cache, "a", "unused")).isEqualTo("new");
		// The starter repeats a clear() call in the background. That can drop the
		// reloaded entry, so allow extra loads if the test clears the cache.
		assertThat(loads).hasValueBetween(2, clears ? 4 : 2);
	}

	@Test
	void starterShouldWarnWhenItFailsToEvictANewlyLoadedEntry(CapturedOutput output) {
		CompletableFuture<String> slow = new CompletableFuture<>();
		Cache cache = new CaffeineCache("failing", Caffeine.newBuilder().build((key) -> slow.join())) {

			@Override
			public void evict(Object key) {
				Assert.state(!slow.isDone(), "The store has failed");
			}

			@Override
			public boolean evictIfPresent(Object key) {
				evict(key);
				return false;
			}

		};
		commitDuringReads(cache, false, 1, slow);
		Awaitility.await()
			.atMost(Duration.ofSeconds(15))
			.untilAsserted(() -> assertThat(Warnings.in(output))
				.anyMatch((line) -> line.contains("'failing', which may now be stale")));
	}

	/**
	 * Commit a transaction while reader threads are waiting for a cache entry to load.
	 * Then complete {@code load} to release the readers.
	 */
	private void commitDuringReads(Cache cache, boolean clears, int reads, CompletableFuture<String> load) {
		List<Thread> readers = Stream.generate(() -> new Thread(() -> this.changes.read(cache, "a", "unused")))
			.limit(reads)
			.toList();
		try {
			TestTransactions.commit(() -> {
				evict(cache, clears);
				for (Thread reader : readers) {
					reader.start();
					Awaitility.await()
						.pollInterval(Duration.ofMillis(2))
						.until(() -> load.getNumberOfDependents() > 0 && reader.getState() != Thread.State.RUNNABLE);
				}
			});
		}
		finally {
			load.complete("old");
		}
		Awaitility.await().until(() -> readers.stream().noneMatch(Thread::isAlive));
	}

	private void evict(Cache cache, boolean all) {
		if (all) {
			this.changes.clear(cache);
		}
		else {
			this.changes.evict(cache, "a");
		}
	}

	private static Cache loadingCache(CacheLoader<Object, Object> loader) {
		return new CaffeineCache("prices", Caffeine.newBuilder().build(loader));
	}

}
