package io.macula.gossip.reactive;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.cache.Cache;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Defers work to the end of a subscriber's transaction. Needs Reactor and Spring's
 * transaction support.
 */
public final class ReactiveTransactions {

	private ReactiveTransactions() {
	}

	/**
	 * Run an action after the commit, or on subscription if there is no transaction.
	 * @param action the action, which does not run after a rollback or a failed commit
	 */
	public static Mono<Void> afterCommit(Runnable action) {
		return Mono.deferContextual((context) -> register(() -> () -> {
			BeforeAction.in(context).run();
			action.run();
		}, (committed) -> List.of(new AfterCommit(committed))));
	}

	/**
	 * Defer an action to the commit of the transaction that Spring's
	 * {@code TransactionalEventPublisher} gives as an event's source.
	 * @return whether the source is an active transaction
	 */
	public static boolean afterCommitOf(Object source, Runnable action) {
		if (source instanceof TransactionContext context && context.isActualTransactionActive()
				&& context.getSynchronizations() != null) {
			new TransactionSynchronizationManager(context).registerSynchronization(new AfterCommit(action));
			return true;
		}
		return false;
	}

	/**
	 * Make each subscription to a method's result report the end of its transaction.
	 * @param result the result, of a reactive type
	 * @param subscribed called for each subscription. What it returns runs when the
	 * transaction ends, or at once if there is none.
	 * @param committed also runs after a commit, before the application's
	 * {@code afterCommit} callbacks, if there are any. The end is not reported if one of
	 * them fails.
	 * @param beforeAction runs before each action that the result defers with
	 * {@link #afterCommit}
	 * @return a result of the same type
	 */
	public static Object follow(Object result, Supplier<Runnable> subscribed, Runnable committed,
			Runnable beforeAction) {
		Mono<Void> registration = register(subscribed,
				(ended) -> List.of(new AfterEnd(ended, committed), new CallbackCheck()));
		return ReactiveMethod.Publishers.convert(registration.thenMany(ReactiveMethod.Publishers.toFlux(result))
			.contextWrite((context) -> context.put(BeforeAction.class,
					new BeforeAction(beforeAction, BeforeAction.in(context)))),
				result.getClass());
	}

	/**
	 * Let each subscription to a method's result look for a cached value first.
	 * @param cached takes the resources of the subscriber's transactions. Spring caches
	 * several values as a list.
	 * @return a result of the same type
	 */
	public static Object unlessCached(Object result,
			Function<Collection<Object>, Optional<Cache.ValueWrapper>> cached) {
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
		boolean several = adapter != null && adapter.isMultiValue();
		return ReactiveMethod.Publishers.convert(Flux.deferContextual((context) -> cached
			.apply(context.hasKey(TransactionContext.class)
					? context.get(TransactionContext.class).getResources().values() : List.of())
			.map((entry) -> (several && entry.get() instanceof List<?> values) ? Flux.<Object>fromIterable(values)
					: Mono.<Object>justOrEmpty(entry.get()).flux())
			.orElseGet(() -> ReactiveMethod.Publishers.toFlux(result))), result.getClass());
	}

	/**
	 * Return the resource that a transaction binds to its subscribers' context. The
	 * managers of R2DBC and MongoDB have it in a field, and offer no accessor.
	 */
	public static Optional<Object> resourceOf(TransactionExecution execution) {
		if (!(execution instanceof GenericReactiveTransaction reactive) || !reactive.hasTransaction()) {
			return Optional.empty();
		}
		Object transaction = reactive.getTransaction();
		return Stream.of(transaction.getClass().getDeclaredFields())
			.filter((field) -> ResourceHolder.class.isAssignableFrom(field.getType()) && field.trySetAccessible())
			.findFirst()
			.map((field) -> ReflectionUtils.getField(field, transaction));
	}

	private static Mono<Void> register(Supplier<Runnable> subscribed,
			Function<Runnable, List<TransactionSynchronization>> synchronizations) {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((manager) -> manager.isSynchronizationActive() && manager.isActualTransactionActive())
			.doOnSuccess((manager) -> {
				if (manager != null) {
					synchronizations.apply(subscribed.get()).forEach(manager::registerSynchronization);
				}
				else {
					subscribed.get().run();
				}
			})
			.then();
	}

	/**
	 * Spring reports {@code STATUS_UNKNOWN} for a failed commit, but also to a method
	 * that has joined a transaction from one of its callbacks. Only the latter gets
	 * {@code afterCommit}.
	 */
	private static final class AfterCommit implements TransactionSynchronization {

		private final Runnable action;

		private volatile boolean committed;

		AfterCommit(Runnable action) {
			this.action = action;
		}

		@Override
		public Mono<Void> afterCommit() {
			return Mono.fromRunnable(() -> this.committed = true);
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			boolean succeeded = status == STATUS_COMMITTED || (status == STATUS_UNKNOWN && this.committed);
			return succeeded ? Mono.fromRunnable(this.action) : Mono.empty();
		}

	}

	private record AfterEnd(Runnable ended, Runnable committed) implements TransactionSynchronization {

		@Override
		public Mono<Void> afterCompletion(int status) {
			return Mono.fromRunnable(this.ended);
		}

	}

	/**
	 * If an {@code afterCommit} callback fails, Spring calls no further callback, not
	 * even {@code afterCompletion}. So a transaction that has one gets
	 * {@link FirstAfterCommit}. All instances are equal, so each transaction is checked
	 * once.
	 */
	private record CallbackCheck() implements TransactionSynchronization {

		@Override
		public Mono<Void> beforeCompletion() {
			return TransactionSynchronizationManager.forCurrentTransaction().doOnNext((manager) -> {
				List<TransactionSynchronization> all = manager.getSynchronizations();
				if (all.stream().anyMatch(CallbackCheck::hasAfterCommit)) {
					manager.registerSynchronization(new FirstAfterCommit(all));
				}
			}).then();
		}

		private static boolean hasAfterCommit(TransactionSynchronization synchronization) {
			if (synchronization instanceof AfterEnd || synchronization instanceof AfterCommit
					|| synchronization instanceof CallbackCheck) {
				return false;
			}
			Method method = ClassUtils.getMethodIfAvailable(synchronization.getClass(), "afterCommit");
			return method == null || method.getDeclaringClass() != TransactionSynchronization.class;
		}

	}

	private record FirstAfterCommit(
			List<TransactionSynchronization> all) implements TransactionSynchronization, PriorityOrdered {

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> afterCommit() {
			// A failure must not skip the application's callbacks, and AfterEnd tries
			// again
			return Flux.fromIterable(this.all)
				.ofType(AfterEnd.class)
				.doOnNext((each) -> each.committed().run())
				.then()
				.onErrorComplete();
		}

	}

	/**
	 * What the methods around a subscriber do before its deferred action.
	 */
	private record BeforeAction(Runnable inner, Runnable outer) implements Runnable {

		static Runnable in(ContextView context) {
			return context.<Runnable>getOrEmpty(BeforeAction.class).orElse(() -> {
			});
		}

		@Override
		public void run() {
			this.inner.run();
			this.outer.run();
		}

	}

}
