package io.macula.gossip.reactive;

import java.util.function.Function;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import org.springframework.core.PriorityOrdered;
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
	 * @param action the action, which does not run if the outcome is unknown
	 */
	public static Mono<Void> afterCommit(Runnable action) {
		return register(() -> action, AfterCommit::new);
	}

	/**
	 * Make each subscription to a method's result report the end of its transaction.
	 * @param result the result, of a reactive type
	 * @param subscribed called for each subscription. What it returns runs when the
	 * transaction ends, or at once if there is none.
	 * @return a result of the same type
	 */
	public static Object follow(Object result, Supplier<Runnable> subscribed) {
		Mono<Void> registration = register(subscribed, AfterEnd::new);
		return ReactiveMethod.Publishers.convert(registration.thenMany(ReactiveMethod.Publishers.toFlux(result)),
				result.getClass());
	}

	private static Mono<Void> register(Supplier<Runnable> subscribed,
			Function<Runnable, TransactionSynchronization> synchronization) {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((manager) -> manager.isSynchronizationActive() && manager.isActualTransactionActive())
			.doOnSuccess((manager) -> {
				if (manager != null) {
					manager.registerSynchronization(synchronization.apply(subscribed.get()));
				}
				else {
					subscribed.get().run();
				}
			})
			.then();
	}

	/**
	 * Follows the rule of Spring's transactional listener.
	 */
	private record AfterCommit(Runnable action) implements TransactionSynchronization {

		@Override
		public Mono<Void> afterCompletion(int status) {
			return (status == STATUS_COMMITTED) ? Mono.fromRunnable(this.action) : Mono.empty();
		}

	}

	/**
	 * Runs an action once, whatever the outcome. If an {@code afterCommit} callback
	 * fails, Spring calls no further callback, not even {@code afterCompletion}. So this
	 * is the first one after a commit.
	 */
	private static final class AfterEnd implements TransactionSynchronization, PriorityOrdered {

		private final Mono<Void> once;

		AfterEnd(Runnable action) {
			this.once = Mono.<Void>fromRunnable(action).cache();
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> afterCommit() {
			// afterCompletion repeats a failure, and there Spring only logs it
			return this.once.onErrorComplete();
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			return this.once;
		}

	}

}
