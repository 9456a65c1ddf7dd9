package io.macula.gossip.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Assertions on the membership events that processes report for one named cluster. A view
 * does not start or stop processes.
 */
final class ClusterView {

	private static final Log logger = LogFactory.getLog(ClusterView.class);

	/**
	 * Timeout for waits, long enough to start five JVMs at once. Time limits are asserted
	 * separately, against the timestamps that the nodes report.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(25);

	private final String name;

	private final List<JvmPeer> peers;

	ClusterView(String name, List<JvmPeer> peers) {
		this.name = name;
		this.peers = List.copyOf(peers);
	}

	List<JvmPeer> peers() {
		return this.peers;
	}

	/**
	 * Return the names of the nodes that the observer reports as up.
	 */
	Set<String> up(JvmPeer observer) {
		return observer.up(this.name);
	}

	List<String> names(List<JvmPeer> peers) {
		return peers.stream().map((peer) -> peer.name(this.name)).toList();
	}

	/**
	 * Return whether each node reports exactly the other nodes as up.
	 */
	boolean isWhole() {
		List<String> names = names(this.peers);
		if (names.contains("")) {
			return false;
		}
		for (JvmPeer observer : this.peers) {
			Set<String> others = new TreeSet<>(names);
			others.remove(observer.name(this.name));
			if (!others.equals(observer.up(this.name))) {
				return false;
			}
		}
		return true;
	}

	void awaitWhole() {
		await("whole", this::isWhole);
	}

	/**
	 * Wait until each node has seen each other one up, once and never down.
	 */
	void awaitUpOnce() {
		awaitWhole();
		for (Observation seen : observations(this.peers, names(this.peers))) {
			Assertions.assertThat(seen.told)
				.as("%s, what %s saw of %s", this.name, seen.observer, seen.subject)
				.extracting(JvmPeer.Told::what)
				.containsExactly("up");
		}
	}

	/**
	 * Wait until each observer has reported exactly the expected events for each subject
	 * other than itself, and assert that the last event came in time.
	 */
	void assertSeen(long since, Duration within, List<JvmPeer> observers, List<String> subjects, String... expected) {
		await("saw " + List.of(expected), () -> observations(observers, subjects).stream()
			.allMatch((seen) -> seen.told.size() >= expected.length));
		long first = Long.MAX_VALUE;
		long last = Long.MIN_VALUE;
		for (Observation seen : observations(observers, subjects)) {
			Assertions.assertThat(seen.told)
				.as("%s, what %s saw of %s", this.name, seen.observer, seen.subject)
				.extracting(JvmPeer.Told::what)
				.containsExactly(expected);
			long at = seen.told.get(expected.length - 1).at() - since;
			first = Math.min(first, at);
			last = Math.max(last, at);
		}
		logger.info("%s: %s after %d to %d ms".formatted(this.name, List.of(expected), first, last));
		Assertions.assertThat(Duration.ofMillis(last))
			.as("%s: %s", this.name, List.of(expected))
			.isLessThanOrEqualTo(within);
	}

	/**
	 * Assert that the observers have seen nothing of the subjects.
	 */
	void assertNothingSeen(List<JvmPeer> observers, List<String> subjects) {
		for (Observation seen : observations(observers, subjects)) {
			Assertions.assertThat(seen.told)
				.as("%s, what %s saw of %s", this.name, seen.observer, seen.subject)
				.isEmpty();
		}
	}

	/**
	 * Assert that no node has any up or down events throughout the given time.
	 */
	static void assertNothingSeenFor(Duration time, ClusterView... clusters) {
		Awaitility.await().during(time).atMost(time.plusSeconds(1)).pollInterval(Duration.ofMillis(50)).until(() -> {
			for (ClusterView cluster : clusters) {
				for (JvmPeer peer : cluster.peers) {
					Assertions.assertThat(peer.allSeen(cluster.name))
						.as("%s, what %s saw", cluster.name, peer.name(cluster.name))
						.isEmpty();
				}
			}
			return true;
		});
	}

	/**
	 * Assert that no node reports further up or down events for the given time.
	 */
	void assertNothingMoreSeenFor(Duration time) {
		List<List<JvmPeer.Told>> before = this.peers.stream().map((peer) -> peer.allSeen(this.name)).toList();
		Awaitility.await()
			.during(time)
			.atMost(time.plusSeconds(1))
			.pollInterval(Duration.ofMillis(50))
			.untilAsserted(
					() -> Assertions.assertThat(this.peers.stream().map((peer) -> peer.allSeen(this.name)).toList())
						.isEqualTo(before));
	}

	/**
	 * Return what each observer has seen of each of the subjects but itself.
	 */
	List<Observation> observations(List<JvmPeer> observers, List<String> subjects) {
		List<Observation> all = new ArrayList<>();
		for (JvmPeer observer : observers) {
			String self = observer.name(this.name);
			for (String subject : subjects) {
				if (!subject.equals(self)) {
					all.add(new Observation(self, subject, observer.seen(this.name, subject)));
				}
			}
		}
		return all;
	}

	private void await(String what, Callable<Boolean> condition) {
		try {
			Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> {
				this.peers.forEach((peer) -> Assertions.assertThat(peer.isAlive()).as("%s lives", peer).isTrue());
				return condition.call();
			});
		}
		catch (ConditionTimeoutException ex) {
			StringBuilder all = new StringBuilder();
			for (JvmPeer peer : this.peers) {
				all.append("\n")
					.append(peer.name(this.name))
					.append(peer.allSeen(this.name))
					.append(peer.status(this.name));
			}
			throw new AssertionError("%s: not %s after %s: %s".formatted(this.name, what, PATIENCE, all), ex);
		}
	}

	/**
	 * The events that one node reported about another.
	 */
	record Observation(String observer, String subject, List<JvmPeer.Told> told) {

	}

}
