package io.macula.gossip.cache.marks;

import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.cache.key.Mark;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a value: when the load or the change began that produces it. The value is
 * outdated if its key has changed since.
 *
 * @param position the position of the {@link ChangeLog} at that time
 * @param thread the id of a thread or a reactive call whose own changes do not outdate
 * the value, or {@link Mark#NO_THREAD}
 * @param transaction the start of the transaction whose snapshot the work may have read
 * @param kept takes a value that only that transaction may use
 */
public record ValueOrigin(long position, long thread, @Nullable ValueOrigin transaction, @Nullable KeptValues kept) {

	/** The ids of reactive calls count down, and those of threads are positive. */
	private static final AtomicLong calls = new AtomicLong(Mark.NO_THREAD);

	/**
	 * Return an origin that every later change outdates.
	 */
	public static ValueOrigin at(long position) {
		return new ValueOrigin(position, Mark.NO_THREAD, null, null);
	}

	/**
	 * Return an origin that only the changes of other threads outdate.
	 */
	public static ValueOrigin ofThisThread(long position) {
		return new ValueOrigin(position, Thread.currentThread().getId(), null, null);
	}

	/**
	 * Return the start of this thread's transaction. The caller must {@link #end()} it.
	 */
	public static ValueOrigin ofTransaction(long position) {
		return new ValueOrigin(position, Thread.currentThread().getId(), null, new KeptValues());
	}

	/**
	 * Return the origin of a call that is bound to no thread. Every change outdates it,
	 * except its own put.
	 */
	public static ValueOrigin ofReactiveCall(long position) {
		return new ValueOrigin(position, calls.decrementAndGet(), null, null);
	}

	/**
	 * Return the origin of a value that may come from this one or another. A change that
	 * outdates either outdates it.
	 */
	public ValueOrigin and(@Nullable ValueOrigin other) {
		return (other == null || other == this) ? this
				: new ValueOrigin(this.position, this.thread,
						(this.transaction != null) ? this.transaction.and(other) : other,
						(this.kept != null) ? this.kept : other.kept);
	}

	/**
	 * Release the values of the transaction that began here.
	 */
	public void end() {
		if (this.kept != null) {
			this.kept.close();
		}
	}

	/**
	 * Return the id under which this work's put is marked, if it is made now.
	 */
	long author() {
		return (this.thread < Mark.NO_THREAD) ? this.thread : Thread.currentThread().getId();
	}

}
