package io.macula.gossip.contract;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.context.ApplicationContext;

/**
 * Reads the counters of the channels.
 */
public final class Broadcasts {

	private Broadcasts() {
	}

	public static long count(ApplicationContext context, String channel, String result) {
		return (long) context.getBean(MeterRegistry.class)
			.get("macula.gossip.broadcasts")
			.tags("channel", channel, "result", result)
			.functionCounter()
			.count();
	}

	public static long evictionsSent(ApplicationContext context) {
		return count(context, "caches", "published");
	}

}
