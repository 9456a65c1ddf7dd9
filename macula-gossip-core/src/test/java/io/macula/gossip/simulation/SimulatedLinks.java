package io.macula.gossip.simulation;

import java.util.List;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Simulates TCP connections and the link handshake. Lost packets are retransmitted after
 * 0.2 s, 0.4 s and so on. A host resets connections if its node process has ended. An
 * unreachable host does not respond.
 * <p>
 * If two nodes dial each other at the same time, the connection from the node with the
 * higher index is kept. If a linked node dials again, the accepting node first probes the
 * existing link. It accepts the new connection if the probe goes unanswered.
 * <p>
 * Nodes do not authenticate each other over UDP before they dial. A real cluster also
 * skips that step if it has no secret or cookie.
 */
final class SimulatedLinks {

	private static final int FIRST_RETRANSMISSION = 200;

	private static final int CONNECT_TIMEOUT = 5_000;

	/**
	 * Maximum wait, in milliseconds, when two nodes dial each other at once. A node's
	 * outgoing handshake waits up to this long for the incoming one.
	 */
	private static final int HANDSHAKE_WAIT = 1_000;

	private static final int PROBE_TIMEOUT = 1_800;

	private static final int STEP = 20;

	private final ClusterSimulation cluster;

	private final Timeline timeline;

	private final SimulatedNetwork network;

	private final List<SimulatedNode> nodes;

	SimulatedLinks(ClusterSimulation cluster, Timeline timeline, SimulatedNetwork network, List<SimulatedNode> nodes) {
		this.cluster = cluster;
		this.timeline = timeline;
		this.network = network;
		this.nodes = nodes;
	}

	void dial(SimulatedNode from, NodeName name) {
		int to = this.cluster.index(name);
		if (from.links.containsKey(to) || from.dials.containsKey(to)) {
			return;
		}
		SimulatedDial dial = new SimulatedDial(from, name, to);
		from.dials.put(to, dial);
		this.timeline.after(CONNECT_TIMEOUT, () -> from.input(() -> fail(dial, "no answer in time")));
		if (to >= this.nodes.size()) {
			// The dialled node does not exist, so let the attempt time out
			return;
		}
		transmit(from.index, to, dial::isOver, () -> {
			if (this.nodes.get(to).isRunning()) {
				transmit(to, from.index, dial::isOver,
						() -> from.input(() -> begin(dial, this.timeline.now() + HANDSHAKE_WAIT)));
			}
			else {
				refuse(dial, "connection refused");
			}
		});
	}

	/**
	 * Start the handshake by sending the dialling node's name. If the remote node has
	 * already started its own handshake, wait for that handshake first.
	 */
	private void begin(SimulatedDial dial, int until) {
		SimulatedDial accepting = dial.from.accepting.get(dial.to);
		if (accepting != null && !accepting.over && this.timeline.now() < until) {
			this.timeline.after(STEP, () -> dial.from.input(() -> begin(dial, until)));
			return;
		}
		dial.nameSent = true;
		dial.nameSentAt = this.timeline.now();
		SimulatedNode host = this.nodes.get(dial.to);
		transmit(dial.from.index, dial.to, dial::isOver, () -> host.input(() -> decide(host, dial)));
	}

	void probe(SimulatedNode from, int to, boolean byDatagram) {
		SimulatedLink link = from.links.get(to);
		if (byDatagram) {
			SimulatedNode other = this.nodes.get(to);
			datagram(from, other, () -> other.input(() -> datagram(other, from, () -> from.arrived(other, false, 0))));
		}
		else if (link != null) {
			SimulatedNode other = this.nodes.get(to);
			send(link, from.index, () -> send(link, to, () -> from.probeAnswered(other)));
		}
	}

	private void datagram(SimulatedNode from, SimulatedNode to, Runnable arrival) {
		if (to.isReachable() && !this.network.loses(from.index, to.index)) {
			this.timeline.after(this.network.delay(), arrival);
		}
	}

