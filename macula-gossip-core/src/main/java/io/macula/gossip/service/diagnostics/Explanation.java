package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.IpNetwork;
import io.macula.gossip.net.LikelyCauses;
import org.jspecify.annotations.Nullable;

/**
 * Explains to an operator why a node is or is not connected, from what this node knows.
 * There is one sentence for each thing to check, the most likely first.
 */
public final class Explanation {

	private final NodeName name;

	private final GossipStatus status;

	/** Whether a refusal says something about the present. */
	private final Predicate<GossipRefusal> current;

	/** Whether this node has peers and runs in Kubernetes. */
	private final boolean inPod;

	private final List<GossipNode> nodes;

	private final List<String> sentences = new ArrayList<>();

	private Explanation(NodeName name, GossipStatus status, Predicate<GossipRefusal> current, boolean inPod,
			List<GossipNode> nodes) {
		this.nodes = nodes;
		this.name = name;
		this.status = status;
		this.current = current;
		this.inPod = inPod;
	}

	public static List<String> of(NodeName name, @Nullable NodeName self, @Nullable GossipNode node,
			GossipStatus status, Predicate<GossipRefusal> current, boolean inPod, List<GossipNode> nodes) {
		Explanation explanation = new Explanation(name, status, current, inPod, nodes);
		explanation.explain(self, node);
		return List.copyOf(explanation.sentences);
	}

	/**
	 * Describe a node whose announcement interval is longer than this node's.
	 */
	public static String describeSlowerInterval(Duration remoteInterval, Duration own) {
		return "announces itself every %d ms and this node every %d ms, so it is given a longer timeout. Set the same macula.gossip.interval on both"
			.formatted(remoteInterval.toMillis(), own.toMillis());
	}

	public static String describe(GossipRefusal refusal) {
		return "Datagrams from %s were refused %d times, last at %s: %s".formatted(refusal.source().getHostAddress(),
				refusal.count(), refusal.lastAt(), refusal.explanation());
	}

	private void explain(@Nullable NodeName self, @Nullable GossipNode node) {
		if (!this.status.running()) {
			add("The service is not running on this node.");
		}
		else if (this.name.equals(self)) {
			add("It is this node itself.");
			this.sentences.addAll(this.status.problems());
			addConflicts();
		}
		else if (node != null) {
			explain(node);
		}
		else if (!explainReplacement()) {
			explainSilence();
		}
	}

	private void explain(GossipNode node) {
		if (node.state() == NodeState.CONNECTED) {
			add("It has been connected to this node since %s. Its last announcement arrived at %s from %s.",
					node.connectedAt(), node.lastHeardAt(), node.address().getHostAddress());
		}
		else if (node.state() == NodeState.SUSPECTED) {
			add("It has been connected to this node since %s, but has been silent since %s and is being probed.",
					node.connectedAt(), node.lastHeardAt());
		}
		else {
			String error = node.lastError();
			add("Its last announcement arrived at %s from %s, but it is not up: %s.", node.lastHeardAt(),
					node.address().getHostAddress(),
					(error != null) ? error : "the connection attempt has not finished");
		}
	}

	/**
	 * A generated name changes when its node is restarted with the right setting.
	 */
	private boolean explainReplacement() {
		InetAddress host = IpLiteral.parse(this.name.host());
		GossipRefusal last = this.status.refusals()
			.stream()
			.filter((refusal) -> refusal.source().equals(host) && refusal.reason() != AnnouncementResult.CONFLICT)
			.max(Comparator.comparing(GossipRefusal::lastAt))
			.orElse(null);
		for (GossipNode node : this.nodes) {
			Instant joined = node.connectedAt();
			if (last != null && joined != null && node.address().equals(host) && joined.isAfter(last.lastAt())) {
				add("Its address was refused earlier, and %s has since joined from there, at %s. A generated name changes with each start.",
						node.name(), joined);
				this.sentences.add(describe(last));
				return true;
			}
		}
		return false;
	}

