package io.macula.gossip.test;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.membership.Readiness;
import io.macula.gossip.message.AsyncResults;
import io.macula.gossip.service.config.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * A simulated node, created with {@link GossipTestNetwork#join}. When a method returns,
 * its effects are complete and the application's listeners have run. A method waits at
 * most 5 s for this, and does not wait if it is called from a listener. Thread-safe.
 */
public final class GossipTestNode implements Endpoint {

	/** The process that confirms the evictions of {@code ClusterCaches.flush}. */
	private static final String FLUSH_PROCESS = "macula_gossip_flush";

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Metadata key of the application name.
	 */
	private static final String APPLICATION = "spring.application.name";

	private final GossipTestNetwork network;

	private final NodeName name;

	private final InetAddress address;

	private final @Nullable String application;

	private final Map<String, GossipMessageHandler> handlers = new ConcurrentHashMap<>();

	private final Map<NodeName, Map<String, String>> peerMetadata = new ConcurrentHashMap<>();

	private final List<GossipMessage> received = new ArrayList<>();

	/**
	 * Completes when the latest message has been handled. Messages are chained to it so
	 * that they are handled one at a time.
	 */
	private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

	private volatile Map<String, String> metadata;

	private volatile Readiness readiness = Readiness.UNREPORTED;

	private volatile boolean alive = true;

	private volatile boolean silent;

	GossipTestNode(GossipTestNetwork network, NodeName name, InetAddress address, @Nullable String application,
			Map<String, String> metadata) {
		this.network = network;
		this.name = name;
		this.address = address;
		this.application = application;
		this.metadata = Map.copyOf(metadata);
	}

	@Override
	public NodeName name() {
		return this.name;
	}

	/**
	 * Simulate a graceful shutdown. The node sends its leave message, and closes its
	 * links. It can join again.
	 */
	public void leave() {
		this.network.table()
			.peers(this)
			.forEach((other) -> other.receive(ReservedNames.METADATA,
					new Message(this.name, Message.Kind.PLAIN, Metadata.LEAVING, true)));
		this.alive = false;
		this.silent = true;
		this.network.leave(this);
	}

	/**
	 * Simulate a host that loses power: the node stops responding without closing its
	 * links. Time advances until no service has a link to the node.
	 */
	public void vanish() {
		this.alive = false;
		this.silent = true;
		this.network.advanceUntil(() -> this.network.table().peers(this).isEmpty());
	}

	/**
	 * Simulate an unresponsive node, which stops announcing itself and responding to
	 * probes. Time advances until every service that has a link to the node suspects it.
	 * Call {@link #recover()} to resume.
	 */
	public void suspect() {
		this.alive = false;
		this.silent = true;
		this.network.advanceUntil(() -> this.network.table().peers(this).stream().allMatch(this::isSuspectedBy));
	}

	/**
	 * Resume announcing and responding after {@link #suspect()}.
	 */
	public void recover() {
		this.alive = true;
		this.silent = false;
		this.network.announce(this);
	}

	/**
	 * Replace the metadata that this node publishes.
	 * @param metadata at most 64 entries of at most 1024 characters
	 */
	public void updateMetadata(Map<String, String> metadata) {
		this.metadata = Map.copyOf(metadata);
		this.network.table().peers(this).forEach(this::sendMetadata);
		this.network.settle();
	}

	/**
	 * Set whether this node's application accepts traffic. A node is ready when it joins.
	 * @param ready whether service discovery lists the node
	 */
	public void setReady(boolean ready) {
		this.readiness = new Readiness(ready, this.readiness.serial() + 1);
		updateMetadata(this.metadata);
	}

	/**
	 * Return the metadata that a service has published to this node.
	 * @param service name of the service's node
	 * @return the service's metadata, empty if it published none
	 */
	public Map<String, String> metadataOf(@Nullable NodeName service) {
		return (service != null) ? this.peerMetadata.getOrDefault(service, Map.of()) : Map.of();
	}

	/**
	 * Register a handler for the messages and calls that are sent to the given name.
	 * @param process the handler name
	 * @param handler the handler, called on one of the test network's threads
	 */
	public void register(String process, GossipMessageHandler handler) {
		this.handlers.put(process, handler);
	}

	/**
	 * Return the messages that this node has received, whether or not a handler was
	 * registered for them.
	 * @return the messages and calls, oldest first
	 */
	public List<GossipMessage> received() {
		synchronized (this.received) {
			return List.copyOf(this.received);
		}
	}

	/**
	 * Send a message to a handler that an application has registered.
	 * @param service name of the service's node
	 * @param process the handler name
	 * @param message the message
	 * @return whether there is a link to the service
	 */
	public boolean send(@Nullable NodeName service, String process, @Nullable Object message) {
		Endpoint peer = peer(service);
		if (peer != null) {
			peer.receive(process, message(Message.Kind.PLAIN, message));
			this.network.settle();
		}
		return peer != null;
	}

	/**
	 * Publish a cluster event from this node to the application. Its listeners have run
	 * when this method returns.
	 * @param event an instance of a {@code @ClusterEvent} type, which travels as JSON
	 * @throws IllegalArgumentException if its type is not a cluster event
	 */
	public void publish(Object event) {
		Term message = this.network.integrations().message(event);
		for (Endpoint peer : this.network.table().peers(this)) {
			send(peer.name(), Channel.EVENTS.process(), message);
		}
	}

	/**
	 * Call a handler that an application has registered.
	 * @param service name of the service's node
	 * @param process the handler name
	 * @param request the request
	 * @return a future that completes with the response, or fails with a
	 * {@link CallException}
	 */
	public CompletableFuture<@Nullable Object> call(@Nullable NodeName service, String process,
			@Nullable Object request) {
		return call(service, process, request, Object.class);
	}

	/**
	 * Call a handler that an application has registered.
	 * @param <T> the response type
	 * @param service name of the service's node
	 * @param process the handler name
	 * @param request the request
	 * @param type the type to convert the response to
	 * @return a future that completes with the response, or fails with a
	 * {@link CallException}
	 */
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<@Nullable T> call(@Nullable NodeName service, String process, @Nullable Object request,
			Class<T> type) {
		Endpoint peer = peer(service);
		if (peer == null) {
			return CompletableFuture.failedFuture(new CallException(CallException.Reason.NODE_DOWN,
					"Call to '%s' on '%s' failed: there is no link to the node".formatted(process, service)));
		}
		CompletableFuture<Term> response = peer.receive(process, message(Message.Kind.CALL, request))
			.orTimeout(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		this.network.settle();
		CompletableFuture<@Nullable T> result = new CompletableFuture<>();
		result.whenComplete((value, failure) -> response.cancel(false));
		response.whenComplete((term, failure) -> {
			if (failure != null) {
				result.completeExceptionally((failure instanceof TimeoutException) ? new CallException(
						CallException.Reason.TIMED_OUT,
						"Call to '%s' on '%s' failed: no response within %s".formatted(process, service, CALL_TIMEOUT),
						failure) : failure);
				return;
			}
			try {
				result.complete((T) this.network.codec().read(term, type));
			}
			catch (UnreadableMessageException ex) {
				result.completeExceptionally(new CallException(CallException.Reason.ANSWER_UNREADABLE,
						"The response from '%s' on '%s' cannot be read".formatted(process, service), ex));
			}
		});
		return result;
	}

	@Override
	public boolean isAlive() {
		return this.alive;
	}

	@Override
	public boolean accepts(Endpoint other) {
		return true;
	}

	@Override
	public void linkUp(Endpoint other) {
		sendMetadata(other);
	}

	@Override
	public void linkDown(Endpoint other, String reason) {
		this.peerMetadata.remove(other.name());
	}

	@Override
	public CompletableFuture<Term> receive(String process, Message message) {
		CompletableFuture<Term> response = new CompletableFuture<>();
		synchronized (this.received) {
			this.last = this.last.handleAsync((before, failure) -> {
				if (this.alive) {
					handle(process, message, response);
				}
				return null;
			}, this.network.nodes());
		}
		return response;
	}

	InetAddress address() {
		return this.address;
	}

	boolean isSilent() {
		return this.silent;
	}

	private boolean isSuspectedBy(Endpoint linked) {
		GossipClusterService service = this.network.service(linked.name());
		return service == null
				|| service.getNode(this.name).filter((node) -> node.state() == NodeState.SUSPECTED).isPresent();
	}

	private @Nullable Endpoint peer(@Nullable NodeName service) {
		return (service != null && this.alive) ? this.network.table().peer(this, service) : null;
	}

	private Message message(Message.Kind kind, @Nullable Object body) {
		return new Message(this.name, kind, Wire.carry(this.network.codec().write(body, true)), true);
	}

	private void sendMetadata(Endpoint other) {
		other.receive(ReservedNames.METADATA, new Message(this.name, Message.Kind.PLAIN,
				Metadata.message(this.name, publishedMetadata(), this.readiness), true));
	}

	private PublishedMetadata publishedMetadata() {
		return new PublishedMetadata(this.application, this.metadata);
	}

	private void handle(String process, Message message, CompletableFuture<Term> response) {
		if (process.equals(ReservedNames.METADATA)) {
			handleMetadata(message, response);
			return;
		}
		if (this.network.integrations().isBroadcast(process) || process.equals("Elixir.Phoenix.PubSub")) {
			response.complete(BatchFormat.confirmationOfAll());
			return;
		}
		if (process.equals(FLUSH_PROCESS)) {
			response.complete(AtomTerm.TRUE);
			return;
		}
		boolean call = message.kind() == Message.Kind.CALL;
		GossipMessage taken = this.network.codec().received(message.node(), call, message.body());
		synchronized (this.received) {
			this.received.add(taken);
		}
		GossipMessageHandler handler = this.handlers.get(process);
		if (handler == null) {
			response.completeExceptionally(new CallException(CallException.Reason.NO_PROCESS,
					"Call to '%s' on '%s' failed: no handler with that name is registered on the node"
						.formatted(process, this.name)));
			return;
		}
		try {
			Object value = AsyncResults.await(handler.handle(taken));
			response.complete(Wire.carry(this.network.codec().write((call) ? value : null, message.typed())));
		}
		catch (Exception | Error ex) {
			response.completeExceptionally(new CallException((ex instanceof UnreadableMessageException)
					? CallException.Reason.REQUEST_UNREADABLE : CallException.Reason.HANDLER_FAILED,
					"The handler failed: " + ex, ex));
		}
	}

	private void handleMetadata(Message message, CompletableFuture<Term> response) {
		if (message.kind() == Message.Kind.CALL) {
			response.complete(Metadata.message(this.name, publishedMetadata()));
		}
		else if (message.body() instanceof TupleTerm tuple && tuple.size() == 3
				&& tuple.get(2) instanceof MapTerm map) {
			Map<String, String> metadata = new LinkedHashMap<>();
			map.entries()
				.forEach((entry) -> metadata.put(String.valueOf(entry.getKey().toJava()),
						String.valueOf(entry.getValue().toJava())));
			metadata.remove(APPLICATION);
			this.peerMetadata.put(message.node(), Map.copyOf(metadata));
		}
	}

}
