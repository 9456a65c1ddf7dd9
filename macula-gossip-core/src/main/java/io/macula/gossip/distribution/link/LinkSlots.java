package io.macula.gossip.distribution.link;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;

/**
 * Maps each other node to its connection state, a {@link LinkSlot}: its link, and the
 * attempts in both directions. Callers pass in an action, which runs under the one lock
 * and must not block. Two nodes that dial each other at once therefore end up with one
 * link. Thread-safe.
 */
final class LinkSlots {

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	private final Map<NodeName, LinkSlot> slots = new HashMap<>();

	/**
	 * Run an action on a peer's slot.
	 * @param peer the node
	 * @param action the action to run
	 * @return the action's result
	 */
	<T, X extends Exception> T with(NodeName peer, Action<LinkSlot, T, X> action) throws X {
		this.lock.lock();
		try {
			return run(peer, action);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Wait until a peer's slot is no longer blocked or the timeout expires, then run an
	 * action on it.
	 * @param peer the node
	 * @param blocked tests whether to keep waiting
	 * @param nanos the maximum wait, in nanoseconds
	 * @param action the action to run
	 * @return the action's result
	 */
	<T, X extends Exception> T with(NodeName peer, Predicate<LinkSlot> blocked, long nanos,
			Action<LinkSlot, T, X> action) throws X, InterruptedException {
		this.lock.lockInterruptibly();
		try {
			long left = nanos;
			while (run(peer, blocked::test) && left > 0) {
				left = this.changed.awaitNanos(left);
			}
			return run(peer, action);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Run an action on all slots.
	 * @param action the action to run
	 * @return the action's result
	 */
	<T> T withAll(Action<Collection<LinkSlot>, T, RuntimeException> action) {
		this.lock.lock();
		try {
			return action.run(this.slots.values());
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether at least the given number of links match. This runs for every
	 * outgoing attempt and incoming connection, so it counts only if there are enough
	 * slots.
	 * @param number the threshold
	 * @param counted selects the links to count
	 */
	boolean hasLinks(int number, Predicate<Link> counted) {
		this.lock.lock();
		try {
			int count = 0;
			if (this.slots.size() >= number) {
				for (LinkSlot slot : this.slots.values()) {
					count += (slot.link != null && counted.test(slot.link)) ? 1 : 0;
				}
			}
			return count >= number;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Wake waiting threads so that they check their conditions again.
	 */
	void changed() {
		this.lock.lock();
		try {
			this.changed.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	private <T, X extends Exception> T run(NodeName peer, Action<LinkSlot, T, X> action) throws X {
		LinkSlot known = this.slots.get(peer);
		LinkSlot slot = (known != null) ? known : new LinkSlot();
		try {
			return action.run(slot);
		}
		finally {
			if (slot.isEmpty()) {
				this.slots.remove(peer);
			}
			else if (this.slots.get(peer) != slot) {
				this.slots.put(peer, slot);
			}
		}
	}

	/**
	 * A function that may throw a checked exception.
	 *
	 * @param <S> the argument type
	 * @param <T> the result type
	 * @param <X> the exception type
	 */
	interface Action<S, T, X extends Exception> {

		T run(S subject) throws X;

	}

}
