package io.macula.gossip.support;

import java.util.function.Consumer;

import io.macula.gossip.GossipEvent;
import org.jspecify.annotations.Nullable;

/**
 * Holds the membership event that the current thread is delivering, so that a feature can
 * find it even if the listener does not take it as a parameter.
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
