package io.macula.gossip.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;

import io.macula.gossip.fixture.HostLan;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Injects network faults into a {@link HostLan} of {@link SoakHost soak hosts}, and
 * checks that each node reports the expected membership in time.
 */
final class SoakScenario implements AutoCloseable {

	/**
	 * Margin added to each time limit, because all nodes share two cores.
	 */
	private static final Duration SLACK = Duration.ofMillis(1500);

	/**
	 * Additional margin under packet loss, to allow for TCP retransmissions. About one
	 * message in ten thousand is lost four times in a row. That message arrives 3 s late.
	 */
	private static final Duration LOSS_SLACK = Duration.ofSeconds(4);

	private static final Duration GRACE_AFTER_STALL = Duration.ofMillis(750);

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	/**
	 * Timeout for the initial start. Every JVM must start, and each pair of nodes must
	 * complete a TLS handshake. On two cores, this takes about half a minute.
	 */
	private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

	private final HostLan lan;

	private final CpuLoad load = new CpuLoad();

	private final List<SoakHost> hosts = new ArrayList<>();

	private final Set<Integer> absent = new TreeSet<>();

	/**
	 * Pairs of hosts with traffic blocked in at least one direction. Each pair is stored
	 * in both orders.
	 */
	private final Set<List<Integer>> separated = new TreeSet<>(
			(one, other) -> one.toString().compareTo(other.toString()));

	private final Map<String, List<Long>> times = new TreeMap<>();

	private boolean lossy;

	private int eventsUnderLoss;

	private int lateUnderLoss;

	private int lateDueToStalls;

	private int downs;

	private int falseDowns;

	SoakScenario(int count, int nodesEach) {
		this.lan = new HostLan(count);
		try {
			for (int number = 1; number <= count; number++) {
				this.hosts.add(new SoakHost(this.lan, number, nodesEach));
			}
			this.hosts.forEach(SoakHost::start);
			awaitExpectedMembership("the start", START_TIMEOUT);
			forget();
		}
		catch (RuntimeException | Error ex) {
			close();
			throw ex;
		}
	}

	List<SoakHost> hosts() {
		return this.hosts;
	}

	/**
	 * Return the measured convergence times in milliseconds, by kind of change.
	 */
	Map<String, List<Long>> times() {
		return this.times;
	}

	/**
	 * Return the number of events that exceeded their time limit under packet loss.
	 */
	int lateUnderLoss() {
		return this.lateUnderLoss;
	}

	/**
	 * Return how many membership events may be late under packet loss: four, plus one for
	 * every thousand events. Four allows for two delayed links, because the nodes at both
	 * ends of a link each report an event.
	 */
	int maxLateUnderLoss() {
		return 4 + this.eventsUnderLoss / 1000;
	}

	/**
	 * Return the number of up and down events that were late because a node's process
	 * temporarily did not run.
	 */
	int lateDueToStalls() {
		return this.lateDueToStalls;
	}

	int downs() {
		return this.downs;
	}

	int falseDowns() {
		return this.falseDowns;
	}

	boolean isLossy() {
		return this.lossy;
	}

	void setPacketLoss(boolean wanted) {
		if (wanted != this.lossy) {
			this.lossy = wanted;
			if (wanted) {
				this.lan.run("loss", 10);
			}
			else {
				this.lan.run("heal");
			}
		}
	}

	void markAbsent(SoakHost host) {
		this.absent.add(host.number());
	}

	void markPresent(SoakHost host) {
		this.absent.remove(host.number());
	}

	void partition(List<Integer> left, List<Integer> right) {
		this.lan.run("partition", words(left), words(right));
		left.forEach((one) -> right.forEach((other) -> separate(one, other)));
	}

	void dropFrom(int from, int to) {
		this.lan.run("drop-from", from, to);
		separate(from, to);
	}

	private void separate(int one, int other) {
		this.separated.add(List.of(one, other));
		this.separated.add(List.of(other, one));
	}

	void heal() {
		this.lan.run("heal");
		this.separated.clear();
		if (this.lossy) {
			this.lan.run("loss", 10);
		}
	}

	boolean isSeparated(int one, int other) {
		return this.separated.contains(List.of(one, other));
	}

