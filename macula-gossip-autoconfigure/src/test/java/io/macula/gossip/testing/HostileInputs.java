package io.macula.gossip.testing;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Searches for inputs that a parser handles slowly. It mutates the fuzz test's seeds, the
 * local fuzzer corpus and the slowest inputs so far. It runs without the fuzzer's agent,
 * which would distort the timings.
 */
public final class HostileInputs implements Callable<HostileInputs.Slowest> {

	private static final int MOST_BYTES = 4096;

	private static final int MOST_CHANGES = 6;

	private static final int MOST_SLOW = 64;

	private static final int MOST_UNCOUNTED = 100_000;

	/**
	 * One in this many inputs is derived from the slowest inputs.
	 */
	private static final int ONE_SLOW_IN = 16;

	/**
	 * Maximum attempts per requested input. Some inputs never reach the parser: a
	 * message, for example, must first decode as a term.
	 */
	private static final int MOST_TRIES = 4;

	private final Random random;

	private final long count;

	private final Object fuzzer;

	private final Method method;

	private final ParserCost cost;

	private final List<byte[]> seeds = new ArrayList<>();

	/**
	 * The slowest inputs so far, with the fastest of them at the head.
	 */
	private final PriorityQueue<Slow> slowest = new PriorityQueue<>(Comparator.comparingLong(Slow::nanos));

	private volatile byte[] current = new byte[0];

	/**
	 * Create a search.
	 * @param target a class with one fuzz test and a {@link ParserCost} in the field
	 * {@code COST}
	 * @param seed the random seed; measured times also affect the inputs
	 * @param count the number of inputs to parse
	 * @throws Exception if the fuzz test or its seed inputs are missing
	 */
	public HostileInputs(Class<?> target, int seed, long count) throws Exception {
		this.random = new Random(seed);
		this.count = count;
		Constructor<?> constructor = target.getDeclaredConstructor();
		constructor.setAccessible(true);
		this.fuzzer = constructor.newInstance();
		this.method = method(target);
		this.method.setAccessible(true);
		Field field = target.getDeclaredField("COST");
		field.setAccessible(true);
		this.cost = (ParserCost) field.get(null);
		addSeeds(Path.of(target.getResource(target.getSimpleName() + "Inputs/" + this.method.getName()).toURI()));
		for (Path found : List.of(found(target).resolve(this.method.getName()), slow(target))) {
			if (Files.isDirectory(found)) {
				addSeeds(found);
			}
		}
	}

	/**
	 * Return the directory of the inputs that were slow during fuzzing.
	 */
	static Path slow(Class<?> target) {
		return found(target).resolve("slow");
	}

	/**
	 * Return where Jazzer keeps what it finds.
	 */
	private static Path found(Class<?> target) {
		return Path.of(".cifuzz-corpus", target.getName());
	}

	private static Method method(Class<?> target) {
		return Arrays.stream(target.getDeclaredMethods())
			.filter((each) -> Stream.of(each.getAnnotations())
				.anyMatch((annotation) -> annotation.annotationType().getSimpleName().equals("FuzzTest")))
			.findFirst()
			.orElseThrow();
	}

