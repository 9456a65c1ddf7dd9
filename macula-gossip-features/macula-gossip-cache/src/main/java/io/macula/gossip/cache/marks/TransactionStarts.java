package io.macula.gossip.cache.marks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.macula.gossip.feature.OptionalClass;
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

	private final ReactiveStarts reactive = new ReactiveStarts();

	private volatile Supplier<@Nullable ValueOrigin> request = () -> null;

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
	 * Let a request count like a transaction.
	 * @param request returns the start of this thread's request, if that holds entities
	 */
	public void followRequests(Supplier<@Nullable ValueOrigin> request) {
		this.request = request;
	}

	public ReactiveStarts reactive() {
		return this.reactive;
	}

	/**
	 * Return the start of the oldest transaction or request whose rows this thread may
	 * read.
	 */
	@Nullable ValueOrigin ofThisThread() {
		ValueOrigin start = ofTransaction();
		return (start != null) ? start : this.request.get();
	}

	/**
	 * Like {@link #ofThisThread()}, without the slower look-up of a request.
	 */
	@Nullable ValueOrigin ofTransaction() {
		Start start = innermost();
		if (start == null) {
			return null;
		}
		return start.suspended ? start.around : start.origin;
	}

	/**
	 * Return whether this thread has suspended a transaction.
	 */
	boolean isSuspended() {
		Start start = innermost();
		return start != null && (start.suspended || start.outer != null);
	}

	private @Nullable Start innermost() {
		Start start = this.current.get();
		while (start != null && start.origin == null) {
			start = start.outer;
		}
		return start;
	}

	/**
	 * Follows one transaction of a thread.
	 */
	private final class Start implements TransactionSynchronization {

		private final Object manager;

		private final @Nullable Start outer = innermost();

		/** The request or another manager's transaction, whose rows stay visible. */
		private final @Nullable ValueOrigin around;

		/** {@code null} once it has ended, which JTA can report on another thread. */
		private volatile @Nullable ValueOrigin origin;

		private long suspendedAt;

		private boolean suspended;

		Start(Object manager, @Nullable ValueOrigin request) {
			Start outer = this.outer;
			this.manager = manager;
			this.around = (outer != null && outer.manager != manager) ? outer.origin
					: (outer != null && outer.outer != null) ? outer.around : request;
			this.origin = (this.around != null) ? this.around
					: ValueOrigin.ofTransaction(TransactionStarts.this.position.getAsLong());
			TransactionStarts.this.current.set(this);
		}

		@Override
		public void suspend() {
			this.suspended = true;
			this.suspendedAt = TransactionStarts.this.position.getAsLong();
		}

		/**
		 * The snapshot has this transaction's own changes, but not those that the thread
		 * has made while it was suspended.
		 */
		@Override
		public void resume() {
			this.suspended = false;
			ValueOrigin origin = this.origin;
			if (origin != null && origin.transaction() == null
					&& TransactionStarts.this.position.getAsLong() != this.suspendedAt) {
				this.origin = origin.and(ValueOrigin.at(this.suspendedAt));
			}
		}

		@Override
		public void afterCompletion(int status) {
			ValueOrigin origin = this.origin;
			this.origin = null;
			if (origin != null && this.around == null) {
				origin.end();
			}
			if (TransactionStarts.this.current.get() == this) {
				TransactionStarts.this.current.set(this.outer);
			}
		}

	}

	/**
	 * Lets the outer class load without the optional library.
	 */
	private record Listener(TransactionStarts starts, Object manager) implements TransactionExecutionListener {

		/** Afterwards, the transaction's own entity manager looks like the request's. */
		private static final ThreadLocal<@Nullable ValueOrigin> requestBeforeBegin = new ThreadLocal<>();

		static @Nullable Runnable addTo(Object bean, TransactionStarts starts) {
			if (!(bean instanceof ConfigurableTransactionManager manager) || bean instanceof ScopedObject
					|| manager.getTransactionExecutionListeners()
						.stream()
						.anyMatch((other) -> other instanceof Listener known && known.starts == starts)) {
				return null;
			}
			Listener listener = new Listener(starts, manager);
			change(manager, (listeners) -> listeners.add(listener));
			return () -> change(manager, (listeners) -> listeners.removeIf((each) -> each == listener));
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
		public void beforeBegin(TransactionExecution transaction) {
			requestBeforeBegin.set(this.starts.request.get());
		}

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			ValueOrigin request = requestBeforeBegin.get();
			requestBeforeBegin.remove();
			if (failure != null || !transaction.isNewTransaction()) {
				return;
			}
			if (this.manager instanceof ReactiveTransactionManager) {
				this.starts.reactive.begin(transaction, this.starts.position.getAsLong());
			}
			else if (TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(this.starts.new Start(this.manager, request));
			}
		}

		@Override
		public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
			afterRollback(transaction, failure);
		}

		@Override
		public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
			if (this.manager instanceof ReactiveTransactionManager && transaction.isNewTransaction()) {
				this.starts.reactive.end(transaction);
			}
		}

	}

}
