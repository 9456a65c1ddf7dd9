package io.macula.gossip.net;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

import io.macula.gossip.concurrent.ThreadFaults;
import org.jspecify.annotations.Nullable;

/**
 * Runs slow per-host tasks, such as dialling, with a concurrency limit and fair
 * scheduling between hosts. Thread-safe.
 * <p>
 * Hosts are served round-robin, and each may hold at most half of the permits, so a host
 * with many node names cannot starve the others. An IPv6 /64 network is scheduled and
 * limited like one host, and each of its addresses may hold half of that quota: the
 * network may be a LAN, or a single host that can use any of its addresses.
 * <p>
 * Known hosts have priority and reserved permits. Hosts that recently failed to respond
 * come last.
 */
public final class FairHostExecutor {

	private static final int MAX_SLOW = 1024;

	private static final long SLOW_NANOS = 60_000_000_000L;

	private final Line known = new Line();

	private final Line fresh = new Line();

	private final Line last = new Line();

	private final List<Line> lines = List.of(this.known, this.fresh, this.last);

	private final Map<String, Integer> runningOfHost = new HashMap<>();

	private final Map<String, Integer> runningOfNetwork = new HashMap<>();

	/**
	 * The time until which each unresponsive host has the lowest priority.
	 */
	private final Map<String, Long> slow = new LinkedHashMap<>();

	private final Executor executor;

	private final int places;

	private final int capacity;

	private final LongSupplier clock;

	private int waitingInTotal;

	private boolean closed;

	/**
	 * Create an executor.
	 * @param executor runs the tasks; must be able to run one per permit concurrently
	 * @param places the maximum number of concurrent tasks, 1 or more
	 * @param capacity the maximum number of queued tasks
	 * @param clock a monotonic clock, in nanoseconds
	 */
	public FairHostExecutor(Executor executor, int places, int capacity, LongSupplier clock) {
		this.executor = executor;
		this.places = places;
		this.capacity = capacity;
		this.clock = clock;
	}

	/**
	 * Queue a task without blocking. If the queue is full, the newest task of the busiest
	 * host in the busiest network is dropped.
	 * @param host the host
	 * @param known whether the host is known to be legitimate, which gives it priority
	 * @param turn the task
	 */
	public void submit(InetAddress host, boolean known, Turn turn) {
		submit(Networks.of(host).getHostAddress(), host.getHostAddress(), known, turn);
	}

	/**
	 * Queue a task for a host that is identified only by name.
	 * @param host the host name
	 * @param known whether the host is known to be legitimate, which gives it priority
	 * @param turn the task
	 */
	public void submit(String host, boolean known, Turn turn) {
		submit(host, host, known, turn);
	}

	private void submit(String network, String host, boolean known, Turn turn) {
		Turn dropped = null;
		synchronized (this) {
			if (this.closed) {
				return;
			}
			Line line = known ? this.known : (isSlow(host) ? this.last : this.fresh);
			line.networks.computeIfAbsent(network, (key) -> new Network()).add(host, turn);
			this.waitingInTotal++;
			if (this.waitingInTotal > this.capacity) {
				dropped = dropOne();
			}
		}
		if (dropped != null) {
			dropped.dropped("the queue is full (%d waiting)".formatted(this.capacity));
		}
		start();
	}

	/**
	 * Discard the queued tasks and ignore new ones.
	 */
	public synchronized void close() {
		this.closed = true;
		this.lines.forEach((line) -> line.networks.clear());
		this.waitingInTotal = 0;
	}

	/**
	 * Return the number of queued tasks.
	 * @return 0 or more
	 */
	public synchronized int waiting() {
		return this.waitingInTotal;
	}

	private void start() {
		for (Job job = take(); job != null; job = take()) {
			Job next = job;
			try {
				this.executor.execute(() -> run(next));
			}
			catch (RuntimeException | Error ex) {
				ThreadFaults.survived(ex);
				end(next, true);
				next.turn.dropped("no thread is available");
			}
		}
	}

	private void run(Job job) {
		boolean answered = false;
		try {
			answered = job.turn.run();
		}
		finally {
			end(job, answered);
			start();
		}
	}

	private synchronized @Nullable Job take() {
		for (Line line : this.lines) {
			for (Map.Entry<String, Network> waiting : line.networks.entrySet()) {
				if (!hasPlace(line)) {
					break;
				}
				String host = next(waiting.getKey(), waiting.getValue());
				if (host != null) {
					return take(line, waiting.getKey(), waiting.getValue(), host);
				}
			}
		}
		return null;
	}

	/**
	 * Return the next host of a network, or {@code null} if the network or all of its
	 * hosts have reached their quota.
	 */
	private @Nullable String next(String name, Network network) {
		int most = (this.places + 1) / 2;
		if (this.runningOfNetwork.getOrDefault(name, 0) >= most) {
			return null;
		}
		for (String host : network.hosts.keySet()) {
			if (this.runningOfHost.getOrDefault(host, 0) < (host.equals(name) ? most : (most + 1) / 2)) {
				return host;
			}
		}
		return null;
	}