	private void addSeeds(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			for (Path file : files.sorted().toList()) {
				this.seeds.add(Files.readAllBytes(file));
			}
		}
	}

	/**
	 * Warm up the JIT compiler, then measure with the slowest warm-up inputs as
	 * additional seeds.
	 */
	@Override
	public Slowest call() throws Exception {
		read(Math.min(this.count, MOST_UNCOUNTED));
		this.slowest.forEach((slow) -> this.seeds.add(slow.input));
		this.slowest.clear();
		long read = read(this.count);
		Slow slow = this.slowest.stream().max(Comparator.comparingLong(Slow::nanos)).orElseThrow();
		return new Slowest(this.method.getDeclaringClass().getSimpleName(), read, slow.nanos, slow.input);
	}

	private long read(long number) throws IllegalAccessException {
		long read = 0;
		for (byte[] seed : this.seeds) {
			read += read(seed) ? 1 : 0;
		}
		for (long tries = 0; read < number && tries < MOST_TRIES * number; tries++) {
			read += read(next()) ? 1 : 0;
		}
		return read;
	}

	private boolean read(byte[] input) throws IllegalAccessException {
		long nanos = time(input);
		if (nanos > 0 && (this.slowest.size() < MOST_SLOW || nanos > this.slowest.element().nanos)) {
			// Measure again to exclude unrelated delays
			this.slowest.add(new Slow(Math.min(nanos, time(input)), input));
			if (this.slowest.size() > MOST_SLOW) {
				this.slowest.remove();
			}
		}
		return nanos > 0;
	}

	private long time(byte[] input) throws IllegalAccessException {
		this.current = input;
		try {
			this.method.invoke(this.fuzzer, (Object) input);
			return this.cost.takeNanos();
		}
		catch (InvocationTargetException ex) {
			throw new AssertionError(toString(), ex.getCause());
		}
	}

	private byte[] next() {
		byte[] input = any();
		for (int changes = 1 + this.random.nextInt(MOST_CHANGES); changes > 0; changes--) {
			input = change(input);
		}
		return input;
	}

	private byte[] any() {
		if (!this.slowest.isEmpty() && this.random.nextInt(ONE_SLOW_IN) == 0) {
			return this.slowest.stream().skip(this.random.nextInt(this.slowest.size())).findFirst().orElseThrow().input;
		}
		return this.seeds.get(this.random.nextInt(this.seeds.size()));
	}

	private byte[] change(byte[] input) {
		int at = this.random.nextInt(input.length + 1);
		int end = Math.min(input.length, at + 1 + this.random.nextInt(1 << this.random.nextInt(10)));
		return switch (this.random.nextInt(6)) {
			case 0 -> with(input, at, (byte) this.random.nextInt());
			case 1 -> with(input, at, (byte) (this.random.nextInt(4) - 2));
			case 2 -> with(input, at, (byte) ((at < input.length) ? input[at] ^ 1 << this.random.nextInt(8) : 0));
			case 3 -> join(input, at, input, end);
			case 4 -> join(input, end, input, at);
			default -> {
				byte[] other = any();
				yield join(input, at, other, this.random.nextInt(other.length + 1));
			}
		};
	}

	private static byte[] with(byte[] input, int at, byte value) {
		byte[] changed = Arrays.copyOf(input, Math.min(MOST_BYTES, Math.max(input.length, at + 1)));
		changed[Math.min(at, changed.length - 1)] = value;
		return changed;
	}

	/**
	 * Return the beginning of one input with the rest of another.
	 */
	private static byte[] join(byte[] first, int end, byte[] second, int from) {
		int length = Math.min(MOST_BYTES, end + second.length - from);
		byte[] joined = Arrays.copyOf(first, length);
		if (length > end) {
			System.arraycopy(second, from, joined, end, length - end);
		}
		return joined;
	}

	/**
	 * Describe the current input. Safe to call from any thread.
	 */
	@Override
	public String toString() {
		return this.method.getDeclaringClass().getSimpleName() + " on " + HexFormat.of().formatHex(this.current);
	}

	/**
	 * The result of a search.
	 *
	 * @param target the name of the fuzz test class
	 * @param inputs the number of inputs parsed
	 * @param nanos the best of several timings of the slowest input
	 * @param input the slowest input
	 */
	public record Slowest(String target, long inputs, long nanos, byte[] input) {

		@Override
		public String toString() {
			return "%s: %d inputs, the slowest took %d us: %s".formatted(this.target, this.inputs, this.nanos / 1000,
					HexFormat.of().formatHex(this.input));
		}

	}

	/**
	 * An input and its parse time.
	 */
	private record Slow(long nanos, byte[] input) {

	}

}