	void close(SimulatedNode from, int to, String cause) {
		SimulatedLink link = from.links.remove(to);
		if (link != null) {
			link.close(from.index);
			notifyClosed(link, from.index);
			from.input(() -> from.linkDown(this.nodes.get(to), cause));
		}
	}

	/**
	 * Drop the connection attempts and links of a node whose process is about to end. If
	 * {@code withHost} is true, the host fails too, so remote nodes are not notified that
	 * the links have closed.
	 */
	void end(SimulatedNode node, boolean withHost) {
		node.dials.values().forEach((dial) -> dial.over = true);
		node.dials.clear();
		node.accepting.clear();
		for (SimulatedLink link : List.copyOf(node.links.values())) {
			link.close(node.index);
			if (!withHost) {
				notifyClosed(link, node.index);
			}
		}
		node.links.clear();
	}

	/**
	 * Return whether every link is registered on both of the nodes that it connects.
	 */
	boolean isConsistent() {
		return this.nodes.stream()
			.allMatch((node) -> node.links.entrySet()
				.stream()
				.allMatch((entry) -> entry.getValue().joins(node.index, entry.getKey())
						&& this.nodes.get(entry.getKey()).links.get(node.index) == entry.getValue()));
	}

	private void decide(SimulatedNode here, SimulatedDial dial) {
		int from = dial.from.index;
		SimulatedDial own = here.dials.get(from);
		boolean both = own != null && own.nameSent && !own.yielded;
		boolean stuck = both && !own.responseSent && this.timeline.now() - own.nameSentAt >= HANDSHAKE_WAIT;
		SimulatedLink old = here.links.get(from);
		if (dial.over) {
			return;
		}
		if (old != null) {
			here.accepting.put(from, dial);
			PendingReplacement replacement = new PendingReplacement(here, old, dial,
					this.timeline.now() + PROBE_TIMEOUT);
			send(old, here.index, () -> send(old, from, () -> replacement.answered = true));
			settle(replacement);
		}
		else if (both && here.index > from && !stuck) {
			transmit(here.index, from, dial::isOver, () -> dial.from.input(() -> dial.yielded = true));
		}
		else {
			accept(here, dial);
		}
	}

	private void settle(PendingReplacement replacement) {
		SimulatedNode here = replacement.here;
		SimulatedLink current = here.links.get(replacement.dial.from.index);
		if (current == null) {
			accept(here, replacement.dial);
		}
		else if (current != replacement.old || replacement.answered) {
			refuse(replacement.dial, "a link stands");
		}
		else if (this.timeline.now() >= replacement.until) {
			close(here, replacement.dial.from.index, "it was replaced");
			accept(here, replacement.dial);
		}
		else {
			this.timeline.after(STEP, () -> here.input(() -> settle(replacement)));
		}
	}

	private void accept(SimulatedNode here, SimulatedDial dial) {
		int from = dial.from.index;
		here.accepting.put(from, dial);
		transmit(here.index, from, dial::isOver,
				() -> dial.from.input(() -> sendResponse(here, dial, this.timeline.now() + HANDSHAKE_WAIT)));
	}

	/**
	 * Answer the handshake's authentication challenge, so that the accepting node can
	 * establish the link. If two nodes dial each other at once, the node with the higher
	 * index pauses its outgoing handshake until its incoming handshake has ended.
	 */
	private void sendResponse(SimulatedNode here, SimulatedDial dial, int until) {
		SimulatedDial other = dial.from.accepting.get(here.index);
		if (dial.from.index > here.index && other != null && !other.over && this.timeline.now() < until) {
			this.timeline.after(STEP, () -> dial.from.input(() -> sendResponse(here, dial, until)));
			return;
		}
		dial.responseSent = !dial.over;
		transmit(dial.from.index, here.index, dial::isOver, () -> here.input(() -> {
			SimulatedDial own = here.dials.get(dial.from.index);
			boolean decided = own != null && own.responseSent && here.index > dial.from.index;
			if (decided || here.links.containsKey(dial.from.index)) {
				refuse(dial, "a link stands");
			}
			else {
				establish(here, dial);
			}
		}));
	}