	private void explainSilence() {
		this.sentences.addAll(this.status.problems());
		for (GossipPeer peer : this.status.peers()) {
			if (peer.lastError() != null) {
				add("Announcing to the peer '%s' fails: %s.", peer.name(), peer.lastError());
			}
		}
		InetAddress host = IpLiteral.parse(this.name.host());
		boolean refused = addRefusals(host);
		if (host != null && !this.status.interfaces().isEmpty() && !isReachable(host)) {
			add("No announcement has arrived from it, and its address %s is outside the networks of the interfaces in use (%s). Likely causes: 1) it is on another subnet: add it to macula.gossip.peers; 2) one of the nodes uses the wrong interface: set macula.gossip.interfaces; 3) it is not running.",
					host.getHostAddress(), describeInterfaces());
		}
		else if (!refused && this.status.problems().isEmpty()) {
			boolean loopsBack = this.status.interfaces().stream().allMatch((used) -> used.ownHeardAt() != null);
			add("No announcement has arrived from it on %s. This node's own announcements %s. Likely causes: 1) it is not running; 2) %s; 3) its macula.gossip.addr or macula.gossip.port differs from %s; 4) it uses another interface: set macula.gossip.interfaces on it.",
					describeInterfaces(), loopsBack ? "loop back" : "do not loop back either",
					isPeer(host)
							? "a firewall drops UDP, or its port is published under another number: check the port in macula.gossip.peers"
							: "the network or a firewall drops multicast: set macula.gossip.peers",
					describeGroup());
		}
		else {
			add("It may also be that it is not running.");
		}
	}

	private void addConflicts() {
		List<String> causes = new ArrayList<>(List.of("another node has it: make macula.gossip.node-name unique",
				"this node is its own peer across NAT: set macula.gossip.advertised-host",
				"its announcements are replayed"));
		if (this.inPod) {
			causes.add(0, "the Service in macula.gossip.peers is not headless: create it again with clusterIP: None");
		}
		for (GossipRefusal refusal : this.status.refusals()) {
			if (refusal.reason() == AnnouncementResult.CONFLICT) {
				add("This name was also announced from %s, %d times, last at %s. Likely causes: %s.",
						refusal.source().getHostAddress(), refusal.count(), refusal.lastAt(),
						LikelyCauses.number(causes));
			}
		}
	}

	private boolean addRefusals(@Nullable InetAddress host) {
		boolean refused = false;
		for (GossipRefusal refusal : this.status.refusals()) {
			if (refusal.reason() != AnnouncementResult.CONFLICT && this.current.test(refusal)
					&& (host == null || host.equals(refusal.source()))) {
				this.sentences.add(describe(refusal));
				refused = true;
			}
		}
		return refused;
	}

	private boolean isReachable(InetAddress host) {
		return isPeer(host) || this.status.interfaces().stream().anyMatch((used) -> reaches(used, host));
	}

	private boolean isPeer(@Nullable InetAddress host) {
		return this.status.peers()
			.stream()
			.flatMap((peer) -> peer.addresses().stream())
			.anyMatch((target) -> target.getAddress().equals(host));
	}

	private void add(String format, @Nullable Object... values) {
		this.sentences.add(format.formatted(values));
	}

	private String describeInterfaces() {
		return this.status.interfaces()
			.stream()
			.map((used) -> "'%s' with %s".formatted(used.name(), used.address().getHostAddress()))
			.collect(Collectors.joining(", "));
	}

	private String describeGroup() {
		return this.status.group().getAddress().getHostAddress() + " port " + this.status.group().getPort();
	}

	private static boolean reaches(GossipInterface used, InetAddress host) {
		if (used.address().equals(host)) {
			return true;
		}
		try {
			NetworkInterface networkInterface = NetworkInterface.getByInetAddress(used.address());
			if (networkInterface == null) {
				return false;
			}
			return networkInterface.getInterfaceAddresses()
				.stream()
				.anyMatch((address) -> new IpNetwork(address.getAddress(), address.getNetworkPrefixLength())
					.contains(host));
		}
		catch (SocketException ex) {
			return true;
		}
	}

}
