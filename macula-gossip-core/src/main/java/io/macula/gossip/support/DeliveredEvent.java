package io.macula.gossip.support;

import java.util.function.Consumer;

import io.macula.gossip.GossipEvent;
import org.jspecify.annotations.Nullable;

/**
 * Knows the membership event that the current thread is delivering, which a listener need
 * not take as a parameter. Its frame also marks that thread's stack.
 */
public final class DeliveredEvent {

	private static final ThreadLocal<@Nullable GossipEvent> current = new ThreadLocal<>();

	private DeliveredEvent() {
	}

	public static void deliver(GossipEvent event, Consumer<GossipEvent> delivery) {
		current.set(event);
		try {
			delivery.accept(event);
		}
		finally {
			current.remove();
		}
	}

	public static @Nullable GossipEvent current() {
		return current.get();
	}

}
