package io.macula.gossip.service.peers;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.macula.gossip.GossipPeer;
import org.jspecify.annotations.Nullable;

/**
 * One host to announce to, whose name is resolved periodically. Thread-safe.
 */
final class PeerHost {

	/**
	 * How long a peer may take to respond, once its name has resolved.
	 */
	private static final long GRACE_NANOS = Duration.ofSeconds(10).toNanos();

	/** How long the JVM caches a failed look-up by default. */
	private static final Duration CACHED_FAILURE = Duration.ofSeconds(10);

	/** The cluster's DNS and the JVM each keep the address of a deleted pod for 30 s. */
	private static final long POD_GRACE_NANOS = Duration.ofSeconds(75).toNanos();

	private static final String POD_ADVICE = "check that the Service is headless (clusterIP: None) and in this pod's namespace, that its selector matches the labels of this pod and the others, and that it has publishNotReadyAddresses";

	private final PeerAddress peer;

	private final String source;

	private final PeerLookUps lookUps;

	private final AtomicBoolean inProgress = new AtomicBoolean();

	private volatile Set<InetSocketAddress> addresses = Set.of();

	private volatile boolean unresolved;

	private volatile boolean responded;

	private volatile boolean overdue;

	/**
	 * When it was first reviewed. Used by the reviewing thread.
	 */
	private @Nullable Long listedAt;

	/**
	 * When a review first found an address. Used by the reviewing thread.
	 */
	private @Nullable Long resolvedAt;

	/**
	 * Create a host that is not resolved yet.
	 * @param peer the host and port
	 * @param source the name of the peer source, for error messages
	 * @param lookUps runs the look-ups
	 */
	PeerHost(PeerAddress peer, String source, PeerLookUps lookUps) {
		this.peer = peer;
		this.source = source;
		this.lookUps = lookUps;
	}

	Set<InetSocketAddress> addresses() {
		return this.addresses;
	}

	/**
	 * Resolve the name again, unless a look-up is in progress.
	 */
	void refresh() {
		this.lookUps.run(this.inProgress, this::lookUp);
	}

	boolean isLookingUp() {
		return this.inProgress.get();
	}

	/**
	 * Keeps the previous addresses if the name does not resolve, so that a DNS outage
	 * does not separate nodes that can reach each other.
	 */
	private void lookUp() {
		try {
			Set<InetSocketAddress> found = new LinkedHashSet<>();
			for (InetAddress address : this.lookUps.resolver().resolve(this.peer.host())) {
				found.add(new InetSocketAddress(address, this.peer.port()));
			}
			boolean first = this.addresses.isEmpty();
			this.addresses = found;
			this.unresolved = false;
			if (first) {
				this.lookUps.resolved().run();
			}
		}
		catch (UnknownHostException ex) {
			this.unresolved = true;
		}
	}

	void heardFrom(InetAddress host) {
		if (!this.responded && this.addresses.stream().anyMatch((address) -> address.getAddress().equals(host))) {
			this.responded = true;
		}
	}

	/**
	 * Check whether this peer has been of use.
	 * @param isSelf tests for this node's own addresses, which count as responding
	 * @param interval the time between two look-ups
	 * @return whether it has just become overdue
	 */
	boolean review(Predicate<InetSocketAddress> isSelf, boolean inPod, Duration interval, long now) {
		if (this.responded || this.addresses.stream().anyMatch(isSelf)) {
			this.responded = true;
			return false;
		}
		this.listedAt = (this.listedAt != null) ? this.listedAt : now;
		if (this.resolvedAt == null && !this.addresses.isEmpty()) {
			this.resolvedAt = now;
		}
		long grace = inPod ? POD_GRACE_NANOS : GRACE_NANOS;
		// A look-up follows a cached failure within an interval; one more lets it finish
		long dueAt = (this.resolvedAt != null) ? this.resolvedAt + grace
				: this.listedAt + Math.max(grace, CACHED_FAILURE.plus(interval.multipliedBy(2)).toNanos());
		if (this.overdue || now - dueAt < 0) {
			return false;
		}
		this.overdue = true;
		return true;
	}

	/**
	 * Return whether an address belongs to this host, and this node can send to one of
	 * the host's addresses in the other family. This node's own address says nothing
	 * about another node, so it counts only if the host may be this node alone.
	 */
	boolean hasWorkingAlternative(InetSocketAddress address, Map<InetSocketAddress, String> sendFailures,
			Predicate<InetSocketAddress> isSelf) {
		Set<InetSocketAddress> all = this.addresses;
		if (!all.contains(address)) {
			return false;
		}
		Map<Boolean, List<InetSocketAddress>> families = all.stream()
			.collect(Collectors.partitioningBy(PeerHost::isIpv4));
		// This node need not know its own address in a family that it cannot use
		boolean alone = families.values()
			.stream()
			.allMatch((family) -> family.stream().allMatch(isSelf) || family.stream().noneMatch(isSelf));
		return all.stream()
			.anyMatch((other) -> isIpv4(other) != isIpv4(address) && !sendFailures.containsKey(other)
					&& (alone || !isSelf.test(other)));
	}

	private static boolean isIpv4(InetSocketAddress address) {
		return address.getAddress() instanceof Inet4Address;
	}

	/**
	 * Describe this host and its last error.
	 * @param sendFailures the error of the last announcement to each address where
	 * sending failed
	 * @param isSelf tests for this node's own addresses
	 * @param inPod whether this node runs in Kubernetes
	 * @param linked whether any other node is up
	 */
	GossipPeer describe(Map<InetSocketAddress, String> sendFailures, Predicate<InetSocketAddress> isSelf, boolean inPod,
			boolean linked) {
		return new GossipPeer(this.peer.text(), List.copyOf(this.addresses),
				lastError(sendFailures, isSelf, inPod, linked));
	}

	private @Nullable String lastError(Map<InetSocketAddress, String> sendFailures, Predicate<InetSocketAddress> isSelf,
			boolean inPod, boolean linked) {
		if (this.unresolved && this.responded && inPod) {
			return "the name no longer resolves, as when its service has no pod";
		}
		if (this.unresolved) {
			return "the name does not resolve: correct %s, or %s".formatted(this.source,
					inPod ? POD_ADVICE : "add the name to DNS or the hosts file");
		}
		String inOneFamily = null;
		for (InetSocketAddress address : this.addresses) {
			String failure = sendFailures.get(address);
			if (failure != null) {
				if (!hasWorkingAlternative(address, sendFailures, isSelf)) {
					return failure;
				}
				inOneFamily = "%s, but only over %s".formatted(failure, isIpv4(address) ? "IPv4" : "IPv6");
			}
		}
		return (this.overdue && !this.responded) ? describeSilence(inPod, linked) : inOneFamily;
	}

	private static String describeSilence(boolean inPod, boolean linked) {
		String checks = (inPod ? POD_ADVICE + "; also " : "")
				+ "check that a node with the same port and secret runs there, and that no firewall drops UDP";
		return "none of its addresses has responded" + (linked
				? ". Likely causes: 1) it answers from another address, which is harmless if its node is among the members; 2) it is down, or the cluster is split: "
				: ": ") + checks;
	}

}
