package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.LogText;
import io.macula.gossip.support.Mocks;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.Standalone;
import io.macula.gossip.support.WarningSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.unit.DataSize;

/**
 * One channel to the trusted nodes. Each channel has its own queues and thread, so a
 * blocked event listener delays no cache eviction. Thread-safe.
 */
public final class Broadcast implements WarningSource, ApplicationContextAware, SmartLifecycle, DisposableBean {

	private static final int ENVELOPE_BYTES = 8 * 1024;

	private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

	private final GossipClusterService cluster;

	private final Channel channel;

	private final ChannelPolicy policy;

	private final int maxPayloadBytes;

	private final BatchFormat format;

	private final Destinations destinations;

	private final SenderTrust trust;

	private final Statistics statistics = new Statistics();

	private final OwnedThreads threads = new OwnedThreads();

	/**
	 * Until the channel is in use, this thread exits when it is idle.
	 */
	private final ThreadPoolExecutor thread;

	private final AtomicBoolean threadsStarted = new AtomicBoolean();

	private volatile BooleanSupplier inUse = () -> true;

	private final ChannelTimer timer;

	private final CallbackQueue callbacks;

	private final Joining joining;

	private final EventOrder order;

	private final LostSenders lostSenders;

	private final long stream = Outbox.newStream();

	private volatile @Nullable Receiver receiver;

	private volatile @Nullable Inbox inbox;

	/**
	 * The {@link System#nanoTime()} at which the application began to create its beans.
	 */
	private volatile long startedAt = System.nanoTime();

	private volatile boolean running;

	private volatile boolean stopsLate;

	private volatile boolean refusing;

	public Broadcast(GossipClusterService cluster, Channel channel, ChannelPolicy policy,
			@Nullable GossipMessageConverter converter, DataSize maxMessageSize) {
		this.cluster = cluster;
		this.channel = channel;
		this.policy = policy;
		this.maxPayloadBytes = (int) Math.min(Item.MAX_PAYLOAD_BYTES, maxMessageSize.toBytes() - ENVELOPE_BYTES);
		this.format = new BatchFormat(converter);
		this.timer = new ChannelTimer(channel);
		BatchSender sender = new BatchSender(cluster, channel.process(), this.format);
		boolean counts = policy.has(ChannelPolicy.Option.COUNTS_EARLIER_ITEMS);
		this.order = new EventOrder(cluster, new SendQueue(this.timer, this.statistics), this::arrivedAt);
		this.lostSenders = new LostSenders(cluster, counts, this::mayHaveMissed);
		this.destinations = new Destinations(cluster, (node) -> new Outbox(node, counts ? this.stream : Outbox
			.newStream(), sender, this.timer, System::nanoTime), counts, () -> this.statistics.warn("early", "",
					"Too much was published on the channel '%s' while this node is joining. Nodes that connect later miss the rest, and are told so. Wait for a future every few hundred events."
						.formatted(channel.label())));
		this.joining = new Joining(cluster, this.destinations, this.timer, () -> this.statistics.warn("unjoined", "",
				"This node's %s reached no other node, because none of its peers has responded. Check macula.gossip.peers. If this node may run alone, list it there too."
					.formatted(policy.items())));
		this.callbacks = new CallbackQueue(channel, this.timer, this::retrying, this.statistics);
		this.trust = new SenderTrust(cluster);
		this.thread = this.threads.pool("gossip-broadcast-" + channel.label() + "-", 1);
		this.thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
	}

	private Executor retrying(Executor executor) {
		return ServiceInternals.of(this.cluster).retrying(executor);
	}

	/**
	 * Start no threads with the application, unless it is known to use this channel. The
	 * caller calls {@link #startThreads()} on the first use.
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
		this.thread.allowCoreThreadTimeOut(false);
		try {
			for (Executor executor : List.of(this.thread, this.timer.thread(), this.callbacks.thread())) {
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
		Mocks.messengerOf(this.cluster).ifPresent((messenger) -> {
			Inbox inbox = new Inbox(receiver, retrying(this.thread), this.statistics,
					ServiceInternals.of(this.cluster).watchListeners("cluster " + this.policy.items()), this.startedAt);
			this.receiver = receiver;
			this.inbox = inbox;
			messenger.register(this.channel.process(), new BatchHandler(this.channel, this.format, this.trust, inbox,
					this.statistics, () -> this.refusing));
		});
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
		Receipt receipt = new Receipt(this.statistics);
		Joining.Hold hold = this.joining.hold();
		this.order.offer(item, audience,
				(ordered) -> this.destinations.offer(PackedItem.of(ordered), audience, receipt, hold)
					.forEach(Outbox::send));
		if (hold != Joining.Hold.NO) {
			this.joining.held();
		}
		else {
			this.joining.warnIfNoPeerResponded();
		}
		CompletableFuture<Receipt> result = receipt.seal();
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
		this.joining.end();
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster) ? this.statistics.limitations() : List.of();
	}

	/**
	 * Ask the other nodes to confirm what was sent, because somebody waits for an
	 * outcome. Otherwise that happens within 10 ms. Does not block.
	 */
	public void confirmSoon() {
		this.destinations.connected().forEach(Outbox::confirmSoon);
	}

