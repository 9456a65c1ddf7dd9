package io.macula.gossip.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

/**
 * A first-in, first-out backlog that is limited by the size of its items. An item counts
 * until it has been consumed. Changed under the lock of its {@link SerialQueue}.
 *
 * @param <T> the type of the items
 */
public final class SizedBacklog<T> implements SerialQueue.Backlog<T> {

	private final Deque<T> items = new ArrayDeque<>();

	private final ToLongFunction<T> sizes;

	private final Limit limit;

	private final AtomicLong bytes = new AtomicLong();

	public SizedBacklog(ToLongFunction<T> sizes, Limit limit) {
		this.sizes = sizes;
		this.limit = limit;
	}

	@Override
	public boolean offer(T item) {
		long size = this.sizes.applyAsLong(item);
		if (!this.limit.reserve(bytes(), size)) {
			return false;
		}
		this.bytes.lazySet(bytes() + size);
		return this.items.add(item);
	}

	@Override
	public @Nullable T poll() {
		return this.items.poll();
	}

	@Override
	public int size() {
		return this.items.size();
	}

	@Override
	public void release(T item) {
		long size = this.sizes.applyAsLong(item);
		this.bytes.lazySet(bytes() - size);
		this.limit.release(size);
	}

	/**
	 * Return the size of the items that count. Any thread may call this.
	 */
	public long bytes() {
		return this.bytes.get();
	}

	/**
	 * Decides whether an item fits. Several backlogs can share one.
	 */
	public interface Limit {

		/**
		 * Reserve room for an item.
		 * @param queued what its backlog has reserved already
		 */
		boolean reserve(long queued, long size);

		default void release(long size) {
		}

	}

}
