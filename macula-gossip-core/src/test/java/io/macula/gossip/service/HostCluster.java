package io.macula.gossip.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.testing.Loopback;

/**
 * Nodes in separate processes, on the hosts of a {@link HostLan} or on the loopback
 * interface. Each process runs two nodes at the default interval: one in the cluster
 * {@code links} and one in the cluster {@code heartbeat}.
 */
final class HostCluster implements AutoCloseable {

	/**
	 * Margin for scheduling delays, as up to ten nodes share two cores with the test.
	 */
	private static final Duration SLACK = Duration.ofMillis(1500);

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	/**
	 * Failure detection time with links: 2.1 intervals until suspicion and 1.2 for the
	 * probe (4.95 s), plus the margin.
	 */
	static final Duration UNRESPONSIVE_WITHIN = INTERVAL.multipliedBy(33).dividedBy(10).plus(SLACK);

	/**
	 * Failure detection time with heartbeats: 3.2 intervals (4.8 s), plus the margin.
	 */
	static final Duration SILENT_WITHIN = INTERVAL.multipliedBy(32).dividedBy(10).plus(SLACK);

	/**
	 * Time until a node's timeout returns to normal after late or lost announcements. The
	 * failure detector keeps the last four gaps between announcements.
	 */
	static final Duration GAPS_FORGOTTEN_WITHIN = INTERVAL.multipliedBy(4).plus(SLACK);

	/**
	 * Maximum time until a node is up. Its next announcement comes within one interval,
	 * and the link or the reply may take another.
	 */
	static final Duration UP_WITHIN = INTERVAL.multipliedBy(2).plus(SLACK);

	private final int linkPort = Loopback.freePort();

	private final int heartbeatPort = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final List<JvmPeer> peers = new ArrayList<>();

	/**
	 * Return the time now, on the clock of {@link JvmPeer.Told}.
	 */
	static long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
	}

	/**
	 * Start a process with default node names on a host. The process is not part of a
	 * cluster's views until it is {@link #add added}.
	 */
	static JvmPeer startOnHost(HostLan lan, int host) {
		// Port 15893 is outside the ephemeral range, so no sender socket can take it
		return lan.start(host, "cluster=links", "app=app", "--", "cluster=heartbeat", "app=app", "port=15893",
				"mode=HEARTBEAT");
	}

	JvmPeer startOnLoopback(String name) {
		return startOnLoopback(name, List.of());
	}

	/**
	 * Start a process on the loopback interface and add it to this cluster.
	 * @param name the node name without the host
	 * @param prefix the command that launches the JVM, or an empty list
	 * @param linkSettings additional {@link PeerProgram} settings for the linked node
	 */
	JvmPeer startOnLoopback(String name, List<String> prefix, String... linkSettings) {
		List<String> common = List.of("name=" + name + "@127.0.0.1", "ttl=0",
				"interfaces=" + String.join(",", Loopback.INTERFACES));
		List<String> settings = new ArrayList<>(
				List.of("cluster=links", "port=" + this.linkPort, "epmd=" + this.epmdPort));
		settings.addAll(common);
		settings.addAll(List.of(linkSettings));
		settings.addAll(List.of("--", "cluster=heartbeat", "port=" + this.heartbeatPort, "mode=HEARTBEAT"));
		settings.addAll(common);
		return add(new JvmPeer(prefix, settings.toArray(String[]::new)));
	}

	/**
	 * Add a process, which is then closed with this cluster.
	 */
	JvmPeer add(JvmPeer peer) {
		this.peers.add(peer);
		return peer;
	}

	/**
	 * Remove a process that has ended.
	 */
	void remove(JvmPeer peer) {
		this.peers.remove(peer);
	}

	/**
	 * Return the EPMD port of the processes on the loopback interface.
	 */
	int epmdPort() {
		return this.epmdPort;
	}

	List<JvmPeer> peers() {
		return List.copyOf(this.peers);
	}

	/**
	 * Return a view of the linked nodes of the current processes.
	 */
	ClusterView links() {
		return new ClusterView("links", this.peers);
	}

	/**
	 * Return a view of the heartbeat nodes of the current processes.
	 */
	ClusterView heartbeat() {
		return new ClusterView("heartbeat", this.peers);
	}

	void awaitUpOnce() {
		links().awaitUpOnce();
		heartbeat().awaitUpOnce();
	}

	boolean isWhole() {
		return links().isWhole() && heartbeat().isWhole();
	}

	void forget() {
		this.peers.forEach(JvmPeer::forget);
	}

	@Override
	public void close() {
		this.peers.forEach(JvmPeer::close);
	}

}