	private boolean hasLeft() {
		return !this.cluster.isRunning() && !isStandalone()
				&& Mocks.statusOf(this.cluster)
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
		Inbox inbox = this.inbox;
		NodeName self = this.cluster.getNodeName();
		if (inbox == null || this.thread.isShutdown()) {
			handler.run();
		}
		else if (!inbox.acceptOwn(self, item, handler)) {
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
		if (this.destinations.includesBeamReceiver(audience)) {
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
		return this.destinations.count();
	}

	/**
	 * Return the position after the last item, on a channel with one audience that counts
	 * earlier items.
	 */
	public Position position(Audience audience) {
		return new Position(this.stream, count(), audience.application());
	}

	/**
	 * Return how many items wait for the receiver.
	 */
	public int waiting() {
		Inbox inbox = this.inbox;
		return (inbox != null) ? inbox.waiting() : 0;
	}

	public GossipClusterService cluster() {
		return this.cluster;
	}

	public Statistics statistics() {
		return this.statistics;
	}

	public boolean isStandalone() {
		return Standalone.isActive(this.cluster);
	}

	public boolean isOpenCluster() {
		return this.trust.isOpenCluster();
	}

	/**
	 * Wait until the receiver has been handed all that is queued.
	 */
	public void awaitIdle(Duration timeout) throws InterruptedException {
		Inbox inbox = this.inbox;
		Receiver receiver = this.receiver;
		if (inbox != null && receiver != null && !this.threads.includesCurrent()) {
			long deadline = System.nanoTime() + timeout.toNanos();
			inbox.awaitIdle(deadline);
			receiver.awaitIdle(deadline);
			this.callbacks.awaitIdle(deadline);
		}
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		for (ApplicationContext each = context; each != null; each = each.getParent()) {
			long uptime = Math.max(0, System.currentTimeMillis() - each.getStartupDate());
			long startedAt = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(uptime);
			this.startedAt = (startedAt - this.startedAt < 0) ? startedAt : this.startedAt;
		}
		ServiceInternals.of(this.cluster).observe(context, this::membershipChanged);
	}

	/**
	 * A node that joined before its channel was open learns what it missed once it is
	 * ready.
	 */
	private void membershipChanged(ApplicationEvent event) {
		if (event instanceof GossipEvent up && (up instanceof NodeUpEvent || up instanceof NodeMetadataEvent)) {
			this.lostSenders.up(up.getNode());
		}
		if (event instanceof NodeUpEvent || event instanceof NodeMetadataEvent || event instanceof NodeReadinessEvent) {
			this.destinations.connected().forEach(Outbox::send);
		}
		else if (event instanceof NodeDownEvent down) {
			this.destinations.down(down.getNode(), down.getReason() == NodeDownReason.UNRESPONSIVE);
			Inbox inbox = this.inbox;
			if (inbox != null && this.running && this.policy.has(ChannelPolicy.Option.REPORTS_DISCONNECTS)
					&& ServiceInternals.of(this.cluster).departureOf(down).trust() == Departure.Trust.TRUSTED) {
				inbox.disconnected(down.getNode());
			}
			this.lostSenders.down(down);
		}
	}

	private void mayHaveMissed(NodeName sender) {
		Inbox inbox = this.inbox;
		if (inbox != null && this.running) {
			inbox.mayHaveMissed(sender);
		}
	}

	private long arrivedAt() {
		Inbox inbox = this.inbox;
		return (inbox != null) ? inbox.arrivedAt() : System.nanoTime();
	}

	@Override
	public void start() {
		this.running = true;
		this.refusing = false;
		this.joining.start();
		if (this.inUse.getAsBoolean()) {
			startThreads();
		}
	}

	/**
	 * Ignore the stop that Spring requests in this bean's phase. The caller calls
	 * {@link #stop()} just before the node leaves.
	 */
	public void stopLate() {
		this.stopsLate = true;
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
		if (!this.joining.await()) {
			this.statistics.warn("unjoined", "",
					"Leaving before this node has found the others; what it published on the channel '%s' may be lost."
						.formatted(this.channel.label()));
		}
		this.joining.stop();
		this.running = false;
		this.refusing = this.policy.has(ChannelPolicy.Option.MATTERS_AT_SHUTDOWN) && this.stopsLate;
		Receiver receiver = this.receiver;
		if (receiver != null && this.cluster.isRunning()) {
			receiver.stopping();
		}
		try {
			flush(System.nanoTime() + FLUSH_TIMEOUT.toNanos());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void flush(long deadline) throws InterruptedException {
		for (Outbox outbox : this.destinations.connected()) {
			if (!outbox.awaitEmpty(deadline)) {
				this.statistics.warn("unsent", outbox.node().value(),
						"Leaving although %s has not confirmed this node's last items on the channel '%s'; they may be lost."
							.formatted(outbox.node(), this.channel.label()));
			}
		}
		awaitIdle(Duration.ofNanos(deadline - System.nanoTime()));
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Stop just before the node leaves, so that what was published is still sent.
	 */
	@Override
	public int getPhase() {
		return this.cluster.getPhase() + 1;
	}

	@Override
	public void destroy() {
		Inbox inbox = this.inbox;
		if (inbox != null) {
			this.cluster.getMessenger().unregister(this.channel.process());
			int dropped = inbox.discard();
			if (dropped > 0 && this.policy.has(ChannelPolicy.Option.MATTERS_AT_SHUTDOWN)) {
				this.statistics.warn("dropped", "",
						"Dropped %d received %s at shutdown, because a listener was still busy. Move slow work out of the listeners."
							.formatted(dropped, this.policy.items()));
			}
		}
		this.joining.end();
		this.timer.close();
		this.callbacks.close();
		this.threads.shutDown(this.thread);
	}

}
