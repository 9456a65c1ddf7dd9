package io.macula.gossip.service.dispatch;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.etf.Term;
import io.macula.gossip.message.AsyncResults;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.support.InlineMessageHandler;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Adapts an application's {@link GossipMessageHandler} to the {@link MessageHandler} that
 * links call. An instance is used until the service stops. After a restart,
 * {@code next()} supplies its replacement.
 * <p>
 * The application's handler gets one message at a time, even across a restart. If one
 * message takes longer than a minute, the others stop waiting for it.
 */
public final class RegisteredHandler implements MessageHandler {

	private static final Log logger = LogFactory.getLog(GossipClusterService.class);

	/**
	 * How long messages from new links wait for a message from previous links.
	 */
	private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final String cluster;

	private final String process;

	private final GossipMessageHandler handler;

	private final MessageCodec codec;

	private final MessageObserver observer;

	private final Supplier<MessageTrust> trust;

	private final HandlerLock lock;

	private volatile boolean stopped;

	RegisteredHandler(String cluster, String process, GossipMessageHandler handler, MessageCodec codec,
			MessageObserver observer, Supplier<MessageTrust> trust) {
		this(cluster, process, handler, codec, observer, trust, new HandlerLock(STUCK_NANOS));
	}

	private RegisteredHandler(String cluster, String process, GossipMessageHandler handler, MessageCodec codec,
			MessageObserver observer, Supplier<MessageTrust> trust, HandlerLock lock) {
		this.trust = trust;
		this.lock = lock;
		this.cluster = cluster;
		this.process = process;
		this.handler = handler;
		this.codec = codec;
		this.observer = observer;
	}

	/**
	 * Stop handling messages, including queued ones.
	 */
	void stop() {
		this.stopped = true;
	}

	/**
	 * Return the handler to use after the next start. Its first message waits for this
	 * handler's last message to complete.
	 */
	RegisteredHandler next() {
		return new RegisteredHandler(this.cluster, this.process, this.handler, this.codec, this.observer, this.trust,
				this.lock);
	}

	/**
	 * Wait for the messages that are being handled, except one whose handler calls this
	 * method.
	 * @param handlers the handlers, which have been stopped
	 * @param timeout the maximum total time to wait
	 * @return whether all handlers are idle
	 */
	public static boolean awaitIdle(List<RegisteredHandler> handlers, Duration timeout) {
		long begin = System.nanoTime();
		boolean ended = true;
		try {
			for (RegisteredHandler handler : handlers) {
				ended &= handler.lock.awaitIdle(timeout.toNanos() - (System.nanoTime() - begin));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			ended = false;
		}
		return ended;
	}

	@Override
	public boolean isStopped() {
		return this.stopped;
	}

	@Override
	public boolean accepts(NodeName sender, InetAddress address) {
		boolean accepted = this.trust.get().accepts(sender, address, this.process);
		if (!accepted && this.handler instanceof InlineMessageHandler inline) {
			inline.refused();
		}
		return accepted;
	}

	@Override
	public void runBatch(Runnable messages) {
		ReentrantLock taken = this.lock.acquire(() -> logger.warn(
				"The handler of '%s' has been processing one message for a minute; other messages no longer wait for it"
					.formatted(this.process)));
		try {
			messages.run();
		}
		finally {
			this.lock.release(taken);
		}
	}

	@Override
	public void dropped(NodeName sender, String why) {
		if (this.handler instanceof InlineMessageHandler inline) {
			inline.dropped(sender, why);
		}
	}

	@Override
	public @Nullable Term tryHandle(Message message) {
		if (!(this.handler instanceof InlineMessageHandler inline)) {
			return null;
		}
		Object response = inline
			.tryHandle(this.codec.received(message.node(), message.kind() == Message.Kind.CALL, message.body()));
		return (response != null) ? this.codec.writeResponse(response, message.typed()) : null;
	}

	@Override
	public @Nullable Term handle(Message message) throws Exception {
		GossipMessage taken = this.codec.received(message.node(), message.kind() == Message.Kind.CALL, message.body());
		try {
			return this.observer.handle(this.cluster, this.process, taken, () -> {
				Object response = AsyncResults.await(this.handler.handle(taken));
				// Encode the result only for a call: otherwise it is unused and may not
				// be encodable
				return this.codec.writeResponse((taken.call()) ? response : null, message.typed());
			});
		}
		finally {
			this.lock.handled();
		}
	}

}
