package io.macula.gossip.cache.marks;

import org.jspecify.annotations.Nullable;

/**
 * When the work began that produces a value. The value is outdated if its key has changed
 * since.
 *
 * @param position the position of the {@link ChangeLog} at that time
 * @param thread the id of a thread whose own changes do not outdate the value, or
 * {@link #NO_THREAD}
 * @param transaction the start of the transaction whose snapshot the work may have read
 */
public record ValueOrigin(long position, long thread, @Nullable ValueOrigin transaction) {

	static final long NO_THREAD = -1;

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

}
