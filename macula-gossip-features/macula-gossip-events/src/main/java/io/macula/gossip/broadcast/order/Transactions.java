package io.macula.gossip.broadcast.order;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.feature.OptionalClass;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Defers work to the end of the current thread's transaction, if Spring's transaction
 * support is present.
 */
public final class Transactions {

	private static final boolean PRESENT = OptionalClass.TRANSACTIONS.isPresent();

	private Transactions() {
	}

	/**
	 * Run an action when the transaction ends, whatever its outcome, or at once if there
	 * is none. It precedes the other callbacks, which may publish an event.
	 * @return whether there is a transaction
	 */
	public static boolean afterCompletion(Runnable action) {
		return register(action, action, Ordered.HIGHEST_PRECEDENCE);
	}

	/**
	 * Like {@link #afterCompletion}, for an action that takes whether its work has been
	 * committed.
	 */
	public static boolean afterOutcome(Consumer<Boolean> action) {
		return register(() -> action.accept(true), () -> action.accept(false), Ordered.HIGHEST_PRECEDENCE);
	}

	/**
	 * Run an action after the commit, or at once if there is no transaction.
	 * @param action the action
	 * @param otherwise runs instead after a rollback, also one to an earlier savepoint,
	 * or after a failed commit
	 * @return whether there is a transaction
	 */
	public static boolean afterCommit(Runnable action, Runnable otherwise) {
		return register(action, otherwise, Ordered.LOWEST_PRECEDENCE);
	}

	/**
	 * Return whether the thread is bound to a transaction, which may have ended.
	 */
	public static boolean isActive() {
		return PRESENT && TransactionSynchronizationManager.isActualTransactionActive();
	}

	private static boolean register(Runnable action, Runnable otherwise, int order) {
		if (PRESENT && Synchronization.register(action, otherwise, order)) {
			return true;
		}
		action.run();
		return isCompleted();
	}

	/**
	 * Return whether an application has reactive transactions, which no thread is bound
	 * to. The beans are looked at on first use.
	 */
	public static Supplier<Boolean> areReactive(ListableBeanFactory beans) {
		return SingletonSupplier.of(() -> PRESENT && Synchronization.hasReactiveManager(beans));
	}

	/**
	 * Return whether the thread is still bound to a transaction that has ended. Code that
	 * joins it can write, but is never committed.
	 */
	public static boolean isCompleted() {
		return PRESENT && Synchronization.isCompleted();
	}

	/**
	 * Uses {@code afterCompletion}, because {@code afterCommit} is not called on a
	 * synchronization that another one's {@code afterCommit} registers. Spring reports
	 * {@code STATUS_UNKNOWN} for a failed commit, but also to a method that has joined a
	 * transaction without active synchronization. Only the latter gets
	 * {@code afterCommit}.
	 */
	private static final class Synchronization implements TransactionSynchronization {

		/** Orders the registrations and the savepoints. */
		private static final AtomicLong clock = new AtomicLong();

		/**
		 * When this thread's savepoints were set. One is missing if its transaction had
		 * no such synchronization yet.
		 */
		private static final ThreadLocal<Map<Object, Long>> savepoints = ThreadLocal.withInitial(WeakHashMap::new);

		private final long registeredAt = clock.incrementAndGet();

		private final Runnable action;

		private final Runnable otherwise;

		private final int order;

		/** JTA can report the end on another thread. */
		private volatile boolean committed;

		private volatile boolean undone;

		private Synchronization(Runnable action, Runnable otherwise, int order) {
			this.order = order;
			this.action = action;
			this.otherwise = otherwise;
		}

		static boolean register(Runnable action, Runnable otherwise, int order) {
			boolean active = TransactionSynchronizationManager.isSynchronizationActive()
					&& TransactionSynchronizationManager.isActualTransactionActive();
			if (active) {
				TransactionSynchronizationManager
					.registerSynchronization(new Synchronization(action, otherwise, order));
			}
			return active;
		}

		static boolean hasReactiveManager(ListableBeanFactory beans) {
			return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ReactiveTransactionManager.class, false,
					false).length > 0;
		}

		static boolean isCompleted() {
			return TransactionSynchronizationManager.isActualTransactionActive()
					&& !TransactionSynchronizationManager.isSynchronizationActive();
		}

		@Override
		public int getOrder() {
			return this.order;
		}

		@Override
		public void savepoint(Object savepoint) {
			savepoints.get().put(savepoint, clock.get());
		}

		@Override
		public void savepointRollback(Object savepoint) {
			if (savepoints.get().getOrDefault(savepoint, 0L) < this.registeredAt) {
				this.undone = true;
			}
		}

		@Override
		public void afterCommit() {
			this.committed = true;
		}

		@Override
		public void afterCompletion(int status) {
			boolean succeeded = status == STATUS_COMMITTED || (status == STATUS_UNKNOWN && this.committed);
			((succeeded && !this.undone) ? this.action : this.otherwise).run();
		}

	}

}
