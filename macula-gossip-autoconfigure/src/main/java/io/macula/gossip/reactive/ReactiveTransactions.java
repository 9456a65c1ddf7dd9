package io.macula.gossip.reactive;

import java.util.function.Consumer;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Defers work to the end of a subscriber's transaction. Needs Reactor and Spring's
 * transaction support.
 */
public final class ReactiveTransactions {

	private ReactiveTransactions() {
	}

	/**
	 * Run an action after the commit, or on subscription if there is no transaction.
	 * @param action the action, which also runs if the outcome is unknown
	 */
	public static Mono<Void> afterCommit(Runnable action) {
		return follow(() -> (committed) -> {
			if (committed) {
				action.run();
			}
		});
	}

	/**
	 * Make each subscription to a method's result report the end of its transaction.
	 * @param result the result, of a reactive type
	 * @param subscribed called for each subscription. What it returns runs when the
	 * transaction ends, or at once if there is none.
	 * @return a result of the same type
	 */
	public static Object follow(Object result, Supplier<Runnable> subscribed) {
		Mono<Void> registration = follow(() -> {
			Runnable ended = subscribed.get();
			return (committed) -> ended.run();
		});
		return ReactiveMethod.Publishers.convert(registration.thenMany(ReactiveMethod.Publishers.toFlux(result)),
				result.getClass());
	}

	private static Mono<Void> follow(Supplier<Consumer<Boolean>> subscribed) {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((manager) -> manager.isSynchronizationActive() && manager.isActualTransactionActive())
			.doOnSuccess((manager) -> {
				if (manager != null) {
					manager.registerSynchronization(new Synchronization(subscribed.get()));
				}
				else {
					subscribed.get().accept(true);
				}
			})
			.then();
	}

	private record Synchronization(Consumer<Boolean> ended) implements TransactionSynchronization {

		@Override
		public Mono<Void> afterCompletion(int status) {
			return Mono.fromRunnable(() -> this.ended.accept(status != STATUS_ROLLED_BACK));
		}

	}

}
