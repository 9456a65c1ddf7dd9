package io.macula.gossip.cache.marks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cache.key.Mark;
import io.macula.gossip.reactive.ReactiveTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.transaction.TransactionExecution;

/**
 * Finds the start of a reactive call's transaction. Spring reads the cache before the
 * call has a subscriber, whose context names the transaction by its resource, such as its
 * connection. Thread-safe.
 */
public final class ReactiveStarts {

	private static final ThreadLocal<@Nullable List<Miss>> misses = new ThreadLocal<>();

	private final Map<Object, ValueOrigin> byResource = Collections.synchronizedMap(new WeakHashMap<>());

	ReactiveStarts() {
	}

	void begin(TransactionExecution transaction, long position) {
		ReactiveTransactions.resourceOf(transaction)
			.ifPresent((resource) -> this.byResource.put(resource,
					new ValueOrigin(position, Mark.NO_THREAD, null, new KeptValues())));
	}

	void end(TransactionExecution transaction) {
		ReactiveTransactions.resourceOf(transaction).map(this.byResource::remove).ifPresent(ValueOrigin::end);
	}

	/**
	 * Call a cached reactive method. If it misses, each subscription to its result looks
	 * for its transaction.
	 * @param onlyReads whether a value that the transaction has kept may replace the
	 * result
	 */
	public @Nullable Object call(Supplier<@Nullable Object> method, boolean onlyReads) {
		if (this.byResource.isEmpty()) {
			// A later transaction is younger than the miss
			return method.get();
		}
		List<Miss> missed = new ArrayList<>(1);
		misses.set(missed);
		try {
			Object result = method.get();
			return (result == null || missed.isEmpty()) ? result : ReactiveTransactions.unlessCached(result,
					(resources) -> subscribed(missed, resources).filter((kept) -> onlyReads));
		}
		finally {
			endOfReads();
		}
	}

	private Optional<ValueWrapper> subscribed(List<Miss> missed, Collection<Object> resources) {
		return resources.stream()
			.flatMap((resource) -> Stream.ofNullable(this.byResource.get(resource)))
			.min(Comparator.comparingLong(ValueOrigin::position))
			.flatMap((start) -> missed.stream()
				.map((miss) -> miss.loadedIn(start))
				.toList()
				.stream()
				.filter(Objects::nonNull)
				.findFirst());
	}

	/**
	 * The method's own code is about to run.
	 */
	public static void endOfReads() {
		misses.remove();
	}

	/**
	 * Note a miss, if this thread is calling a reactive method.
	 */
	static void missed(Miss miss) {
		List<Miss> missed = misses.get();
		if (missed != null) {
			missed.add(miss);
		}
	}

	/**
	 * A read that has found no entry.
	 */
	interface Miss {

		/**
		 * Take the start of the transaction that loads the value.
		 * @return the value, if that transaction has kept it
		 */
		@Nullable ValueWrapper loadedIn(ValueOrigin transaction);

	}

}
