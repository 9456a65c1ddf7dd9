package io.macula.gossip.soak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.ChildProcess;
import org.jspecify.annotations.Nullable;

/**
 * A virtual host that runs several nodes of one cluster in a single process. It records
 * the events that those nodes report.
 */
final class SoakHost implements AutoCloseable {

	/**
	 * A stall is a period in which the process did not run. Stalls of up to this many
	 * milliseconds are ignored. The process records the end of a deliberate pause
	 * slightly late, so that pause can appear to overlap the next fault that the test
	 * injects.
	 */
	private static final int MAX_IGNORED_STALL_MILLIS = 100;

	private final HostLan lan;

	private final int number;

	private final List<String> names = new ArrayList<>();

	private final Map<String, Set<String>> up = new TreeMap<>();

	private final List<Seen> seen = new ArrayList<>();

	/**
	 * Durations of the process's stalls in milliseconds, keyed by their end time.
	 */
	private final Map<Long, Long> stalls = new TreeMap<>();

	private @Nullable ChildProcess process;

	private @Nullable Use use;

	private int starts;

	private int ready;

	private long readyAt;

	SoakHost(HostLan lan, int number, int nodes) {
		this.lan = lan;
		this.number = number;
		for (int i = 0; i < nodes; i++) {
			this.names.add("n" + i + "@10.77.0." + number);
		}
	}

	int number() {
		return this.number;
	}

	List<String> names() {
		return this.names;
	}

	/**
	 * Start a new process that runs this host's nodes. The node names are the same on
	 * every start.
	 */
	void start() {
		List<String> settings = new ArrayList<>();
		for (String name : this.names) {
			settings.addAll(List.of("cluster=" + name, "name=" + name, "--"));
		}
		int started;
		synchronized (this) {
			this.starts++;
			started = this.starts;
			this.ready = 0;
			this.up.clear();
		}
		this.process = new ChildProcess(JvmPeer.processBuilder(this.lan.command(this.number), settings),
				(line) -> read(started, line));
	}

	boolean isRunning() {
		return this.process != null && this.process.isAlive();
	}

	void kill() throws InterruptedException {
		this.process.kill();
	}

	/**
	 * Shut the process down gracefully.
	 */
	void stop() throws InterruptedException {
		this.process.endInput();
		this.process.awaitExit();
	}

	/**
	 * Restart the nodes without restarting their process.
	 */
	void restart() {
		this.process.writeLine("restart");
	}

	void signal(String name) {
		this.process.signal(name);
	}

	void requestResourceUse() {
		synchronized (this) {
			this.use = null;
		}
		this.process.writeLine("use");
	}

	synchronized @Nullable Use use() {
		return this.use;
	}

	/**
	 * Return the time at which all nodes on this host had started, or 0 if any of them
	 * has not started yet.
	 */
	synchronized long readyAt() {
		return (this.ready == this.names.size()) ? this.readyAt : 0;
	}

	/**
	 * Return the remote nodes that a node on this host considers up.
	 */
	synchronized Set<String> up(String node) {
		return new TreeSet<>(this.up.getOrDefault(node, Set.of()));
	}

	/**
	 * Return the events reported since the last {@link #forget()}.
	 */
	synchronized List<Seen> seen() {
		return List.copyOf(this.seen);
	}

	/**
	 * Return the total time for which the process was stalled.
	 * @param since the time from which to count, in milliseconds on the machine's
	 * monotonic clock
	 * @return the time in milliseconds
	 */
	synchronized long stalledMillisSince(long since) {
		return this.stalls.entrySet()
			.stream()
			.mapToLong((each) -> Math.min(each.getValue(), each.getKey() - since))
			.filter((millis) -> millis > MAX_IGNORED_STALL_MILLIS)
			.sum();
	}

	synchronized void forget() {
		this.seen.clear();
		this.stalls.clear();
	}

	private synchronized void read(int started, String line) {
		if (started != this.starts || !line.startsWith("> ")) {
			return;
		}
		String[] words = line.split(" ");
		long at = Long.parseLong(words[1]);
		switch (words[3]) {
			case "ready" -> {
				this.ready++;
				this.readyAt = at;
			}
			case "up" -> {
				recordEvent(words[2], at, words[4], "up");
				this.up.computeIfAbsent(words[2], (name) -> new TreeSet<>()).add(words[4]);
			}
			case "down" -> {
				recordEvent(words[2], at, words[4],
						"down " + String.join(" ", List.of(words).subList(5, words.length)));
				this.up.computeIfAbsent(words[2], (name) -> new TreeSet<>()).remove(words[4]);
			}
			case "held-up" -> this.stalls.put(at, Long.parseLong(words[4]));
			case "use" -> {
				this.use = new Use(Arrays.stream(words).skip(4).mapToLong(Long::parseLong).toArray());
			}
			default -> {
				// Ignore other output
			}
		}
	}

	private void recordEvent(String observer, long at, String subject, String what) {
		this.seen.add(new Seen(at, observer, subject, what));
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.close();
		}
	}

	@Override
	public synchronized String toString() {
		return "host " + this.number + " " + this.up + "\n" + this.seen;
	}

	/**
	 * An up or down event.
	 *
	 * @param at the time of the event, in milliseconds on the machine's monotonic clock
	 * @param observer the reporting node
	 * @param subject the node that went up or down
	 * @param what the text {@code up}, or the text {@code down} followed by the reason
	 */
	record Seen(long at, String observer, String subject, String what) {

		boolean isDown() {
			return !this.what.equals("up");
		}

	}

	/**
	 * The resource use of a process.
	 *
	 * @param heap the used heap in bytes after garbage collection
	 * @param threads the number of threads
	 * @param descriptors the number of open files and sockets
	 */
	record Use(long heap, long threads, long descriptors) {

		Use(long[] numbers) {
			this(numbers[0], numbers[1], numbers[2]);
		}

		@Override
		public String toString() {
			return "%.1f MB of heap, %d threads, %d descriptors".formatted(this.heap / 1048576.0, this.threads,
					this.descriptors);
		}

	}

}
