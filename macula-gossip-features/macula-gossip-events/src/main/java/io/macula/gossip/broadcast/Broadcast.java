package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.order.EventOrder;
import io.macula.gossip.broadcast.order.Position;
import io.macula.gossip.broadcast.receive.ChannelReceiver;
import io.macula.gossip.broadcast.receive.Receiver;
import io.macula.gossip.broadcast.send.ChannelSender;
import io.macula.gossip.broadcast.send.Receipt;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.ShutdownParticipant;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.unit.DataSize;

/**
 * One channel, as a Spring bean. It joins a {@link ChannelSender} and a
 * {@link ChannelReceiver}, and flushes them before the node leaves. Each channel has its
 * own queues and threads, so a blocked event listener delays no cache eviction.
 * Thread-safe.
 */
public final class Broadcast
		implements WarningSource, ShutdownParticipant, ApplicationContextAware, SmartLifecycle, DisposableBean {

	private static final int ENVELOPE_BYTES = 8 * 1024;

	private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

	private final FeatureNode cluster;

	private final Channel channel;

	private final ChannelPolicy policy;

	private final int maxPayloadBytes;

	private final BatchFormat format;

	private final Statistics statistics = new Statistics();

	private final AtomicBoolean threadsStarted = new AtomicBoolean();

	private volatile BooleanSupplier inUse = () -> true;

	private final ChannelTimer timer;

	private final CallbackQueue callbacks;

	private final ChannelSender sender;

	private final ChannelReceiver receiver;

	private final EventOrder order;

	private volatile boolean stopsLate;

	public Broadcast(FeatureNode cluster, Channel channel, ChannelPolicy policy,
			@Nullable GossipMessageConverter converter, DataSize maxMessageSize) {
		this.cluster = cluster;
		this.channel = channel;
		this.policy = policy;
		this.maxPayloadBytes = (int) Math.min(Item.MAX_PAYLOAD_BYTES, maxMessageSize.toBytes() - ENVELOPE_BYTES);
		this.format = new BatchFormat(converter);
		this.timer = new ChannelTimer(channel);
		this.sender = new ChannelSender(cluster, channel, policy, this.format, this.timer, this.statistics);
		this.receiver = new ChannelReceiver(cluster, channel, policy, this.format, this.statistics, this.timer);
		this.order = new EventOrder(cluster.service(), this.timer, this.statistics, this.receiver::arrivedAt);
		this.callbacks = new CallbackQueue(channel, this.timer, this::retrying, this.statistics);
	}

	private Executor retrying(Executor executor) {
		return this.cluster.retrying(executor);
	}

	/**
	 * Start the threads at start-up only if the application is known to use this channel.
	 * Otherwise the caller calls {@link #startThreads()} on the first use.
	 */
	public void startThreadsOnlyIf(BooleanSupplier inUse) {
		this.inUse = inUse;
	}

	/**
	 * Start the channel's threads, which then stay. In a shortage of threads, they start
	 * as soon as they can.
	 */
	public void startThreads() {
		if (this.threadsStarted.get() || this.threadsStarted.getAndSet(true)) {
			return;
		}
		try {
			for (Executor executor : List.of(this.receiver.keepThread(), this.timer.thread(),
					this.callbacks.thread())) {
				retrying(executor).execute(() -> {
				});
			}
		}
		catch (RejectedExecutionException ex) {
			// The channel has been destroyed
		}
	}

	/**
	 * Begin to receive. Until then, senders find this node unreachable.
	 */
	public void open(Receiver receiver) {
		this.receiver.open(receiver);
	}

	/**
	 * Send an item to the other nodes of an audience, without blocking. While this node
	 * is joining, the item is also held for the nodes that connect later.
	 * @return completes when each node has queued the item or counts as unreachable;
	 * fails if this node has left the cluster. Its stages must not block; see
	 * {@link #callbacks()}.
	 */
	public CompletableFuture<Receipt> send(Item item, Audience audience) {
		checkSize(item);
		this.statistics.count(Statistics.Result.PUBLISHED, 1);
		CompletableFuture<Receipt> result = this.order.offer(item, audience,
				(ordered) -> this.sender.send(ordered, audience));
		if (hasLeft()) {
			String message = "%s was not sent, because this node has left the cluster. Finish such work in an executor bean or a SmartLifecycle, not in a destroy method."
				.formatted(describe(item));
			this.statistics.warn("left", item.name(), message);
			return CompletableFuture.failedFuture(new IllegalStateException(message));
		}
		return result;
	}

	/**
	 * Return the executor for completing a future that the application holds.
	 */
	public Executor callbacks() {
		return this.callbacks;
	}

	/**
	 * Hold no items for nodes that connect later, as on the test network.
	 */
	public void skipJoining() {
		this.sender.endJoining();
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster.service()) ? this.statistics.limitations() : List.of();
	}

	/**
	 * Ask the other nodes to confirm what was sent, because somebody waits for an
	 * outcome. Otherwise that happens within 10 ms. Does not block.
	 */
	public void confirmSoon() {
		this.sender.confirmSoon();
	}

	private boolean hasLeft() {
		return !this.cluster.service().isRunning() && !isStandalone()
				&& Optional.ofNullable(this.cluster.service().getStatus())
					.filter((status) -> status.lifecycle() == GossipStatus.Lifecycle.STOPPED)
					.isPresent();
	}

	private String describe(Item item) {
		return this.policy.subject().formatted(LogText.sanitize(item.name()));
	}

	/**
	 * Handle one of this node's own items on the channel's thread. If the queue is full,
	 * the item is reported as missed.
	 */
	public void handleLater(Item item, Runnable handler) {
		if (!this.receiver.handleLater(item, handler)) {
			this.statistics.warn("full", item.name(),
					"%s did not reach the local listeners, because their queue is full. Move slow work out of the listeners."
						.formatted(describe(item)));
		}
	}

	/**
	 * Check that an item can be sent.
	 * @throws IllegalArgumentException if it is too large
	 */
	public void checkSize(Item item) {
		if (item.payload().length > this.maxPayloadBytes) {
			throw new IllegalArgumentException(
					"The event '%s' has %d bytes, but the limit is %d. Send an identifier instead, and let the receivers load the data."
						.formatted(item.name(), item.payload().length, this.maxPayloadBytes));
		}
	}

	/**
	 * Check that the BEAM nodes of an audience can take an item.
	 * @throws IllegalArgumentException if it has a number that would be rounded
	 */
	public void checkForBeamNodes(Item item, Audience audience) {
		if (this.sender.includesBeamReceiver(audience)) {
			this.format.data(item);
		}
	}

	public Channel channel() {
		return this.channel;
	}

	public EventOrder order() {
		return this.order;
	}

	/**
	 * Return how many items have been sent.
	 */
	public long count() {
		return this.sender.count();
	}

	/**
	 * Return the position after the last item. The channel must have only one audience,
	 * and the option {@code COUNTS_EARLIER_ITEMS}.
	 */
	public Position position(Audience audience) {
		return new Position(this.sender.stream(), count(), audience.application());
	}

	/**
	 * Return how many items wait for the receiver.
	 */
	public int waiting() {
		return this.receiver.waiting();
	}

	public GossipClusterService cluster() {
		return this.cluster.service();
	}

	public FeatureNode node() {
		return this.cluster;
	}

	public Statistics statistics() {
		return this.statistics;
	}

	public boolean isStandalone() {
		return this.cluster.isStandalone();
	}

	public boolean isOpenCluster() {
		return this.receiver.isOpenCluster();
	}

	/**
	 * Wait until the receiver has been handed all that is queued.
	 */
	public void awaitIdle(Duration timeout) throws InterruptedException {
		long deadline = System.nanoTime() + timeout.toNanos();
		if (this.receiver.awaitIdle(deadline)) {
			this.callbacks.awaitIdle(deadline);
		}
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.receiver.startedWith(context);
		this.cluster.observe(context, (event) -> {
			this.sender.membershipChanged(event);
			this.receiver.membershipChanged(event);
		});
	}

	@Override
	public void start() {
		this.receiver.start();
		this.sender.start();
		if (this.inUse.getAsBoolean()) {
			startThreads();
		}
	}

	@Override
	public Stage shutdownStage() {
		return Stage.SENDING;
	}

	/**
	 * Ignore the stop that Spring requests in this bean's phase.
	 */
	@Override
	public @Nullable Runnable takeOver(GossipClusterService service) {
		if (service != cluster()) {
			return null;
		}
		this.stopsLate = true;
		return this::stop;
	}

	@Override
	public void stop(Runnable callback) {
		if (!this.stopsLate) {
			stop();
		}
		callback.run();
	}

	@Override
	public void stop() {
		this.order.flush();
		this.sender.finishJoining();
		this.receiver.stop(this.stopsLate);
		try {
			long deadline = System.nanoTime() + FLUSH_TIMEOUT.toNanos();
			this.sender.flush(deadline);
			awaitIdle(Duration.ofNanos(deadline - System.nanoTime()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public boolean isRunning() {
		return this.receiver.isRunning();
	}

	/**
	 * Stop just before the node leaves, so that what was published is still sent.
	 */
	@Override
	public int getPhase() {
		return this.cluster.service().getPhase() + 1;
	}

	@Override
	public void destroy() {
		this.receiver.discard();
		this.sender.endJoining();
		this.timer.close();
		this.callbacks.close();
		this.receiver.close();
	}

}
