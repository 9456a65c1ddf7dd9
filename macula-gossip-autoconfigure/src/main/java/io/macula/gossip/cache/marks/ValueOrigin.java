package io.macula.gossip.cache.marks;

import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

/**
 * The origin of a value: when the load or the change began that produces it. The value is
 * outdated if its key has changed since.
 *
 * @param position the position of the {@link ChangeLog} at that time
 * @param thread the id of a thread or a reactive call whose own changes do not outdate
 * the value, or {@link #NO_THREAD}
 * @param transaction the start of the transaction whose snapshot the work may have read
 */
public record ValueOrigin(long position, long thread, @Nullable ValueOrigin transaction) {

	static final long NO_THREAD = -1;

	/** The ids of reactive calls count down, and those of threads are positive. */
	private static final AtomicLong calls = new AtomicLong(NO_THREAD);

	/**
	 * Return an origin that every later change outdates.
	 */
	public static ValueOrigin at(long position) {
		return new ValueOrigin(position, NO_THREAD, null);
	}

	/**
	 * Return an origin that only the changes of other threads outdate.
	 */
	public static ValueOrigin ofThisThread(long position) {
		return new ValueOrigin(position, Thread.currentThread().getId(), null);
	}

	/**
	 * Return the origin of a call that is bound to no thread. Every change outdates it,
	 * except its own put.
	 */
	public static ValueOrigin ofReactiveCall(long position) {
		return new ValueOrigin(position, calls.decrementAndGet(), null);
	}

	/**
	 * Return the origin of a value that may come from this one or another. A change that
	 * outdates either outdates it.
	 */
	public ValueOrigin and(ValueOrigin other) {
		return (other == this) ? this : new ValueOrigin(this.position, this.thread,
				(this.transaction != null) ? this.transaction.and(other) : other);
	}

	/**
	 * Return the id under which this work's put is marked, if it is made now.
	 */
	long author() {
		return (this.thread < NO_THREAD) ? this.thread : Thread.currentThread().getId();
	}

}
