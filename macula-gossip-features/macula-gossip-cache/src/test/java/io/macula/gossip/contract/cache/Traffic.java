package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.macula.gossip.cache.ClusterCaches;
import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;

/**
 * One run of a {@link Workload} on two instances. It records the answers and counts the
 * loads. Thread-safe.
 */
final class Traffic {

	static final int KEYS = 7;

	final Owners owners;

	private final List<VersionedInstance> instances;

	private final Subject subject;

	private final Map<Integer, String> answers = new ConcurrentSkipListMap<>();

	private final AtomicInteger loads = new AtomicInteger();

	Traffic(List<VersionedInstance> instances, Subject subject, Owners owners) {
		this.instances = instances;
		this.subject = subject;
		this.owners = owners;
	}

	void run(Workload workload) {
		clear();
		workload.requests.accept(this);
	}

	Map<Integer, String> answers() {
		return this.answers;
	}

	int loads() {
		return this.loads.get();
	}

	/**
	 * Make requests, on the two instances in turn. Each begins when the evictions of the
	 * previous one have arrived.
	 */
	void inTurn(int count, Function<Request, Object> handler) {
		for (int number = 0; number < count; number++) {
			request(number, number % 2).answer(handler);
			flush();
		}
	}

	/**
	 * Make requests on the first instance and on this thread.
	 */
	void onFirst(int from, int to, Function<Request, Object> handler) {
		IntStream.range(from, to).forEach((number) -> request(number, 0).answer(handler));
	}

	/**
	 * Make requests that overlap.
	 * @param gap the time between their starts
	 */
	void overlapping(int count, int instances, Duration gap, Function<Request, Object> handler) {
		long start = System.nanoTime();
		IntStream.range(0, count).mapToObj((number) -> {
			Executor later = CompletableFuture.delayedExecutor(start + number * gap.toNanos() - System.nanoTime(),
					TimeUnit.NANOSECONDS, Load.NEW_THREAD);
			return CompletableFuture.runAsync(() -> request(number, number % instances).answer(handler), later);
		}).toList().forEach(CompletableFuture::join);
	}

	/**
	 * Clear both instances' caches from another thread.
	 */
	void clear() {
		CompletableFuture.runAsync(() -> {
			this.instances.forEach((instance) -> instance.cache(this.subject).clear());
			flush();
		}, Load.NEW_THREAD).join();
	}

	void flush() {
		this.instances.stream()
			.filter((instance) -> instance.context.getBeanProvider(ClusterCaches.class).getIfAvailable() != null)
			.forEach(VersionedInstance::flush);
	}

	VersionedInstance first() {
		return this.instances.get(0);
	}

	Request request(int number, int instance) {
		return new Request(number, this.instances.get(instance));
	}

	/**
	 * One request, for one of a few rows.
	 */
	final class Request {

		final int number;

		final int id;

		final VersionedInstance instance;

		final Cache cache;

		private Request(int number, VersionedInstance instance) {
			this.number = number;
			this.id = number % KEYS;
			this.instance = instance;
			this.cache = instance.cache(Traffic.this.subject);
		}

		void answer(Function<Request, Object> handler) {
			record(handler.apply(this));
		}

		void record(Object answer) {
			Traffic.this.answers.put(this.number, String.valueOf(answer));
		}

		/**
		 * Count a load.
		 */
		<T> T query(T row) {
			Traffic.this.loads.incrementAndGet();
			return row;
		}

		int read(Read read) {
			return this.instance.read(Traffic.this.subject, read, this.id, Load.of(() -> query(this.id)));
		}

		Mono<Integer> readReactively() {
			return this.instance.methods.mono(this.cache, this.id, Mono.fromSupplier(() -> query(this.id)));
		}

		Object putAfterAMiss(Object key, Supplier<Object> row) {
			Cache.ValueWrapper entry = this.cache.get(key);
			return (entry != null) ? entry.get() : put(key, query(row.get()));
		}

		Object putAfterEachRead(Object key, Supplier<Object> row) {
			Cache.ValueWrapper entry = this.cache.get(key);
			return put(key, (entry != null) ? entry.get() : query(row.get()));
		}

		Object put(Object key, Object value) {
			this.cache.put(key, value);
			return value;
		}

	}

}
