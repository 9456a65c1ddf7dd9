package io.macula.gossip.cache.marks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.macula.gossip.support.context.OptionalClass;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records the position at which each transaction began. A load inside a transaction
 * counts as that old, because it may read the transaction's snapshot, or an entity that
 * it has read before. Thread-safe.
 */
public final class TransactionStarts {

	private static final boolean PRESENT = OptionalClass.TRANSACTIONS.isPresent();

	private final LongSupplier position;

	private final ThreadLocal<@Nullable Start> current = new ThreadLocal<>();

	/** Guarded by itself. */
	private final Map<Object, Long> reactive = new WeakHashMap<>();

	private volatile boolean hasReactive;

	TransactionStarts(LongSupplier position) {
		this.position = position;
	}

	/**
	 * Follow the transactions of a bean, if it is a transaction manager.
	 * @return ends that; {@code null} if the bean is something else, or followed already
	 */
	public @Nullable Runnable follow(Object bean) {
		return PRESENT ? Listener.addTo(bean, this) : null;
	}

	/**
	 * Return the start of this thread's transaction, if it has one.
	 */
	@Nullable ValueOrigin ofThisThread() {
		Start start = this.current.get();
		return (start != null) ? start.origin : null;
	}

	/**
	 * Return whether this thread's outermost transaction is suspended.
	 */
	boolean isSuspended() {
		Start start = this.current.get();
		return start != null && start.suspended;
	}

	/**
	 * Return the start of the oldest transaction that an asynchronous load may be part
	 * of. Nothing shows which reactive transaction a subscriber has.
	 */
	@Nullable ValueOrigin ofAsynchronousLoad() {
		ValueOrigin own = ofThisThread();
		if (!this.hasReactive) {
			return own;
		}
		synchronized (this.reactive) {
			return this.reactive.isEmpty() ? own
					: new ValueOrigin(Collections.min(this.reactive.values()), ValueOrigin.NO_THREAD, own);
		}
	}

	private void setReactive(Object transaction, boolean active) {
		synchronized (this.reactive) {
			this.reactive.compute(transaction, (same, before) -> active ? this.position.getAsLong() : null);
			this.hasReactive = !this.reactive.isEmpty();
		}
	}

	private static final class Start {

		/** {@code null} once it has ended, which JTA can report on another thread. */
		private volatile @Nullable ValueOrigin origin;

		private long suspendedAt;

		private boolean suspended;

	}

	/**
	 * Lets the outer class load without the optional library.
	 */
	private record Listener(TransactionStarts starts, boolean reactive) implements TransactionExecutionListener {

		static @Nullable Runnable addTo(Object bean, TransactionStarts starts) {
			Listener listener = new Listener(starts, bean instanceof ReactiveTransactionManager);
			if (!(bean instanceof ConfigurableTransactionManager manager) || bean instanceof ScopedObject
					|| manager.getTransactionExecutionListeners().contains(listener)) {
				return null;
			}
			change(manager, (listeners) -> listeners.add(listener));
			return () -> change(manager, (listeners) -> listeners.remove(listener));
		}

		/**
		 * Another thread may be iterating over the manager's own collection.
		 */
		private static void change(ConfigurableTransactionManager manager,
				Consumer<List<TransactionExecutionListener>> change) {
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			change.accept(listeners);
			manager.setTransactionExecutionListeners(listeners);
		}

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure != null) {
				return;
			}
			if (this.reactive) {
				this.starts.setReactive(transaction, true);
			}
			else if (this.starts.ofThisThread() == null
					&& TransactionSynchronizationManager.isSynchronizationActive()) {
				Start start = new Start();
				start.origin = ValueOrigin.ofThisThread(this.starts.position.getAsLong());
				this.starts.current.set(start);
				TransactionSynchronizationManager.registerSynchronization(new End(this.starts, start));
			}
		}

		@Override
		public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
			afterRollback(transaction, failure);
		}

		@Override
		public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
			if (this.reactive) {
				this.starts.setReactive(transaction, false);
			}
		}

	}

	/**
	 * Follows a thread's outermost transaction.
	 */
	private record End(TransactionStarts starts, Start start) implements TransactionSynchronization {

		@Override
		public void suspend() {
			this.start.suspended = true;
			this.start.suspendedAt = this.starts.position.getAsLong();
		}

		/**
		 * The snapshot has this transaction's own changes, but not those that the thread
		 * has made while it was suspended.
		 */
		@Override
		public void resume() {
			this.start.suspended = false;
			ValueOrigin origin = this.start.origin;
			if (origin != null && origin.transaction() == null
					&& this.starts.position.getAsLong() != this.start.suspendedAt) {
				this.start.origin = new ValueOrigin(origin.position(), origin.thread(),
						ValueOrigin.at(this.start.suspendedAt));
			}
		}

		@Override
		public void afterCompletion(int status) {
			this.start.origin = null;
			if (this.starts.current.get() == this.start) {
				this.starts.current.remove();
			}
		}

	}

}
