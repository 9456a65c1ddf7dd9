package io.macula.gossip.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.macula.gossip.fixture.HostCluster;

/**
 * Records CPU load on Linux. Tests use it to tell whether a membership event was late
 * only because the machine was busy.
 */
final class CpuLoad implements AutoCloseable {

	private static final int MILLIS_PER_TICK = 10;

	private final NavigableMap<Long, Long> samples = new ConcurrentSkipListMap<>();

	private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();

	CpuLoad() {
		sample();
		this.sampler.scheduleWithFixedDelay(this::sample, 50, 50, TimeUnit.MILLISECONDS);
	}

	/**
	 * Return how many milliseconds the CPU was busy between {@code from} and {@code to},
	 * averaged over all cores.
	 */
	long busyMillis(long from, long to) {
		sample();
		return Math.max(0, Math.min(to - from, at(to) - at(from)));
	}

	private long at(long time) {
		Map.Entry<Long, Long> sample = this.samples.floorEntry(time);
		return ((sample != null) ? sample : this.samples.firstEntry()).getValue();
	}

	private void sample() {
		try {
			List<String> lines = Files.readAllLines(Path.of("/proc/stat"));
			long cores = lines.stream().filter((line) -> line.matches("cpu\\d.*")).count();
			String[] ticks = lines.get(0).split(" +");
			// Sum the /proc/stat columns that count as busy: user, nice, system, irq,
			// softirq and steal
			long busy = IntStream.of(1, 2, 3, 6, 7, 8).mapToLong((column) -> Long.parseLong(ticks[column])).sum();
			this.samples.put(HostCluster.now(), busy * MILLIS_PER_TICK / cores);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.sampler.shutdown();
	}

}