	private Job take(Line line, String name, Network network, String host) {
		Turn turn = network.takeFirst(host);
		line.networks.remove(name);
		if (network.waiting > 0) {
			// Move to the back of the queue
			line.networks.put(name, network);
		}
		this.waitingInTotal--;
		line.running++;
		this.runningOfHost.merge(host, 1, Integer::sum);
		this.runningOfNetwork.merge(name, 1, Integer::sum);
		return new Job(line, name, host, turn);
	}

	/**
	 * Return whether a permit is available. A quarter of the permits is reserved for
	 * known hosts, and unresponsive hosts may hold at most half.
	 */
	private boolean hasPlace(Line line) {
		int unknown = this.fresh.running + this.last.running;
		if (unknown + this.known.running >= this.places) {
			return false;
		}
		return line == this.known || (unknown < this.places - this.places / 4
				&& (line == this.fresh || this.last.running < (this.places + 1) / 2));
	}

	private synchronized void end(Job job, boolean answered) {
		job.line.running--;
		end(this.runningOfHost, job.host);
		end(this.runningOfNetwork, job.network);
		this.slow.remove(job.host);
		if (!answered) {
			this.slow.put(job.host, this.clock.getAsLong() + SLOW_NANOS);
			if (this.slow.size() > MAX_SLOW) {
				this.slow.remove(this.slow.keySet().iterator().next());
			}
		}
	}

	private static void end(Map<String, Integer> running, String key) {
		running.computeIfPresent(key, (name, number) -> (number > 1) ? number - 1 : null);
	}

	private boolean isSlow(String host) {
		Long until = this.slow.get(host);
		return until != null && this.clock.getAsLong() - until < 0;
	}

	/**
	 * Remove one task from a full queue. Tasks of known hosts are dropped only if no
	 * others are queued.
	 */
	private @Nullable Turn dropOne() {
		boolean onlyKnown = this.fresh.networks.isEmpty() && this.last.networks.isEmpty();
		Line of = null;
		Map.Entry<String, Network> noisiest = null;
		for (Line line : this.lines) {
			for (Map.Entry<String, Network> network : line.networks.entrySet()) {
				if ((line != this.known || onlyKnown)
						&& (noisiest == null || network.getValue().waiting > noisiest.getValue().waiting)) {
					noisiest = network;
					of = line;
				}
			}
		}
		if (noisiest == null || of == null) {
			return null;
		}
		Turn newest = noisiest.getValue().takeNewestOfNoisiest();
		if (noisiest.getValue().waiting == 0) {
			of.networks.remove(noisiest.getKey());
		}
		this.waitingInTotal--;
		return newest;
	}

	/**
	 * A task for one host.
	 */
	public interface Turn {

		/**
		 * Run the task on a thread of the executor.
		 * @return whether the host responded, regardless of the response
		 */
		boolean run();

		/**
		 * Called when the task is dropped without being run.
		 * @param reason a human-readable reason
		 */
		void dropped(String reason);

	}

	/**
	 * The queued tasks of one priority level.
	 */
	private static final class Line {

		/**
		 * The queued tasks by network, in round-robin order.
		 */
		private final Map<String, Network> networks = new LinkedHashMap<>();

		private int running;

	}

	/**
	 * The queued tasks of one network.
	 */
	private static final class Network {

		/**
		 * The queued tasks by host, in round-robin order.
		 */
		private final Map<String, Deque<Turn>> hosts = new LinkedHashMap<>();

		private int waiting;

		private void add(String host, Turn turn) {
			this.hosts.computeIfAbsent(host, (key) -> new ArrayDeque<>()).addLast(turn);
			this.waiting++;
		}

		private Turn takeFirst(String host) {
			Deque<Turn> turns = Objects.requireNonNull(this.hosts.remove(host));
			Turn turn = turns.removeFirst();
			if (!turns.isEmpty()) {
				// Move to the back of the queue
				this.hosts.put(host, turns);
			}
			this.waiting--;
			return turn;
		}

		private Turn takeNewestOfNoisiest() {
			Iterator<Map.Entry<String, Deque<Turn>>> all = this.hosts.entrySet().iterator();
			Map.Entry<String, Deque<Turn>> noisiest = all.next();
			while (all.hasNext()) {
				Map.Entry<String, Deque<Turn>> host = all.next();
				noisiest = (host.getValue().size() > noisiest.getValue().size()) ? host : noisiest;
			}
			Turn newest = noisiest.getValue().removeLast();
			if (noisiest.getValue().isEmpty()) {
				this.hosts.remove(noisiest.getKey());
			}
			this.waiting--;
			return newest;
		}

	}

	private record Job(Line line, String network, String host, Turn turn) {

	}

}
