package io.macula.gossip.service.dispatch;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

import io.macula.gossip.CallAllSupport;
import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.MessageStatistics;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.Payload;
import io.macula.gossip.distribution.ResponseReader;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ProcessDirectory;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Sends messages over the links of the current session, and keeps handlers registered
 * across sessions. Thread-safe.
 */
public final class Messenger implements GossipMessenger, ProcessDirectory, CallAllSupport {

	private final String cluster;

	private final MessageCodec codec;

	private final MessageObserver observer;

	private final Duration failureDetectionTime;

	private final ServiceInternals internals;

	private final Executor delayedCalls;

	private final Map<String, RegisteredHandler> handlers = new HashMap<>();

	private volatile @Nullable LinkLayer links;

	private volatile MessageTrust trust = MessageTrust.ALL;

	/**
	 * The most recently attached links, which may still drop incoming messages while they
	 * close.
	 */
	private @Nullable LinkLayer last;

	private long droppedBefore;

	public Messenger(String cluster, MessageCodec codec, MessageObserver observer, Duration failureDetectionTime,
			ServiceInternals internals) {
		this.internals = internals;
		this.failureDetectionTime = failureDetectionTime;
		this.cluster = cluster;
		this.codec = codec;
		this.observer = observer;
		ThreadPoolExecutor threads = new OwnedThreads().elastic("gossip-" + cluster + "-call-all");
		// They are needed only once for each start, and none must outlive a stop
		OwnedThreads.release(threads);
		this.delayedCalls = new RetryingExecutor(threads);
	}

	@Override
	public Executor delayedCallExecutor() {
		return this.delayedCalls;
	}

	@Override
	public boolean hasLeft(NodeName node) {
		return this.internals.departureOf(node).cause() == Departure.Cause.LEAVE_MESSAGE;
	}

	@Override
	public boolean send(NodeName node, String process, @Nullable Object message) {
		LinkLayer links = linksTo(node, process);
		return links != null && links.send(node, process, payload(process, message));
	}

	@Override
	public boolean send(NodeName node, String process, @Nullable Object message, Duration timeout)
			throws InterruptedException {
		LinkLayer links = linksTo(node, process);
		return links != null && links.send(node, process, payload(process, message), timeout);
	}

	@Override
	public boolean cast(NodeName node, String process, @Nullable Object message) {
		LinkLayer links = linksTo(node, process);
		Payload payload = payload(process, message);
		return links != null && links.send(node, process, (typed) -> TupleTerm.of(Message.CAST, payload.encode(typed)));
	}

	/**
	 * Return the links if the node may be sent a message.
	 */
	private @Nullable LinkLayer linksTo(NodeName node, String process) {
		LinkLayer links = this.links;
		return (links != null && this.trust.refusal(links, node, process) == null) ? links : null;
	}

	@Override
	public @Nullable Object pid(String process) {
		LinkLayer links = this.links;
		return (links != null) ? links.pid(process) : null;
	}

	@Override
	public boolean isBeamNode(NodeName node) {
		LinkLayer links = this.links;
		NodeLink link = (links != null) ? links.link(node) : null;
		return link != null && !link.sendsMetadata();
	}

	@Override
	public Duration failureDetectionTime() {
		return this.failureDetectionTime;
	}

	@Override
	public ServiceInternals internals() {
		return this.internals;
	}

	/**
	 * Create a payload that is encoded to suit its destination. Metadata requests always
	 * use plain terms, for JVM and BEAM nodes alike.
	 */
	private Payload payload(String process, @Nullable Object message) {
		boolean plain = ReservedNames.METADATA.equals(process);
		return (typed) -> this.codec.write(message, typed && !plain);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			ParameterizedTypeReference<T> type, Duration timeout) {
		return this.observer.call(this.cluster, node, process,
				() -> (CompletableFuture<@Nullable T>) callUnobserved(node, process, request, type.getType(), timeout,
						false));
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> CompletableFuture<@Nullable T> callOwn(NodeName node, String process, @Nullable Object request,
			Class<T> type, Duration timeout) {
		return this.observer.call(this.cluster, node, process,
				() -> (CompletableFuture<@Nullable T>) callUnobserved(node, process, request, type, timeout, true));
	}

	private CompletableFuture<@Nullable Object> callUnobserved(NodeName node, String process, @Nullable Object request,
			Type type, Duration timeout, boolean own) {
		LinkLayer links = this.links;
		if (links == null) {
			return CompletableFuture.failedFuture(failure(CallException.Reason.NOT_RUNNING, node, process,
					"the service is not running, or its connection mode is not distribution", null));
		}
		String refusal = this.trust.refusal(links, node, process);
		if (refusal != null) {
			return CompletableFuture
				.failedFuture(failure(CallException.Reason.NODE_DOWN, node, process, refusal, null));
		}
		ResponseReader<@Nullable Object> reader = (response) -> {
			try {
				return this.codec.read(response, type);
			}
			catch (RuntimeException | Error ex) {
				throw failure(CallException.Reason.ANSWER_UNREADABLE, node, process,
						"the response cannot be read: " + LogText.messageOf(ex), ex);
			}
		};
		return own ? links.callOwn(node, process, payload(process, request), timeout, reader)
				: links.call(node, process, payload(process, request), timeout, reader);
	}

	private static CallException failure(CallException.Reason reason, NodeName node, String process, String detail,
			@Nullable Throwable cause) {
		return new CallException(reason, "Call to '%s' on %s failed: %s".formatted(process, node, detail), cause);
	}

	@Override
	public synchronized void register(String process, GossipMessageHandler handler) {
		RegisteredHandler registered = new RegisteredHandler(this.cluster, process, handler, this.codec, this.observer,
				() -> this.trust);
		if (ReservedNames.ALL.contains(process) || this.handlers.putIfAbsent(process, registered) != null) {
			throw new IllegalArgumentException(
					"The name '" + process + "' is already registered; unregister it first or use another");
		}
		LinkLayer links = this.links;
		if (links != null) {
			links.register(process, registered);
		}
	}

	@Override
	public synchronized void unregister(String process) {
		RegisteredHandler removed = this.handlers.remove(process);
		if (removed == null) {
			return;
		}
		LinkLayer links = this.links;
		if (links != null) {
			links.unregister(process);
		}
		// Stop only after callers have been notified that the process is gone
		removed.stop();
	}

	/**
	 * Use the links of a new session, and register the handlers with them.
	 */
	public synchronized void attach(LinkLayer links, MessageTrust trust) {
		this.trust = trust;
		this.droppedBefore = statistics().dropped();
		this.last = links;
		this.links = links;
		this.handlers.forEach(links::register);
	}

	/**
	 * Stop using the session's links.
	 */
	public synchronized void detach() {
		this.links = null;
	}

	/**
	 * Enable the handlers for links that are attached from now on.
	 */
	public synchronized void startHandlers() {
		this.handlers.replaceAll((process, handler) -> handler.next());
	}

	/**
	 * Stop handling messages until {@link #startHandlers()}.
	 * @return the handlers that were stopped
	 */
	public synchronized List<RegisteredHandler> stopHandlers() {
		List<RegisteredHandler> stopped = List.copyOf(this.handlers.values());
		stopped.forEach(RegisteredHandler::stop);
		return stopped;
	}

	public synchronized MessageStatistics statistics() {
		LinkLayer last = this.last;
		return new MessageStatistics(this.droppedBefore + ((last != null) ? last.droppedMessages() : 0));
	}

}
