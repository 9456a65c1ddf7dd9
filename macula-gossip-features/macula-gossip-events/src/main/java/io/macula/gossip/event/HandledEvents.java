package io.macula.gossip.event;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Knows the event objects that listeners are handling or have received from another node.
 * Sending one of them again could echo between the instances without end. Thread-safe.
 */
@Internal
public final class HandledEvents {

	private static final ThreadLocal<@Nullable Object> current = new ThreadLocal<>();

	private static final Set<Reference<?>> received = ConcurrentHashMap.newKeySet();

	private static final ReferenceQueue<Object> collected = new ReferenceQueue<>();

	private HandledEvents() {
	}

	/**
	 * Call the listeners of an event on this thread.
	 * @param event the event
	 * @param listeners calls them
	 */
	public static void during(Object event, Runnable listeners) {
		Object outer = current.get();
		current.set(event);
		try {
			listeners.run();
		}
		finally {
			current.set(outer);
		}
	}

	/**
	 * Remember a received event, for a listener on another thread.
	 */
	static void received(Object event) {
		for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
			received.remove(gone);
		}
		received.add(new Identity(event, collected));
	}

	static boolean includes(Object event) {
		return current.get() == event || received.contains(new Identity(event, null));
	}

	private static final class Identity extends WeakReference<Object> {

		private final int hash;

		Identity(Object event, @Nullable ReferenceQueue<Object> queue) {
			super(event, queue);
			this.hash = System.identityHashCode(event);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return this == other || (other instanceof Identity identity && get() != null && identity.refersTo(get()));
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
