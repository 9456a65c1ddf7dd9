package io.macula.gossip.service.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.GossipInterface;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.service.diagnostics.Explanation;
import io.macula.gossip.service.linking.Links;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.service.peers.Peers;
import io.macula.gossip.support.DepartedNode;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.JoinWindow;

/**
 * Answers the service's queries about one session, without the loop's lock. A member is
 * up in the table before its effect has run, so the queries show it as connecting until
 * {@link TrustedNodes} has it. Thread-safe.
 */
public final class SessionQueries {

	private final SessionState state;

	private final GossipLoop loop;

	private final Links links;

	private final JoinWindow joinWindow;

	/** The join window without the wait for peers. */
	private final JoinWindow firstIntervals;

	private final Peers peers;

	private volatile boolean wasConnected;

	SessionQueries(SessionState state, GossipLoop loop, Links links, Peers peers) {
		this.state = state;
		this.loop = loop;
		this.links = links;
		this.peers = peers;
		this.firstIntervals = new JoinWindow(state.settings().interval(), Duration.ZERO, () -> false,
				this::isConnecting, System.nanoTime());
		this.joinWindow = new JoinWindow(state.settings().interval(), state.settings().transport().peerTimeout(),
				() -> peers.mayBeOutdated() && isAlone(), this::isConnecting, System.nanoTime());
	}

	public List<GossipInterface> interfaces() {
		return this.state.diagnosis().interfaces(this.state.wallClock());
	}

	public List<GossipRefusal> refusals() {
		return this.state.refusals().list();
	}

	public boolean isCurrent(GossipRefusal refusal) {
		return this.state.refusals().isCurrent(refusal, this.state.settings().interval());
	}

	List<String> problems() {
		return this.state.diagnosis().problems(this.state.settings().transport().nanoTime());
	}

	public List<String> warnings() {
		return Stream.concat(this.links.warnings().stream(), Stream.ofNullable(this.state.outage().warning())).toList();
	}

	public List<GossipNode> nodes() {
		return this.loop.view()
			.members()
			.stream()
			.map(this::current)
			.sorted(Comparator.comparing(GossipNode::name))
			.toList();
	}

	/**
	 * Explain why a node is up or missing.
	 */
	public List<String> explain(NodeName name, NodeName self, GossipStatus status) {
		if (this.state.settings().standalone() && !name.equals(self)) {
			return List
				.of("This node is standalone, so it links with no other. Remove macula.gossip.standalone to join a cluster.");
		}
		Member member = this.loop.view().member(name);
		List<String> departure = this.state.departures()
			.explain(name, member, status.refusals().stream().filter(this::isCurrent).toList());
		if (!departure.isEmpty()) {
			return Stream.concat(departure.stream(), status.problems().stream()).toList();
		}
		List<String> sentences = new ArrayList<>(Explanation.of(name, self, (member != null) ? current(member) : null,
				status, this::isCurrent, this.peers.isInPod(), (member != null) ? List.of() : nodes()));
		sentences.addAll(this.links.rareCauses(name));
		String unregistered = this.state.diagnosis()
			.registration()
			.limitation(this.state.settings().transport().nanoTime());
		if (unregistered != null && (member == null || member.state() == NodeState.DISCOVERED)) {
			sentences.add(unregistered);
		}
		String stall = this.links.stall(name);
		if (stall != null && member != null && member.state() != NodeState.DISCOVERED) {
			sentences.add("Its link has stalled: " + stall + ".");
		}
		Duration every = this.loop.view().announcesEvery(name);
		if (every != null) {
			sentences.add("It " + Explanation.describeSlowerInterval(every, this.state.settings().interval()) + ".");
		}
		return List.copyOf(sentences);
	}

	/**
	 * Return whether any node is announcing itself that is not up yet but may still come
	 * up, or is up and not listed yet.
	 */
	public boolean isConnecting() {
		long now = this.state.settings().transport().nanoTime();
		MembershipView view = this.loop.view();
		return view.members()
			.stream()
			.anyMatch((member) -> (member.state() != NodeState.DISCOVERED) ? !isListed(member)
					: now - member.lastHeardAt() < 2 * this.state.settings().interval().toNanos()
							&& this.state.departures().cause(member) == null && !view.isExcluded(member.name()));
	}

	private boolean isListed(Member member) {
		return this.state.trusted().isListed(member.name());
	}

	/**
	 * Return whether this node may not have found the others yet. The time is real even
	 * on a test network, because callers wait for it to pass.
	 */
	public boolean isJoining() {
		return !this.state.settings().standalone() && this.joinWindow.isOpen(System.nanoTime());
	}

	public boolean isFindingNodes() {
		return this.firstIntervals.isOpen(System.nanoTime()) && isJoining();
	}

	public boolean isAwaitingPeers() {
		return !this.wasConnected && this.peers.mayBeOutdated();
	}

	public boolean canKeepLinks() {
		return this.state.diagnosis().failures(this.state.settings().transport().nanoTime()).isEmpty();
	}

	public Departure departureOf(NodeName node) {
		return new Departure(this.state.departures().causeOf(node, this.loop.view().member(node)),
				Departure.Trust.TRUSTED, false);
	}

	public List<DepartedNode> departures() {
		return this.state.departures().list();
	}

	public Departure departureOf(NodeDownEvent event) {
		return this.state.downEvents().departureOf(event, this.links.incarnation(event.getNode().name()));
	}

	void nodeUp() {
		this.wasConnected = true;
	}

	boolean isAlone() {
		return this.loop.view().members().stream().allMatch((member) -> member.state() == NodeState.DISCOVERED);
	}

	public Optional<GossipNode> node(NodeName name) {
		return Optional.ofNullable(this.loop.view().member(name)).map(this::current);
	}

	public List<GossipNode> trustedNodes() {
		return this.state.trusted().list();
	}

	/**
	 * Describe a member for a query, with the most useful reason why it is not up.
	 */
	private GossipNode current(Member member) {
		if (member.state() != NodeState.DISCOVERED) {
			return this.state.toNode(isListed(member) ? member : member.notUpYet());
		}
		String cause = this.state.departures().cause(member);
		if (cause == null) {
			cause = this.links.stall(member.name());
		}
		return this.state.wallClock().toNode(member, (cause != null) ? cause : member.downCause());
	}

}
