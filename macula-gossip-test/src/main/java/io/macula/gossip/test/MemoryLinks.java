package io.macula.gossip.test;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.CallException;
import io.macula.gossip.NodeName;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.Payload;
import io.macula.gossip.distribution.ResponseReader;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * The links of one service. Thread-safe.
 */
final class MemoryLinks implements LinkLayer, Endpoint {

	private static final Duration LONGEST_TIMEOUT = Duration.ofDays(1);

	private final LinkTable table;

	private final DistributionSettings settings;

	private final DistributionListener listener;

	private final Executor handlers;

	private final Executor timeouts = new OwnedThreads().elastic("gossip-test-timeout");

	private final Map<String, Mailbox> mailboxes = new ConcurrentHashMap<>();

	/**
	 * Pending calls and their target nodes.
	 */
	private final Map<CompletableFuture<Term>, NodeName> calls = new ConcurrentHashMap<>();

	private volatile boolean alive;

	MemoryLinks(LinkTable table, DistributionSettings settings, DistributionListener listener, Executor handlers) {
		this.table = table;
		this.settings = settings;
		this.listener = listener;
		this.handlers = handlers;
	}

	@Override
	public NodeName name() {
		return this.settings.name();
	}

	@Override
	public boolean isAlive() {
		return this.alive;
	}

	@Override
	public boolean accepts(Endpoint other) {
		return !(other instanceof MemoryLinks links) || this.settings.cookies()
			.accepted()
			.stream()
			.anyMatch((cookie) -> links.settings.cookies().proven().contains(cookie));
	}

	@Override
	public void start() {
		this.alive = true;
		this.table.add(this, this.listener::registered);
	}

	@Override
	public int port() {
		return 0;
	}

	@Override
	public long incarnation() {
		return 1;
	}

	@Override
	public void connect(NodeName node, @Nullable Destination destination) {
		this.table.connect(this, node, (reason) -> this.listener.connectFailed(node, ConnectFailure.of(reason)));
	}

	@Override
	public void disconnect(NodeName node, String reason) {
		this.table.unlink(this, node, reason, "the other node closed the link");
	}

	@Override
	public boolean probe(NodeName node) {
		return this.table.probe(this, node, () -> this.listener.probeAnswered(node));
	}

	@Override
	public boolean send(NodeName node, String name, Payload message) {
		Endpoint peer = route(node);
		if (peer == null) {
			return false;
		}
		Term term = Wire.carry(message.encode(true));
		peer.receive(name,
				(term instanceof TupleTerm cast && cast.size() == 2 && cast.get(0).equals(Message.CAST))
						? new Message(name(), Message.Kind.CAST, cast.get(1), true)
						: new Message(name(), Message.Kind.PLAIN, term, true));
		return true;
	}

	@Override
	public boolean send(NodeName node, String name, Payload message, Duration timeout) {
		return send(node, name, message);
	}

	@Override
	public void sendState(NodeName node, String name, Term state) {
		send(node, name, state);
	}

	@Override
	public <T extends @Nullable Object> CompletableFuture<T> call(NodeName node, String name, Payload request,
			Duration timeout, ResponseReader<T> reader) {
		Endpoint peer = route(node);
		if (peer == null) {
			return CompletableFuture.failedFuture(new CallException(CallException.Reason.NODE_DOWN,
					"Call to '%s' on '%s' failed: there is no link to the node".formatted(name, node)));
		}
		CompletableFuture<Term> response = peer.receive(name,
				new Message(name(), Message.Kind.CALL, Wire.carry(request.encode(true)), true));
		this.calls.put(response, node);
		response.whenComplete((value, failure) -> this.calls.remove(response));
		if (route(node) == null) {
			endCalls(node, "the link to the node closed");
		}
		Duration limit = (timeout.compareTo(LONGEST_TIMEOUT) < 0) ? timeout : LONGEST_TIMEOUT;
		CompletableFuture<Boolean> expiry = new CompletableFuture<>();
		expiry.thenRunAsync(
				() -> response.completeExceptionally(new CallException(CallException.Reason.TIMED_OUT,
						"Call to '%s' on '%s' failed: no response within %s".formatted(name, node, timeout))),
				this.timeouts);
		expiry.completeOnTimeout(true, limit.toNanos(), TimeUnit.NANOSECONDS);
		response.whenComplete((value, failure) -> expiry.cancel(false));
		CompletableFuture<T> result = new CompletableFuture<>();
		result.whenComplete((value, failure) -> response.cancel(false));
		response.whenComplete((term, failure) -> reader.complete(result, term, failure));
		return result;
	}

	@Override
	public void register(String name, MessageHandler handler) {
		if (this.mailboxes.putIfAbsent(name, new Mailbox(handler, this.handlers)) != null) {
			throw new IllegalArgumentException("The name '" + name + "' is already registered");
		}
	}

