package io.macula.gossip.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Seed;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests thirty linked nodes on ten hosts under random faults. After each fault, every
 * node must report the correct membership within that fault's time limit. No unaffected
 * node may be reported as down, and resource use must not grow. Each host runs three
 * nodes in one process, because thirty processes would saturate two cores. Packet loss
 * affects both UDP datagrams and TCP links.
 */
@Tag("slow")
@Tag("alone")
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Requires(Lan.Possible.class)
class SoakIT {

	private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("gossip.soak.seconds", 120));

	private static final int HOSTS = 10;

	private static final int NODES_EACH = 3;

	private static final Duration KILLED = Duration.ofSeconds(1);

	private static final Duration STARTED = Duration.ofSeconds(1);

	/**
	 * Time to detect an unresponsive host. The host's nodes become suspect after 2.1
	 * announcement intervals. The liveness probe times out 1.2 intervals later.
	 */
	private static final Duration UNRESPONSIVE = Duration.ofMillis(4950);

	/**
	 * Time to reconnect after a network fault ends. It is the sum of three waits: 5 s for
	 * a pending connection attempt to time out, 1.5 s of back-off, and up to 1.5 s for
	 * the next announcement, which triggers a new attempt.
	 */
	private static final Duration HEALED = Duration.ofMillis(5000 + 2 * 1500);

	private static final Duration RESUMED = Duration.ofMillis(2 * 1500);

	/**
	 * Longest pause that must not cause a down event, in milliseconds. If the test
	 * resumes a process late and the pause exceeds this limit, down events are tolerated.
	 */
	private static final int MAX_SHORT_PAUSE = 3200;

	/**
	 * How long to watch for down events after a pause begins, in milliseconds. This
	 * exceeds the failure detection time.
	 */
	private static final int WATCH = 5200;

	private static final int QUIET_AFTER = 20_000;

	private static final int MAX_EXTRA_THREADS = 8;

	private static final long MAX_HEAP_GROWTH = 8 << 20;

	private static final long MAX_HEAP_DRIFT = 2 << 20;

	/**
	 * Minimum number of heap samples needed to detect a trend.
	 */
	private static final int MIN_HEAP_SAMPLES = 10;

	private final Random random = new Random(Seed.of(getClass()));

	private SoakScenario scenario;

	private boolean lostPackets;

	@AfterEach
	void close() {
		if (this.scenario != null) {
			this.scenario.close();
		}
	}

	@Test
	void membershipShouldConvergeInTimeAfterRandomFaults() throws Exception {
		this.scenario = new SoakScenario(HOSTS, NODES_EACH);
		// Warm up, so that one-time allocations are not measured
		kill(true);
		SoakHost.Use before = use();
		long began = HostCluster.now() / 1000;
		long end = System.nanoTime() + LENGTH.toNanos();
		List<Change> changes = new ArrayList<>();
		List<Long> heaps = new ArrayList<>();
		int steps = 0;
		while (System.nanoTime() - end < 0) {
			if (changes.isEmpty()) {
				changes.addAll(List.of(Change.values()));
				Collections.shuffle(changes, this.random);
				heaps.add(use().heap());
			}
			Change change = changes.remove(0);
			System.out.printf("%d s: %s%s%n", HostCluster.now() / 1000 - began, change,
					this.scenario.isLossy() ? " while one packet in ten is lost" : "");
			inject(change);
			steps++;
		}
		this.scenario.setPacketLoss(false);
		SoakHost.Use after = resourceUseWhenIdle(before);
		expect("the end", (observer, subject) -> false);
		System.out.printf(
				"%d changes in %s: %d NodeDowns, %d of them false; %d late under packet loss, of %d allowed; %d late due to a stalled process; before: %s, after: %s%n",
				steps, LENGTH, this.scenario.downs(), this.scenario.falseDowns(), this.scenario.lateUnderLoss(),
				this.scenario.maxLateUnderLoss(), this.scenario.lateDueToStalls(), before, after);
		this.scenario.times().forEach(SoakIT::print);
		if (heaps.size() >= MIN_HEAP_SAMPLES) {
			long earlier = median(heaps.subList(0, heaps.size() / 2));
			long later = median(heaps.subList((heaps.size() + 1) / 2, heaps.size()));
			System.out.printf("%.1f MB of heap in the first half, %.1f in the second, as medians of %d samples%n",
					earlier / 1048576.0, later / 1048576.0, heaps.size());
			assertThat(later - earlier)
				.as("the median heap size (in bytes) stays stable between the two halves of the test")
				.isLessThan(MAX_HEAP_DRIFT);
		}
		assertThat(this.scenario.falseDowns()).isZero();
		assertThat(this.scenario.lateUnderLoss()).isLessThanOrEqualTo(this.scenario.maxLateUnderLoss());
		assertThat(after.heap() - before.heap()).as("heap growth during the soak test, in bytes")
			.isLessThan(MAX_HEAP_GROWTH);
		assertThat(after.threads()).as("number of live threads at the end of the soak test")
			.isLessThanOrEqualTo(before.threads() + MAX_EXTRA_THREADS);
		assertThat(after.descriptors()).as("number of open file descriptors at the end of the soak test")
			.isLessThanOrEqualTo(before.descriptors() + 8);
	}

	private void inject(Change change) throws Exception {
		switch (change) {
			case KILL -> kill(false);
			case KILL_AND_START_AT_ONCE -> kill(true);
			case LEAVE_AND_COME_BACK -> leave();
			case RESTART_WITHIN_THE_PROCESS -> restart();
			case SHORT_PAUSE -> pause(between(1000, 3000), false);
			case LONG_PAUSE -> pause(between(8000, 12_000), true);
			case PARTITION -> partition();
			case ONE_WAY_LOSS -> oneWayLoss();
			case SWITCH_PACKET_LOSS -> {
				boolean first = !this.lostPackets;
				this.lostPackets = true;
				this.scenario.setPacketLoss(this.random.nextInt(3) == 0 || first);
				if (first) {
					// Kill a process now, so that even the shortest soak test includes a
					// fault during packet loss
					kill(true);
				}
			}
		}
	}

	private void kill(boolean startAtOnce) throws Exception {
		SoakHost victim = randomHost();
		long killed = HostCluster.now();
		victim.kill();
		this.scenario.markAbsent(victim);
		if (!startAtOnce) {
			this.scenario.settle("a process was killed", killed, KILLED);
		}
		start(victim, startAtOnce ? "a process was killed and started at once" : "a process started");
		expect("kill", about(victim));
	}

	private void leave() throws Exception {
		SoakHost victim = randomHost();
		long left = HostCluster.now();
		victim.stop();
		this.scenario.markAbsent(victim);
		this.scenario.settle("a process ended", left, KILLED);
		start(victim, "a process started");
		expect("leave", about(victim));
	}

	private void start(SoakHost host, String change) {
		host.start();
		SoakScenario.await("the process has started", () -> host.readyAt() != 0);
		this.scenario.markPresent(host);
		this.scenario.settle(change, host.readyAt(), STARTED);
	}

	private void restart() {
		SoakHost victim = randomHost();
		long began = HostCluster.now();
		victim.restart();
		SoakScenario.await("the nodes in the process report a down event after the restart command",
				() -> victim.seen().stream().anyMatch(SoakHost.Seen::isDown));
		this.scenario.settle("the nodes of a process stopped and started", began, STARTED.multipliedBy(NODES_EACH));
		expect("restart", about(victim));
	}

	private void pause(int millis, boolean takesDown) {
		SoakHost victim = randomHost();
		long began = HostCluster.now();
		victim.signal("STOP");
		try {
			if (takesDown) {
				this.scenario.markAbsent(victim);
				this.scenario.settle("a process was paused", began, UNRESPONSIVE);
				this.scenario.markPresent(victim);
			}
			awaitElapsed(began, millis);
		}
		finally {
			victim.signal("CONT");
		}
		long resumed = HostCluster.now();
		if (takesDown) {
			this.scenario.settle("a process resumed after 8 to 12 s", resumed, RESUMED);
			expect("long pause", about(victim));
		}
		else {
			awaitElapsed(resumed, WATCH - millis);
			long paused = resumed - began;
			boolean late = paused > MAX_SHORT_PAUSE;
			if (late) {
				System.out.printf("A pause planned for %d ms lasted %d ms%n", millis, paused);
			}
			expect("short pause of %d ms".formatted(paused), late ? about(victim) : (observer, subject) -> false);
		}
	}

	private void partition() {
		List<Integer> numbers = new ArrayList<>(this.scenario.hosts().stream().map(SoakHost::number).toList());
		Collections.shuffle(numbers, this.random);
		int border = between(1, HOSTS);
		List<Integer> left = numbers.subList(0, border);
		List<Integer> right = numbers.subList(border, HOSTS);
		this.scenario.partition(left, right);
		settleAndHeal("a partition", (one, other) -> left.contains(one) != left.contains(other));
	}

	/**
	 * Drop all packets from host A to host B, in that direction only. B detects the fault
	 * and closes its links to A. A still receives B's announcements, so it relies on the
	 * packets that close those links. Turn off random packet loss, so that those packets
	 * reach A in time.
	 */
	private void oneWayLoss() {
		this.scenario.setPacketLoss(false);
		int from = randomHost().number();
		int to = 1 + (from + between(0, HOSTS - 1)) % HOSTS;
		this.scenario.dropFrom(from, to);
		settleAndHeal("one-way loss", (one, other) -> (one == from && other == to) || (one == to && other == from));
	}

	private void settleAndHeal(String fault, BiPredicate<Integer, Integer> affected) {
		long began = HostCluster.now();
		this.scenario.settle(fault, began, UNRESPONSIVE);
		awaitElapsed(began, between(5000, 8000));
		long healed = HostCluster.now();
		this.scenario.heal();
		this.scenario.settle(fault + " healed", healed, HEALED);
		expect(fault, affected);
	}

	private void expect(String change, BiPredicate<Integer, Integer> mayGoDown) {
		List<SoakHost.Seen> wrong = this.scenario.count(mayGoDown);
		if (!wrong.isEmpty()) {
			System.out.println("False NodeDowns at " + change + ": " + wrong);
		}
	}

	private static BiPredicate<Integer, Integer> about(SoakHost host) {
		return (observer, subject) -> observer == host.number() || subject == host.number();
	}

	/**
	 * Pick a random host for a fault. The first host is never picked, because it must
	 * keep running so that its resource use can be measured.
	 */
	private SoakHost randomHost() {
		return this.scenario.hosts().get(between(1, HOSTS));
	}

	private int between(int min, int bound) {
		return min + this.random.nextInt(bound - min);
	}

	private static void awaitElapsed(long since, int millis) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(20))
			.until(() -> HostCluster.now() - since >= millis);
	}

	private SoakHost.Use use() {
		SoakHost first = this.scenario.hosts().get(0);
		first.requestResourceUse();
		SoakScenario.await("the first host reports its resource use", () -> first.use() != null);
		return first.use();
	}

	/**
	 * Measure resource use after idle threads have exited, which takes a few seconds.
	 */
	private SoakHost.Use resourceUseWhenIdle(SoakHost.Use before) {
		long until = HostCluster.now() + QUIET_AFTER;
		SoakHost.Use now = use();
		while (now.threads() > before.threads() + MAX_EXTRA_THREADS && HostCluster.now() < until) {
			awaitElapsed(HostCluster.now(), 200);
			now = use();
		}
		return now;
	}

	private static void print(String change, List<Long> millis) {
		List<Long> sorted = millis.stream().sorted().toList();
		System.out.printf("%s: %d times, converged after %d ms at the median, %d at most%n", change, sorted.size(),
				median(sorted), sorted.get(sorted.size() - 1));
	}

	private static long median(List<Long> values) {
		return values.stream().sorted().skip(values.size() / 2).findFirst().orElseThrow();
	}

	/**
	 * The kinds of fault to inject.
	 */
	private enum Change {

		KILL, KILL_AND_START_AT_ONCE, LEAVE_AND_COME_BACK, RESTART_WITHIN_THE_PROCESS, SHORT_PAUSE, LONG_PAUSE,
		PARTITION, ONE_WAY_LOSS, SWITCH_PACKET_LOSS

	}

}
