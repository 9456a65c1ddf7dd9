package io.macula.gossip.cache.key;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The latest change of a key. Neither a thread's own changes nor the puts of an equal
 * value outdate a value, so a mark also has the latest change before those.
 *
 * @param position the position of the change
 * @param thread the id of the thread that made it
 * @param ofOthers the position of the latest change by any other thread
 * @param digest the digest of the value that it put, if known
 * @param ofOtherValues the position of the latest change without that digest
 */
public record Mark(long position, long thread, long ofOthers, @Nullable String digest, long ofOtherValues) {

	/** The id under which no thread's own changes are made. */
	public static final long NO_THREAD = -1;

	/** Stands for a value that is equal to no other. */
	public static final Predicate<String> NO_VALUE = (digest) -> false;

	/** The mark of a key that has never changed. */
	public static final Mark NONE = new Mark(0, NO_THREAD, 0, null, 0);

	public Mark then(long position, long thread, @Nullable String digest) {
		return new Mark(position, thread, seenBy(thread, NO_VALUE), digest,
				(digest != null && digest.equals(this.digest)) ? this.ofOtherValues : this.position);
	}

	/**
	 * Return the position of the latest change that may outdate a thread's value.
	 * @param value tests whether a digest is that of the value
	 */
	public long seenBy(long thread, Predicate<String> value) {
		long position = (thread != NO_THREAD && thread == this.thread) ? this.ofOthers : this.position;
		return (this.digest != null && value.test(this.digest)) ? Math.min(position, this.ofOtherValues) : position;
	}

}