	/**
	 * Wait until every node has the expected membership after a change, such as a crash.
	 * Then assert that all up and down events came within the time limit. The limit is
	 * extended by the time for which the CPU was busy. While packet loss is on, this
	 * method counts late events instead of failing.
	 * @param change a description of the change
	 * @param since the time of the change, in milliseconds on the machine's monotonic
	 * clock
	 * @param within the time limit for each node to report the change
	 */
	void settle(String change, long since, Duration within) {
		awaitExpectedMembership(change, TIMEOUT);
		long limit = since + within.plus(SLACK).plus(this.lossy ? LOSS_SLACK : Duration.ZERO).toMillis();
		List<SoakHost.Seen> all = this.hosts.stream().flatMap((host) -> host.seen().stream()).toList();
		List<SoakHost.Seen> late = all.stream()
			.filter((seen) -> seen.at() > limit && seen.at() > limit + this.load.busyMillis(since, seen.at()))
			.toList();
		List<SoakHost.Seen> unexcused = late.stream()
			.filter((seen) -> seen.at() > limit + stallAllowance(seen.observer(), since)
					+ stallAllowance(seen.subject(), since))
			.toList();
		long last = all.stream().mapToLong((seen) -> seen.at() - since).max().orElse(0);
		this.times.computeIfAbsent(change, (key) -> new ArrayList<>()).add(last);
		if (this.lossy) {
			this.lateUnderLoss += late.size();
		}
		else {
			this.lateDueToStalls += late.size();
			assertThat(unexcused)
				.as("late membership events after '%s' (the last one took %d ms; the limit is %d ms)", change, last,
						limit - since)
				.isEmpty();
		}
	}

	/**
	 * Return how many milliseconds to add to a time limit because the node's process
	 * temporarily did not run. The result is the lost time plus a grace period, because a
	 * node that has just resumed waits before it marks other nodes down.
	 */
	private long stallAllowance(String node, long since) {
		long millis = this.hosts.get(number(node) - 1).stalledMillisSince(since);
		return (millis > 0) ? millis + GRACE_AFTER_STALL.toMillis() : 0;
	}

	/**
	 * Return the unexpected down events since the last call, and clear all recorded
	 * events. A down event is unexpected if {@code mayGoDown} rejects it. It is also
	 * unexpected if the same node has already reported it.
	 * @param mayGoDown a predicate that returns whether a down event is allowed; its
	 * arguments are the host numbers of the reporting node and of the node that went down
	 * @return the unexpected down events
	 */
	List<SoakHost.Seen> count(BiPredicate<Integer, Integer> mayGoDown) {
		List<SoakHost.Seen> wrong = new ArrayList<>();
		Set<String> reported = new HashSet<>();
		for (SoakHost host : this.hosts) {
			this.eventsUnderLoss += this.lossy ? host.seen().size() : 0;
			for (SoakHost.Seen seen : host.seen()) {
				if (seen.isDown()) {
					this.downs++;
					boolean first = reported.add(seen.observer() + " of " + seen.subject());
					if (!first || !mayGoDown.test(host.number(), number(seen.subject()))) {
						wrong.add(seen);
					}
				}
			}
		}
		this.falseDowns += wrong.size();
		forget();
		return wrong;
	}

	private void forget() {
		this.hosts.forEach(SoakHost::forget);
	}

	static void await(String what, Callable<Boolean> condition) {
		await(what, TIMEOUT, condition);
	}

	private static void await(String what, Duration timeout, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(timeout).pollInterval(Duration.ofMillis(20)).until(condition);
	}

	private void awaitExpectedMembership(String change, Duration timeout) {
		try {
			await("all nodes have the expected membership after: " + change, timeout,
					() -> this.hosts.stream().allMatch(this::hasExpectedMembership));
		}
		catch (ConditionTimeoutException ex) {
			throw new AssertionError("%s: hosts whose membership is still wrong after %s: %s".formatted(change, timeout,
					this.hosts.stream().filter((host) -> !hasExpectedMembership(host)).toList()), ex);
		}
	}

	private boolean hasExpectedMembership(SoakHost host) {
		if (this.absent.contains(host.number())) {
			return true;
		}
		Set<String> reachable = new TreeSet<>();
		for (SoakHost other : this.hosts) {
			if (!this.absent.contains(other.number()) && !isSeparated(host.number(), other.number())) {
				reachable.addAll(other.names());
			}
		}
		return host.names().stream().allMatch((name) -> {
			Set<String> expected = new TreeSet<>(reachable);
			expected.remove(name);
			return host.up(name).equals(expected);
		});
	}

	private static int number(String node) {
		return Integer.parseInt(node.substring(node.lastIndexOf('.') + 1));
	}

	private static String words(List<Integer> numbers) {
		return String.join(" ", numbers.stream().map(String::valueOf).toList());
	}

	@Override
	public void close() {
		this.hosts.forEach(SoakHost::close);
		this.lan.close();
		this.load.close();
	}

}