	@Override
	public void unregister(String name) {
		Mailbox removed = this.mailboxes.remove(name);
		if (removed != null) {
			removed.end(CallException.Reason.PROCESS_ENDED, "the process '%s' has ended".formatted(name));
		}
	}

	@Override
	public @Nullable PidTerm pid(String name) {
		return this.mailboxes.containsKey(name)
				? new PidTerm(AtomTerm.of(name().value()), Integer.toUnsignedLong(name.hashCode()), 0, 1) : null;
	}

	@Override
	public long droppedMessages() {
		return 0;
	}

	@Override
	public long droppedHandshakes() {
		return 0;
	}

	@Override
	public List<NodeLink> links() {
		return this.table.peers(this).stream().map((peer) -> link(peer, GossipTestNetwork.LOOPBACK)).toList();
	}

	@Override
	public void close() {
		this.alive = false;
		this.table.remove(this, "this node left the cluster");
		this.mailboxes.values()
			.forEach((mailbox) -> mailbox.end(CallException.Reason.NODE_DOWN,
					"the node '%s' left the cluster".formatted(name())));
	}

	@Override
	public void linkUp(Endpoint other) {
		InetAddress address = (other instanceof GossipTestNode node) ? node.address() : GossipTestNetwork.LOOPBACK;
		this.listener.linkUp(link(other, address));
	}

	private NodeLink link(Endpoint peer, InetAddress address) {
		return new NodeLink(peer.name(), System.identityHashCode(peer), address, true, true,
				peer instanceof MemoryLinks, this.settings.cookies().proven().get(0),
				(peer instanceof MemoryLinks jvm) ? jvm.settings.environment() : null, false);
	}

	@Override
	public void linkDown(Endpoint other, String reason) {
		endCalls(other.name(), reason);
		this.listener.linkDown(other.name(), reason);
	}

	private @Nullable Endpoint route(NodeName node) {
		return (this.alive && node.equals(name())) ? this : this.table.peer(this, node);
	}

	private void endCalls(NodeName node, String reason) {
		this.calls.forEach((response, callee) -> {
			if (callee.equals(node)) {
				response.completeExceptionally(new CallException(CallException.Reason.NODE_DOWN,
						"Call to '%s' failed: %s".formatted(node, reason)));
			}
		});
	}

	@Override
	public CompletableFuture<Term> receive(String process, Message message) {
		if (process.equals(ReservedNames.METADATA) && message.kind() != Message.Kind.CALL) {
			this.table.deliverMetadata(this, message.node(),
					() -> this.listener.metadataReceived(message.node(), message.body()));
			return CompletableFuture.completedFuture(AtomTerm.UNDEFINED);
		}
		Mailbox mailbox = this.mailboxes.get(process);
		return (mailbox != null) ? mailbox.put(message)
				: CompletableFuture.failedFuture(new CallException(CallException.Reason.NO_PROCESS,
						"Call to '%s' on '%s' failed: no handler with that name is registered on the node"
							.formatted(process, name())));
	}

	/**
	 * Passes messages to one handler, one at a time.
	 */
	private static final class Mailbox {

		private final MessageHandler handler;

		private final Executor executor;

		/**
		 * Responses that are still pending.
		 */
		private final Set<CompletableFuture<Term>> responses = ConcurrentHashMap.newKeySet();

		private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

		private volatile @Nullable CallException ended;

		private Mailbox(MessageHandler handler, Executor executor) {
			this.handler = handler;
			this.executor = executor;
		}

		private synchronized CompletableFuture<Term> put(Message message) {
			CompletableFuture<Term> response = new CompletableFuture<>();
			this.responses.add(response);
			response.whenComplete((value, failure) -> this.responses.remove(response));
			CallException ended = this.ended;
			if (ended != null) {
				response.completeExceptionally(ended);
				return response;
			}
			this.last = this.last.handleAsync((before, failure) -> {
				this.handler.runBatch(() -> handle(message, response));
				return null;
			}, this.executor);
			return response;
		}

		private void end(CallException.Reason reason, String why) {
			CallException failure = new CallException(reason, "The call failed: %s".formatted(why));
			this.ended = failure;
			this.responses.forEach((response) -> response.completeExceptionally(failure));
		}

		private void handle(Message message, CompletableFuture<Term> response) {
			if (this.handler.isStopped()) {
				response.completeExceptionally(new CallException(CallException.Reason.PROCESS_ENDED,
						"The call failed: the service has stopped"));
				return;
			}
			try {
				Term term = this.handler.handle(message);
				response.complete((term != null) ? Wire.carry(term) : AtomTerm.UNDEFINED);
			}
			catch (Exception | Error ex) {
				response.completeExceptionally(new CallException((ex instanceof UnreadableMessageException)
						? CallException.Reason.REQUEST_UNREADABLE : CallException.Reason.HANDLER_FAILED,
						"The handler failed: " + ex, ex));
			}
		}

	}

}
