package io.macula.gossip.cache.marks;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.cache.key.Mark;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.reactive.ReactiveTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;

/**
 * Finds the start of a reactive call's transaction. Spring reads the cache before the
 * call has a subscriber, whose context names the transaction by its resource, such as its
 * connection. Thread-safe.
 */
public final class ReactiveStarts {

	private static final ThreadLocal<@Nullable CompletableFuture<Optional<ValueOrigin>>> subscriber = new ThreadLocal<>();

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
	 * Call a cached reactive method. If it misses, its result reports the subscriber's
	 * transaction.
	 */
	public @Nullable Object call(ReactiveMethod.Call method) throws Throwable {
		if (this.byResource.isEmpty()) {
			// A later transaction is younger than the miss
			return method.make();
		}
		CompletableFuture<Optional<ValueOrigin>> start = new CompletableFuture<>();
		subscriber.set(start);
		try {
			Object result = method.make();
			return (result == null || start.getNumberOfDependents() == 0) ? result
					: ReactiveTransactions.reportResources(result,
							(resources) -> start.complete(resources.stream()
								.flatMap((resource) -> Stream.ofNullable(this.byResource.get(resource)))
								.min(Comparator.comparingLong(ValueOrigin::position))));
		}
		finally {
			endOfReads();
		}
	}

	/**
	 * The method's own code is about to run.
	 */
	public static void endOfReads() {
		subscriber.remove();
	}

	/**
	 * Return the start of the transaction that will subscribe to this thread's call.
	 */
	static @Nullable CompletableFuture<Optional<ValueOrigin>> ofSubscriber() {
		return subscriber.get();
	}

	boolean anyMatch(Predicate<ValueOrigin> condition) {
		synchronized (this.byResource) {
			return this.byResource.values().stream().anyMatch(condition);
		}
	}

}
