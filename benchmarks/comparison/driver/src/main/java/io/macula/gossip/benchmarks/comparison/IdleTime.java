package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Samples when no thread of the machine can run. On an otherwise idle machine, the nodes
 * are then waiting for a timer. Thread-safe.
 */
final class IdleTime implements AutoCloseable {

	private static final long PERIOD_MILLIS = 5;

	private final Queue<Long> idleAt = new ConcurrentLinkedQueue<>();

	private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

	IdleTime() {
		this.sampler.scheduleAtFixedRate(this::sample, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void sample() {
		try {
			// The fourth field is runnable/all, and this thread is one of the runnable
			if (Files.readString(Path.of("/proc/loadavg")).split(" ")[3].startsWith("1/")) {
				this.idleAt.add(System.nanoTime());
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the idle seconds between two times of the monotonic clock.
	 */
	double between(long from, long to) {
		return this.idleAt.stream().filter((time) -> time >= from && time <= to).count() * PERIOD_MILLIS / 1e3;
	}

	@Override
	public void close() {
		this.sampler.shutdownNow();
	}

}
