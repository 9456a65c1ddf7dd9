package io.macula.gossip.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import com.sun.management.ThreadMXBean;

/**
 * Measures a parser's allocation and time per input. Only allocation is asserted, because
 * the fuzzer's agent distorts timings. Slow inputs are saved for {@link HostileInputs},
 * which runs without the agent. Not thread-safe.
 */
public final class ParserCost {

	/**
	 * The directory that the figures are written to, in a file for each target.
	 */
	private static final String FIGURES = "gossip.fuzz.figures";

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	/**
	 * Fixed allowance for an exception with its stack trace, and a few buffers.
	 */
	private static final long BASE_BYTES = 64 * 1024;

	private static final long SLOW_NANOS = 1_000_000;

	/**
	 * Maximum measurements per input. The lowest counts, because class loading,
	 * compilation or garbage collection can inflate any one of them.
	 */
	private static final int TURNS = 6;

	private static final int MOST_KEPT = 10_000;

	private final Class<?> target;

	private final long bytesPerByte;

	private long inputs;

	private long slow;

	private long lastNanos;

	private long slowestNanos;

	/**
	 * Create a measurement for a fuzz test.
	 * @param target the fuzz test class
	 * @param bytesPerByte the allocation allowed per input byte, in addition to 64 KiB
	 */
	public ParserCost(Class<?> target, long bytesPerByte) {
		this.target = target;
		this.bytesPerByte = bytesPerByte;
		if (System.getProperty(FIGURES) != null) {
			Runtime.getRuntime().addShutdownHook(new Thread(this::writeFigures));
		}
	}

	/**
	 * Measure each way of parsing an input, repeating those that exceed a limit.
	 * @param input the input
	 * @param more bytes added to the input's length when computing the allocation limit
	 * @param readings actions that parse the input from its start, without throwing
	 * @throws AssertionError if an action exceeds the allocation limit on every attempt
	 */
	public void of(byte[] input, long more, Runnable... readings) {
		this.inputs++;
		long nanos = 0;
		for (Runnable reading : readings) {
			nanos = Math.max(nanos, measure(input.length + more, reading));
		}
		this.lastNanos = Math.max(this.lastNanos, nanos);
		this.slowestNanos = Math.max(this.slowestNanos, nanos);
		if (nanos > SLOW_NANOS) {
			this.slow++;
			if (System.getProperty(FIGURES) != null && this.slow <= MOST_KEPT) {
				keep(input);
			}
		}
	}

	/**
	 * Assert the allocation limit, and return the best time in nanoseconds.
	 */
	private long measure(long length, Runnable reading) {
		long mostBytes = BASE_BYTES + this.bytesPerByte * length;
		long leastBytes = Long.MAX_VALUE;
		long leastNanos = Long.MAX_VALUE;
		for (int turn = 0; turn < TURNS && (leastBytes > mostBytes || leastNanos > SLOW_NANOS); turn++) {
			long bytes = THREADS.getCurrentThreadAllocatedBytes();
			long nanos = System.nanoTime();
			reading.run();
			leastNanos = Math.min(leastNanos, System.nanoTime() - nanos);
			leastBytes = Math.min(leastBytes, THREADS.getCurrentThreadAllocatedBytes() - bytes);
		}
		if (leastBytes > mostBytes) {
			throw new AssertionError("%d bytes made the parser take %d bytes, more than the %d that they may"
				.formatted(length, leastBytes, mostBytes));
		}
		return leastNanos;
	}

	/**
	 * Return how long the slowest reading took since this was last asked.
	 * @return the nanoseconds, or 0 if nothing was read
	 */
	long takeNanos() {
		long nanos = this.lastNanos;
		this.lastNanos = 0;
		return nanos;
	}

	@Override
	public String toString() {
		return "%s: %d inputs, %d of them over 1 ms, the slowest %d us".formatted(this.target.getSimpleName(),
				this.inputs, this.slow, this.slowestNanos / 1000);
	}

	private void keep(byte[] input) {
		try {
			Path directory = Files.createDirectories(HostileInputs.slow(this.target));
			Files.write(directory.resolve(Integer.toHexString(Arrays.hashCode(input))), input);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void writeFigures() {
		try {
			Path directory = Files.createDirectories(Path.of(System.getProperty(FIGURES)));
			Files.writeString(directory.resolve(this.target.getSimpleName() + ".txt"), this + System.lineSeparator());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
