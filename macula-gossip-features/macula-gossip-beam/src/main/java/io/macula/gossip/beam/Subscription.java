package io.macula.gossip.beam;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.concurrent.LogThrottle;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.SerialQueue;
import io.macula.gossip.concurrent.SizedBacklog;
import io.macula.gossip.etf.Term;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;

/**
 * One listener, with a bounded queue and a thread of its own, so that a slow listener
 * delays no other. Thread-safe.
 */
final class Subscription {

	private static final Log logger = LogFactory.getLog(PhoenixPubSub.class);

	/** Beyond this backlog, messages wait in their encoded form. */
	private static final long MAX_DECODED_BYTES = 1024 * 1024;

	private final String pattern;

	private final String event;

	private final ResolvableType parameter;

	private final Consumer<@Nullable Object> listener;

	private final ElixirReader values;

	private final Statistics statistics;

	private final OwnedThreads threads = new OwnedThreads();

	private final ThreadPoolExecutor thread = this.threads.single("gossip-phoenix-listener-");

	private final LogThrottle failures = new LogThrottle(10, Duration.ofSeconds(1), System.nanoTime());

	private final AtomicBoolean explained = new AtomicBoolean();

	private final SizedBacklog<Queued> backlog;

	private final SerialQueue<Queued> queue;

	Subscription(String pattern, String event, ResolvableType parameter, Consumer<@Nullable Object> listener,
			ElixirReader values, Statistics statistics, QueueMemory memory) {
		this.backlog = new SizedBacklog<>(Queued::size, memory);
		this.queue = new SerialQueue<>(this.thread, this.backlog,
				(queued) -> deliver(queued.topic(), queued.envelope().get()));
		this.pattern = pattern;
		this.event = event;
		this.parameter = parameter;
		this.listener = listener;
		this.values = values;
		this.statistics = statistics;
	}

	void start() {
		OwnedThreads.keep(this.thread);
	}

	boolean matches(String topic) {
		return this.pattern.endsWith("*") ? topic.regionMatches(0, this.pattern, 0, this.pattern.length() - 1)
				: topic.equals(this.pattern);
	}

	/**
	 * Queue a message unless it has another event. Does not block.
	 */
	void offer(String topic, Term message) {
		Envelope envelope = open(message);
		if (!this.event.isEmpty() && !this.event.equals(envelope.event())) {
			explainUnlessAnotherEvent(envelope);
			return;
		}
		long size = topic.length() + envelope.size();
		if (this.backlog.bytes() + size <= MAX_DECODED_BYTES) {
			enqueue(topic, size, () -> envelope);
		}
		else {
			EncodedTerm encoded = EncodedTerm.of(message);
			enqueue(topic, topic.length() + encoded.size(), () -> open(encoded.decode()));
		}
	}

	private Envelope open(Term message) {
		return this.event.isEmpty() ? Envelope.open(message) : Envelope.openForEvent(message);
	}

	private void enqueue(String topic, long size, Supplier<Envelope> envelope) {
		if (this.queue.offer(new Queued(topic, size, envelope))) {
			this.statistics.count(Statistics.Result.RECEIVED, 1);
		}
		else {
			this.statistics.discarded(Statistics.Result.MISSED, this.pattern,
					"Dropping Phoenix broadcasts on '%s', because the listener's queue is full at %d KiB. The meter macula.gossip.broadcasts counts them. Broadcast less at once, or make the listener faster."
						.formatted(this.pattern, this.backlog.bytes() / 1024));
		}
	}

	private void explainUnlessAnotherEvent(Envelope envelope) {
		if (!envelope.hasEvent() && this.explained.compareAndSet(false, true)) {
			logger.warn(
					"The @PhoenixListener for the event '%s' on '%s' skips messages without an event, such as %s. It receives {:event, payload}, {Module, :event, payload} and channel broadcasts. For other messages, remove the event and declare a Term."
						.formatted(this.event, this.pattern, LogText.sanitize(envelope.message().toString(100))));
		}
	}

	private void deliver(String topic, Envelope envelope) {
		Object argument;
		try {
			argument = convert(topic, envelope);
		}
		catch (RuntimeException | StackOverflowError | LinkageError ex) {
			this.statistics.discarded(Statistics.Result.UNREADABLE, this.pattern + " " + envelope.event(),
					"Ignoring Phoenix broadcasts on '%s' that cannot be converted to %s: %s"
						.formatted(LogText.sanitize(topic), this.parameter, LogText.sanitize(LogText.messageOf(ex))));
			return;
		}
		try {
			this.listener.accept(argument);
		}
		catch (Throwable ex) {
			long now = System.nanoTime();
			if (this.failures.allows(now)) {
				logger.error("The listener of '%s' failed%s".formatted(this.pattern, this.failures.acquire(now)),
						LogText.sanitizeMessages(ex));
			}
			else {
				this.failures.suppress();
			}
		}
	}

	private @Nullable Object convert(String topic, Envelope envelope) {
		if (this.parameter.toClass() == PhoenixMessage.class) {
			Type payload = this.parameter.hasUnresolvableGenerics() ? Object.class
					: this.parameter.getGeneric().getType();
			return new PhoenixMessage<>(topic, envelope.event(), this.values.read(envelope.payload(), payload));
		}
		// Without its tag, a deletion would look like any other change
		Assert.isTrue(!this.event.isEmpty() || envelope.event() == null || isTerm(),
				() -> "it has the event '%s'; name that in the annotation, or declare a PhoenixMessage"
					.formatted(envelope.event()));
		return this.values.read(isTerm() ? envelope.message() : envelope.payload(), this.parameter.getType());
	}

	private boolean isTerm() {
		return Term.class.isAssignableFrom(this.parameter.toClass());
	}

	void awaitIdle(long deadline) throws InterruptedException {
		this.queue.awaitIdle(deadline);
	}

	void close() {
		int dropped = this.queue.discard().size();
		if (dropped > 0) {
			this.statistics.count(Statistics.Result.MISSED, dropped);
			logger.warn("Dropped %d Phoenix broadcasts on '%s' at shutdown, because the listener was still busy"
				.formatted(dropped, this.pattern));
		}
		this.threads.shutDown(this.thread);
	}

	private record Queued(String topic, long size, Supplier<Envelope> envelope) {

	}

}