	private void establish(SimulatedNode here, SimulatedDial dial) {
		SimulatedLink link = new SimulatedLink(dial.from.index, here.index);
		install(here, dial.from, link);
		transmit(here.index, dial.from.index, () -> !link.isOpen(here.index), () -> {
			if (dial.over && !dial.yielded) {
				link.close(dial.from.index);
				notifyClosed(link, dial.from.index);
			}
			else {
				dial.from.input(() -> establishAtDialer(here, dial, link));
			}
		});
	}

	private void establishAtDialer(SimulatedNode there, SimulatedDial dial, SimulatedLink link) {
		if (dial.over || dial.from.links.containsKey(there.index)) {
			link.close(dial.from.index);
			notifyClosed(link, dial.from.index);
			return;
		}
		link.completeHandshake();
		install(dial.from, there, link);
	}

	private void install(SimulatedNode here, SimulatedNode there, SimulatedLink link) {
		here.accepting.remove(there.index);
		SimulatedDial dial = here.dials.remove(there.index);
		if (dial != null) {
			dial.over = true;
		}
		here.links.put(there.index, link);
		here.linkUp(there);
		send(link, here.index, () -> there.receiveMetadata(here));
	}

	private void fail(SimulatedDial dial, String cause) {
		if (!dial.over) {
			dial.over = true;
			dial.from.dials.remove(dial.to, dial);
			dial.from.connectFailed(dial.name, cause);
		}
	}

	private void refuse(SimulatedDial dial, String cause) {
		transmit(dial.to, dial.from.index, dial::isOver, () -> dial.from.input(() -> fail(dial, cause)));
	}

	/**
	 * Send a message on a link. When the message arrives, the receiving node runs
	 * {@code action}.
	 */
	private void send(SimulatedLink link, int from, Runnable action) {
		int to = link.other(from);
		transmit(from, to, () -> !link.isOpen(from), () -> arrive(link, from, to, action));
	}

	private void arrive(SimulatedLink link, int from, int to, Runnable action) {
		if (!link.isOpen(to)) {
			transmit(to, from, () -> !link.isOpen(from), () -> ended(link, from));
		}
		else if (!link.isHandshakeComplete() && link.isDialer(to)) {
			this.timeline.after(STEP, () -> arrive(link, from, to, action));
		}
		else {
			this.nodes.get(to).input(action);
		}
	}

	private void notifyClosed(SimulatedLink link, int from) {
		int to = link.other(from);
		transmit(from, to, () -> !link.isOpen(to), () -> ended(link, to));
	}

	/**
	 * Handle a link that the remote node has closed.
	 */
	private void ended(SimulatedLink link, int end) {
		SimulatedNode node = this.nodes.get(end);
		node.input(() -> {
			if (node.links.remove(link.other(end), link)) {
				link.close(end);
				node.linkDown(this.nodes.get(link.other(end)), "it closed");
			}
		});
	}

	private void transmit(int from, int to, BooleanSupplier over, Runnable arrival) {
		transmit(from, to, over, arrival, FIRST_RETRANSMISSION);
	}

	private void transmit(int from, int to, BooleanSupplier over, Runnable arrival, int retryDelay) {
		if (over.getAsBoolean() || !this.nodes.get(from).isReachable()) {
			return;
		}
		if (this.nodes.get(to).isReachable() && !this.network.loses(from, to)) {
			this.timeline.after(this.network.delay(), arrival);
		}
		else {
			this.timeline.after(retryDelay, () -> transmit(from, to, over, arrival, 2 * retryDelay));
		}
	}

	/**
	 * An incoming connection attempt from a node that is already linked. The attempt
	 * waits while the existing link is probed.
	 */
	private static final class PendingReplacement {

		private final SimulatedNode here;

		private final @Nullable SimulatedLink old;

		private final SimulatedDial dial;

		private final int until;

		private boolean answered;

		PendingReplacement(SimulatedNode here, @Nullable SimulatedLink old, SimulatedDial dial, int until) {
			this.here = here;
			this.old = old;
			this.dial = dial;
			this.until = until;
		}

	}

}
