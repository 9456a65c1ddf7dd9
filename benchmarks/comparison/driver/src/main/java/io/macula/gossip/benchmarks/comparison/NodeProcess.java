package io.macula.gossip.benchmarks.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A child process that reads commands from standard input and reports events in the
 * format of {@link NodeProgram#say}. Times are nanoseconds of the monotonic clock, which
 * all processes of a Linux machine share.
 */
public class NodeProcess implements AutoCloseable {

	/** The unit of times in {@code /proc}, the same on all current Linux systems. */
	private static final double TICKS_PER_SECOND = 100;

	/** Delays until the driver reads an event: the main measurement error. */
	private static final Queue<Long> delays = new ConcurrentLinkedQueue<>();

	private static volatile Duration defaultTimeout = Duration.ofMinutes(2);

	private final String name;

	private final Process process;

	private final long spawned = System.nanoTime();

	/** Latest time of each event. A node's up and down events replace each other. */
	private final Map<String, Long> times = new HashMap<>();

	/** The rest of the latest event, by its first word. */
	private final Map<String, String> replies = new HashMap<>();

	private final Deque<String> last = new ArrayDeque<>();

	private boolean ended;

	NodeProcess(String name, List<String> command) {
		this.name = name;
		try {
			this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		// Kill the node when the driver exits
		Runtime.getRuntime().addShutdownHook(new Thread(this.process::destroyForcibly));
		Thread reader = new Thread(() -> read(this.process.inputReader()));
		reader.setDaemon(true);
		reader.start();
	}

	/**
	 * Start a process.
	 * @param name its name in error messages
	 * @param command its command line
	 * @return the process
	 */
	public static NodeProcess start(String name, List<String> command) {
		return new NodeProcess(name, command);
	}

	/**
	 * Start a JVM with the class path of this one.
	 * @param mainClass its main class
	 * @param arguments its arguments
	 * @return the process
	 */
	public static NodeProcess java(Class<?> mainClass, Object... arguments) {
		return start(mainClass.getSimpleName(), javaCommand(mainClass, arguments));
	}

	static List<String> javaCommand(Class<?> mainClass, Object[] arguments) {
		return Stream
			.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java"), "-cp",
					System.getProperty("java.class.path"), mainClass.getName()), Arrays.stream(arguments))
			.map(String::valueOf)
			.toList();
	}

	public static void setDefaultTimeout(Duration timeout) {
		defaultTimeout = timeout;
	}

	String name() {
		return this.name;
	}

	long spawned() {
		return this.spawned;
	}

	/**
	 * Send a line to standard input.
	 * @param command the line
	 * @throws IOException if the process has ended
	 */
	public void command(String command) throws IOException {
		this.process.getOutputStream().write((command + "\n").getBytes());
		this.process.getOutputStream().flush();
	}

	/**
	 * Wait for an event.
	 * @param what the event
	 * @param deadline when to give up
	 * @return the time of the event, or {@link Long#MAX_VALUE} if the deadline passes
	 * @throws IllegalStateException if the process exits first
	 */
	synchronized long await(String what, long deadline) throws InterruptedException {
		return await(this.times, what, deadline) ? this.times.get(what) : Long.MAX_VALUE;
	}

	private synchronized boolean await(Map<String, ?> received, String what, long deadline)
			throws InterruptedException {
		while (!received.containsKey(what)) {
			long left = deadline - System.nanoTime();
			if (left <= 0) {
				return false;
			}
			if (this.ended) {
				throw new IllegalStateException("%s ended before '%s': %s".formatted(this.name, what, this.last));
			}
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
		return true;
	}

	/**
	 * Wait until a loopback port accepts connections.
	 * @param port the port
	 * @param timeout the limit, from the start of the process
	 */
	void awaitPort(int port, Duration timeout) throws InterruptedException {
		while (true) {
			try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
				return;
			}
			catch (IOException ex) {
				if (!lives(Duration.ofMillis(50)) || System.nanoTime() - this.spawned > timeout.toNanos()) {
					throw new IllegalStateException("Nothing listens on port " + port, ex);
				}
			}
		}
	}

	synchronized boolean has(String what) {
		return this.times.containsKey(what);
	}

	/**
	 * Wait for an event, for at most the default timeout.
	 * @param what the event
	 * @return the time of the event
	 * @throws InterruptedException if the thread is interrupted
	 */
	public long require(String what) throws InterruptedException {
		return require(what, defaultTimeout);
	}

	long require(String what, Duration timeout) throws InterruptedException {
		return require(this.times, what, timeout);
	}

	private synchronized <T> T require(Map<String, T> received, String what, Duration timeout)
			throws InterruptedException {
		if (!await(received, what, System.nanoTime() + timeout.toNanos())) {
			throw new IllegalStateException(
					"%s did not report '%s' in %d s: %s".formatted(this.name, what, timeout.toSeconds(), this.last));
		}
		return received.get(what);
	}

	/**
	 * Send a command, and wait for an event that begins with the same word.
	 * @param command the command
	 * @return the rest of the event
	 * @throws IOException if the process has ended
	 * @throws InterruptedException if the thread is interrupted
	 */
	public synchronized String ask(String command) throws IOException, InterruptedException {
		String word = command.split(" ")[0];
		this.replies.remove(word);
		command(command);
		return require(this.replies, word, defaultTimeout);
	}

	/**
	 * Discard the events received so far.
	 */
	public synchronized void forget() {
		this.times.clear();
	}

	/**
	 * Send SIGTERM. The output of the process stays readable until it exits.
	 */
	void terminate() {
		this.process.toHandle().destroy();
	}

	long freeze() throws IOException, InterruptedException {
		Process signal = new ProcessBuilder("kill", "-STOP", String.valueOf(this.process.pid())).start();
		long now = System.nanoTime();
		signal.waitFor();
		return now;
	}

	public long kill() {
		long now = System.nanoTime();
		close();
		return now;
	}

	/**
	 * Close standard input, and wait for the process to exit normally.
	 */
	void finish() throws IOException, InterruptedException {
		this.process.getOutputStream().close();
		this.process.waitFor(30, TimeUnit.SECONDS);
	}

	/**
	 * Return whether the process is still running after the given time.
	 * @param time how long to wait
	 * @return whether it is still running
	 * @throws InterruptedException if the thread is interrupted
	 */
	public boolean lives(Duration time) throws InterruptedException {
		return !this.process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Return the CPU time used, in seconds, with a resolution of 10 ms.
	 * @return the time
	 * @throws IOException if the process has ended
	 */
	public double cpuSeconds() throws IOException {
		return cpuSeconds(Files.readString(proc("stat")));
	}

	static double cpuSeconds(String stat) {
		String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
		return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
	}

	/**
	 * Return the resident memory, in megabytes of 1024 * 1024 bytes.
	 * @return the memory
	 * @throws IOException if the process has ended
	 */
	public double residentMegabytes() throws IOException {
		return residentMegabytes(Files.readAllLines(proc("status")));
	}

	static double residentMegabytes(List<String> status) {
		return field(status, "VmRSS:") / 1024.0;
	}

	public long threads() throws IOException {
		return field(Files.readAllLines(proc("status")), "Threads:");
	}

	private static long field(List<String> status, String name) {
		String line = status.stream().filter((each) -> each.startsWith(name)).findFirst().orElseThrow();
		return Long.parseLong(line.replaceAll("\\D", ""));
	}

	/**
	 * Return the delays until the driver read each event, in seconds and ascending order.
	 */
	static double[] delays() {
		return delays.stream().mapToDouble((nanos) -> nanos / 1e9).sorted().toArray();
	}

	private Path proc(String file) {
		return Path.of("/proc", String.valueOf(this.process.pid()), file);
	}

	private void read(BufferedReader reader) {
		try {
			reader.lines().forEach(this::line);
		}
		catch (UncheckedIOException ex) {
			// It was killed
		}
		synchronized (this) {
			this.ended = true;
			notifyAll();
		}
	}

	synchronized void line(String line) {
		int space = line.indexOf(' ');
		if (!line.startsWith("@") || space < 0) {
			this.last.addLast(line);
			if (this.last.size() > 20) {
				this.last.removeFirst();
			}
			return;
		}
		long time = Long.parseLong(line.substring(1, space));
		delays.add(System.nanoTime() - time);
		happened(line.substring(space + 1), time);
	}

	/**
	 * Record an event.
	 * @param what the event
	 * @param time the time of the event
	 */
	final synchronized void happened(String what, long time) {
		this.times.remove(opposite(what));
		this.times.put(what, time);
		String[] words = what.split(" ", 2);
		this.replies.put(words[0], (words.length > 1) ? words[1] : "");
		notifyAll();
	}

	private static String opposite(String what) {
		return what.startsWith("up ") ? "down " + what.substring(3) : what.replaceFirst("^down ", "up ");
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
		try {
			this.process.waitFor();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
