package io.macula.gossip.net;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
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

	private final Tier known = new Tier();

	private final Tier normal = new Tier();

	private final Tier unresponsive = new Tier();

	private final List<Tier> tiers = List.of(this.known, this.normal, this.unresponsive);

	private final Map<String, Integer> runningOfHost = new HashMap<>();

	private final Map<String, Integer> runningOfNetwork = new HashMap<>();

	/**
	 * The time until which each unresponsive host has the lowest priority.
	 */
	private final Map<String, Long> slow = new LinkedHashMap<>();

	private final Executor executor;

	private final int permits;

	private final int capacity;

	private final LongSupplier clock;

	private int waitingInTotal;

	private boolean closed;

	/**
	 * Create an executor.
	 * @param executor runs the tasks; must be able to run one per permit concurrently
	 * @param permits the maximum number of concurrent tasks, 1 or more
	 * @param capacity the maximum number of queued tasks
	 * @param clock a monotonic clock, in nanoseconds
	 */
	public FairHostExecutor(Executor executor, int permits, int capacity, LongSupplier clock) {
		this.executor = executor;
		this.permits = permits;
		this.capacity = capacity;
		this.clock = clock;
	}

	/**
	 * Queue a task without blocking. If the queue is full, the newest task of the busiest
	 * host in the busiest network is dropped.
	 * @param host the host
	 * @param known whether the host is known to be legitimate, which gives it priority
	 * @param task the task
	 */
	public void submit(InetAddress host, boolean known, Task task) {
		submit(Networks.of(host).getHostAddress(), host.getHostAddress(), known, task);
	}

	/**
	 * Queue a task for a host that is identified only by name.
	 * @param host the host name
	 * @param known whether the host is known to be legitimate, which gives it priority
	 * @param task the task
	 */
	public void submit(String host, boolean known, Task task) {
		submit(host, host, known, task);
	}

	private void submit(String network, String host, boolean known, Task task) {
		Task dropped = null;
		synchronized (this) {
			if (this.closed) {
				return;
			}
			Tier tier = known ? this.known : (isSlow(host) ? this.unresponsive : this.normal);
			tier.networks.computeIfAbsent(network, (key) -> new Network()).add(host, task);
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
		this.tiers.forEach((tier) -> tier.networks.clear());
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
				ThreadFaults.recordIfError(ex);
				end(next, true);
				next.task.dropped("no thread is available");
			}
		}
	}

	private void run(Job job) {
		boolean responded = false;
		try {
			responded = job.task.run();
		}
		finally {
			end(job, responded);
			start();
		}
	}

	private synchronized @Nullable Job take() {
		for (Tier tier : this.tiers) {
			for (Map.Entry<String, Network> waiting : tier.networks.entrySet()) {
				if (!hasPermit(tier)) {
					break;
				}
				String host = next(waiting.getKey(), waiting.getValue());
				if (host != null) {
					return take(tier, waiting.getKey(), waiting.getValue(), host);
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
		int quota = (this.permits + 1) / 2;
		if (this.runningOfNetwork.getOrDefault(name, 0) >= quota) {
			return null;
		}
		for (String host : network.hosts.keySet()) {
			if (this.runningOfHost.getOrDefault(host, 0) < (host.equals(name) ? quota : (quota + 1) / 2)) {
				return host;
			}
		}
		return null;
	}

	private Job take(Tier tier, String name, Network network, String host) {
		Task task = network.takeFirst(host);
		tier.networks.remove(name);
		if (network.waiting > 0) {
			// Move to the back of the queue
			tier.networks.put(name, network);
		}
		this.waitingInTotal--;
		tier.running++;
		this.runningOfHost.merge(host, 1, Integer::sum);
		this.runningOfNetwork.merge(name, 1, Integer::sum);
		return new Job(tier, name, host, task);
	}

	/**
	 * Return whether a permit is available. A quarter of the permits is reserved for
	 * known hosts, and unresponsive hosts may hold at most half.
	 */
	private boolean hasPermit(Tier tier) {
		int unknown = this.normal.running + this.unresponsive.running;
		if (unknown + this.known.running >= this.permits) {
			return false;
		}
		return tier == this.known || (unknown < this.permits - this.permits / 4
				&& (tier == this.normal || this.unresponsive.running < (this.permits + 1) / 2));
	}

	private synchronized void end(Job job, boolean responded) {
		job.tier.running--;
		end(this.runningOfHost, job.host);
		end(this.runningOfNetwork, job.network);
		this.slow.remove(job.host);
		if (!responded) {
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
	private @Nullable Task dropOne() {
		boolean onlyKnown = this.normal.networks.isEmpty() && this.unresponsive.networks.isEmpty();
		Tier busiestTier = null;
		Map.Entry<String, Network> busiest = null;
		for (Tier tier : this.tiers) {
			for (Map.Entry<String, Network> network : tier.networks.entrySet()) {
				if ((tier != this.known || onlyKnown)
						&& (busiest == null || network.getValue().waiting > busiest.getValue().waiting)) {
					busiest = network;
					busiestTier = tier;
				}
			}
		}
		if (busiest == null || busiestTier == null) {
			return null;
		}
		Task newest = busiest.getValue().takeNewestOfBusiest();
		if (busiest.getValue().waiting == 0) {
			busiestTier.networks.remove(busiest.getKey());
		}
		this.waitingInTotal--;
		return newest;
	}

	/**
	 * A task for one host.
	 */
	public interface Task {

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
	private static final class Tier {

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
		private final Map<String, Deque<Task>> hosts = new LinkedHashMap<>();

		private int waiting;

		private void add(String host, Task task) {
			this.hosts.computeIfAbsent(host, (key) -> new ArrayDeque<>()).addLast(task);
			this.waiting++;
		}

		private Task takeFirst(String host) {
			Deque<Task> tasks = Objects.requireNonNull(this.hosts.remove(host));
			Task task = tasks.removeFirst();
			if (!tasks.isEmpty()) {
				// Move to the back of the queue
				this.hosts.put(host, tasks);
			}
			this.waiting--;
			return task;
		}

		private Task takeNewestOfBusiest() {
			Map.Entry<String, Deque<Task>> busiest = Collections.max(this.hosts.entrySet(),
					Comparator.comparingInt((host) -> host.getValue().size()));
			Task newest = busiest.getValue().removeLast();
			if (busiest.getValue().isEmpty()) {
				this.hosts.remove(busiest.getKey());
			}
			this.waiting--;
			return newest;
		}

	}

	private record Job(Tier tier, String network, String host, Task task) {

	}

}
