package io.macula.gossip.service.diagnostics;

import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import io.macula.gossip.AnnouncementResult;

/**
 * Counts announcements by result. Thread-safe.
 */
public final class AnnouncementCounters {

	private final LongAdder[] counters = Stream.generate(LongAdder::new)
		.limit(AnnouncementResult.values().length)
		.toArray(LongAdder[]::new);

	public void count(AnnouncementResult result) {
		this.counters[result.ordinal()].increment();
	}

	public long get(AnnouncementResult result) {
		return this.counters[result.ordinal()].sum();
	}

}
