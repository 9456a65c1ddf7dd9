package io.macula.gossip.distribution.frame;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * A memory limit, in bytes, that several links share. Each link reserves and releases
 * bytes through its own account. Thread-safe.
 * <p>
 * When an account requests more, the bytes that it already holds count twice. This leaves
 * room for the other links. For example, with a limit of 100 and no other link, an
 * account that holds 40 bytes can reserve only 20 more. The exception is
 * {@link Reservation#raise}, which cannot wait and may use all the free space.
 */
public final class ByteBudget {

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition released = this.lock.newCondition();

	private final long limit;

	private long held;

	private final AtomicLong refusals = new AtomicLong();

	public ByteBudget(long limit) {
		this.limit = limit;
	}

	/**
	 * Create an empty account.
	 * @return the account
	 */
	public Account account() {
		return new Account();
	}

	/**
	 * Return the memory currently reserved.
	 * @return the number of bytes
	 */
	public long held() {
		this.lock.lock();
		try {
			return this.held;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return how many reservations have been refused.
	 * @return a count that never decreases
	 */
	long refusals() {
		return this.refusals.get();
	}

	private boolean refused() {
		this.refusals.incrementAndGet();
		return false;
	}

	/**
	 * The bytes reserved by one link.
	 */
	final class Account {

		private long bytes;

		private Account() {
		}

		/**
		 * Create an empty reservation.
		 * @return the reservation
		 */
		Reservation newReservation() {
			return new Reservation(this);
		}

		/**
		 * Return whether a request for more bytes would be refused.
		 * @param more the number of bytes
		 * @return {@code true} if they do not fit
		 */
		boolean isFullFor(long more) {
			ByteBudget.this.lock.lock();
			try {
				return !fits(more);
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Reserve more bytes, waiting for space if necessary.
		 * @param more the number of bytes
		 * @param nanos the maximum wait, in nanoseconds
		 * @param open whether to keep waiting; checked again after {@link #wakeUp()}
		 * @param spare whether to leave a quarter of the limit to those that cannot wait
		 * @return whether the bytes were reserved in time
		 */
		boolean reserve(long more, long nanos, BooleanSupplier open, BooleanSupplier spare)
				throws InterruptedException {
			ByteBudget budget = ByteBudget.this;
			budget.lock.lockInterruptibly();
			try {
				long left = nanos;
				while (!fits(more, spare) && left > 0 && open.getAsBoolean()) {
					left = budget.released.awaitNanos(left);
				}
				return fits(more, spare) && add(more);
			}
			finally {
				budget.lock.unlock();
			}
		}

		/**
		 * Reserve more bytes without waiting.
		 * @param more the number of bytes
		 * @return whether the bytes were reserved
		 */
		boolean reserve(long more) {
			ByteBudget.this.lock.lock();
			try {
				return fits(more) && add(more);
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Release bytes.
		 * @param fewer the number of bytes
		 */
		void release(long fewer) {
			ByteBudget.this.lock.lock();
			try {
				add(-fewer);
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Wake waiting threads so that they check whether to keep waiting.
		 */
		void wakeUp() {
			ByteBudget.this.lock.lock();
			try {
				ByteBudget.this.released.signalAll();
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		private boolean fits(long more) {
			return ByteBudget.this.held + this.bytes + more <= ByteBudget.this.limit;
		}

		private boolean fits(long more, BooleanSupplier spare) {
			return fits(spare.getAsBoolean() ? more + ByteBudget.this.limit / 4 : more);
		}

		private boolean add(long more) {
			this.bytes += more;
			ByteBudget.this.held += more;
			if (more < 0) {
				ByteBudget.this.released.signalAll();
			}
			return true;
		}

	}

	/**
	 * The bytes reserved for one message. The last owner closes the reservation.
	 */
	public final class Reservation implements AutoCloseable {

		private final Account account;

		private long bytes;

		private long since;

		private long refusalsBefore;

		private Reservation(Account account) {
			this.account = account;
		}

		/**
		 * Resize the reservation, waiting for space if necessary. The account's other
		 * reservations count twice against the limit.
		 * @param bytes the new size
		 * @param nanos the maximum wait, in nanoseconds
		 * @return whether there was space in time; if not, the reservation is unchanged
		 */
		boolean resize(long bytes, long nanos) throws InterruptedException {
			ByteBudget budget = ByteBudget.this;
			budget.lock.lockInterruptibly();
			try {
				long left = nanos;
				while (!fitsBesideOthers(bytes) && left > 0) {
					left = budget.released.awaitNanos(left);
				}
				return (fitsBesideOthers(bytes)) ? hold(bytes) : refused();
			}
			finally {
				budget.lock.unlock();
			}
		}

		/**
		 * Grow the reservation to at least the given size, without waiting.
		 * @param bytes the minimum size
		 * @return whether there was space
		 */
		public boolean raise(long bytes) {
			ByteBudget.this.lock.lock();
			try {
				long most = Math.max(this.bytes, bytes);
				return (fits(most)) ? hold(most) : refused();
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Shrink the reservation to at most the given size.
		 * @param bytes the maximum size
		 */
		public void lower(long bytes) {
			ByteBudget.this.lock.lock();
			try {
				hold(Math.min(this.bytes, bytes));
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Transfer the bytes to a new reservation, so that closing this one releases
		 * nothing.
		 * @return the new reservation
		 */
		public Reservation handOver() {
			ByteBudget.this.lock.lock();
			try {
				Reservation other = new Reservation(this.account);
				other.bytes = this.bytes;
				this.bytes = 0;
				return other;
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		/**
		 * Return whether this reservation has held bytes for too long while another
		 * request was refused.
		 * @param nanos how long it may hold them, in nanoseconds
		 * @return whether the time has passed and a request was refused meanwhile
		 */
		boolean isStarvingOthers(long nanos) {
			return this.bytes > 0 && this.refusalsBefore != refusals() && System.nanoTime() - this.since > nanos;
		}

		/**
		 * Release all reserved bytes. Idempotent.
		 */
		@Override
		public void close() {
			ByteBudget.this.lock.lock();
			try {
				hold(0);
			}
			finally {
				ByteBudget.this.lock.unlock();
			}
		}

		private boolean fits(long bytes) {
			return bytes <= this.bytes || ByteBudget.this.held - this.bytes + bytes <= ByteBudget.this.limit;
		}

		private boolean fitsBesideOthers(long bytes) {
			return bytes <= this.bytes || fits(bytes + this.account.bytes - this.bytes);
		}

		private boolean hold(long bytes) {
			if (this.bytes == 0 && bytes > 0) {
				this.since = System.nanoTime();
				this.refusalsBefore = refusals();
			}
			long more = bytes - this.bytes;
			this.bytes = bytes;
			return this.account.add(more);
		}

	}

}
