package io.macula.gossip.service.linking;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.etf.Term;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.service.peers.LearnedPeers;
import io.macula.gossip.service.peers.Peers;
import io.macula.gossip.transport.Transport;

/**
 * A simulated cluster without multicast, whose nodes run the real {@link PeerExchange} in
 * simulated time. A node links with every node that it learns about, unless the network
 * path between the two nodes is cut.
 */
final class SimulatedExchange {

	/**
	 * Number of announcement intervals for which a node remembers a member after the
	 * other nodes stop including that member in their peer lists.
	 */
	static final int FORGET_AFTER = 10;

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Cookie COOKIE = Cookie.of("x");

	private final Random random;

	private final List<Node> nodes = new ArrayList<>();

	private final List<List<Node>> cuts = new ArrayList<>();

	private long now;

	private long messages;

	SimulatedExchange(Random random) {
		this.random = random;
	}

	List<Node> nodes() {
		return this.nodes;
	}

	List<List<Node>> cuts() {
		return this.cuts;
	}

	long messages() {
		return this.messages;
	}

	/**
	 * Start a new node and link it to a random existing node. The new node learns about
	 * the other members through that link.
	 */
	Node join() {
		Node node = new Node(NodeName.of("n" + this.random.nextLong(Long.MAX_VALUE) + "@host"));
		if (!this.nodes.isEmpty()) {
			link(node, any());
		}
		this.nodes.add(node);
		return node;
	}

	Node any() {
		return this.nodes.get(this.random.nextInt(this.nodes.size()));
	}

	void stop(Node node, NodeDownReason reason) {
		this.nodes.remove(node);
		this.cuts.removeIf((cut) -> cut.contains(node));
		node.neighbours().forEach((other) -> other.unlink(node, reason));
	}

	/**
	 * Reset the connections between two nodes, as a firewall does.
	 */
	void cut(Node first, Node second) {
		this.cuts.add(List.of(first, second));
		first.unlink(second, NodeDownReason.LINK_CLOSED);
		second.unlink(first, NodeDownReason.LINK_CLOSED);
	}

	void run(int intervals) {
		for (int i = 0; i < intervals; i++) {
			this.now += INTERVAL.toNanos();
			List<Node> order = new ArrayList<>(this.nodes);
			Collections.shuffle(order, this.random);
			for (Node node : order) {
				node.exchange.review(node.members(), this.now);
				announce(node);
				deliver(this.random.nextInt(20));
			}
			deliver(Integer.MAX_VALUE);
		}
	}

	private void announce(Node node) {
		for (Node other : this.nodes) {
			if (!node.isLinkedWith(other) && node.hasLearned(other) && !this.cuts.contains(List.of(node, other))
					&& !this.cuts.contains(List.of(other, node))) {
				link(node, other);
			}
		}
	}

	private void link(Node first, Node second) {
		first.inboxes.put(second, new ArrayDeque<>());
		second.inboxes.put(first, new ArrayDeque<>());
		first.exchange.up(second.name, first.members());
		second.exchange.up(first.name, second.members());
	}

	/**
	 * Deliver messages from randomly chosen links. The messages of one link stay in
	 * order.
	 */
	private void deliver(int count) {
		for (int i = 0; i < count; i++) {
			List<Runnable> next = new ArrayList<>();
			this.nodes.forEach((node) -> node.inboxes.forEach((sender, inbox) -> {
				if (!inbox.isEmpty()) {
					next.add(() -> node.receive(sender, inbox.remove()));
				}
			}));
			if (next.isEmpty()) {
				return;
			}
			next.get(this.random.nextInt(next.size())).run();
		}
	}

	private static <T> T fake(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

	final class Node {

		private final NodeName name;

		/**
		 * Messages that are waiting for delivery to this node, keyed by sender.
		 */
		private final Map<Node, Deque<Term>> inboxes = new LinkedHashMap<>();

		private final LearnedPeers learned = new LearnedPeers(100, INTERVAL.multipliedBy(FORGET_AFTER));

		private final Peers peers = new Peers(List.of(), 1, null, 100, INTERVAL, this.learned);

		private final PeerExchange exchange;

		private MessageHandler handler;

		private Node(NodeName name) {
			this.name = name;
			Transport clock = fake(Transport.class, (proxy, method, arguments) -> SimulatedExchange.this.now);
			LinkLayer links = fake(LinkLayer.class, (proxy, method, arguments) -> invoke(method.getName(), arguments));
			this.exchange = new PeerExchange(TestSettings.of("230.1.1.251", name, List.of(), clock), name, links,
					this.learned, () -> {
					});
		}

		private Object invoke(String method, Object[] arguments) {
			return switch (method) {
				case "register" -> register((MessageHandler) arguments[1]);
				case "links" -> neighbours().stream().map(Node::asLink).toList();
				case "link" -> named(arguments[0]).stream().map(Node::asLink).findFirst().orElse(null);
				case "send", "sendState" -> send(arguments[0], (Term) arguments[2]);
				default -> throw new UnsupportedOperationException(method);
			};
		}

		private Object register(MessageHandler handler) {
			this.handler = handler;
			return null;
		}

		private boolean send(Object receiver, Term message) {
			SimulatedExchange.this.messages++;
			named(receiver).forEach((node) -> node.inboxes.get(this).add(message));
			return true;
		}

		private void receive(Node sender, Term message) {
			try {
				this.handler.handle(new Message(sender.name, Message.Kind.PLAIN, message, true));
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

		private void unlink(Node other, NodeDownReason reason) {
			if (this.inboxes.remove(other) != null) {
				this.exchange.down(other.name, reason);
			}
		}

		List<Node> neighbours() {
			return List.copyOf(this.inboxes.keySet());
		}

		boolean isLinkedWith(Node other) {
			return this.inboxes.containsKey(other);
		}

		boolean hasLearned(Node other) {
			return this.peers.listLearned(SimulatedExchange.this.now)
				.stream()
				.anyMatch((peer) -> peer.name().equals(other.name.value()));
		}

		private List<Node> named(Object name) {
			return this.inboxes.keySet().stream().filter((node) -> node.name.equals(name)).toList();
		}

		private NodeLink asLink() {
			return new NodeLink(this.name, 1, InetAddress.getLoopbackAddress(), true, true, true, COOKIE, null, false);
		}

		private List<Member> members() {
			return neighbours().stream()
				.map((node) -> new Member(node.name, NodeState.CONNECTED, InetAddress.getLoopbackAddress(), 1, 0, 0L, 0,
						null, PublishedMetadata.NONE))
				.toList();
		}

		@Override
		public String toString() {
			return this.name.value();
		}

	}

}
