package io.macula.gossip.broadcast.receive;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.Departure;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;

/**
 * The receiving half of a channel. It registers the channel's process, and owns the
 * {@link Inbox} and the thread that calls the {@link Receiver}. Thread-safe.
 */
public final class ChannelReceiver {

	private final FeatureNode cluster;

	private final Channel channel;

	private final ChannelPolicy policy;

	private final BatchFormat format;

	private final Statistics statistics;

	private final SenderTrust trust;

	private final LostSenders lostSenders;

	private final StartReport startReport;

	private final OwnedThreads threads = new OwnedThreads();

	/**
	 * Until the channel is in use, this thread exits when it is idle.
	 */
	private final ThreadPoolExecutor thread;

	private volatile @Nullable Receiver receiver;

	private volatile @Nullable Inbox inbox;

	/**
	 * The {@link System#nanoTime()} at which the application began to create its beans.
	 */
	private volatile long startedAt = System.nanoTime();

	private volatile boolean running;

	private volatile boolean refusing;

	public ChannelReceiver(FeatureNode cluster, Channel channel, ChannelPolicy policy, BatchFormat format,
			Statistics statistics, ChannelTimer timer) {
		this.startReport = new StartReport(() -> cluster.isFindingNodes(), timer);
		this.cluster = cluster;
		this.channel = channel;
		this.policy = policy;
		this.format = format;
		this.statistics = statistics;
		this.trust = new SenderTrust(cluster.service());
		this.lostSenders = new LostSenders(cluster, policy, this::mayHaveMissed);
		this.thread = this.threads.pool("gossip-broadcast-" + channel.label() + "-", 1);
	}

	/**
	 * Note when the application began to start. What was published before that is no
	 * loss.
	 */
	public void startedWith(ApplicationContext context) {
		for (ApplicationContext each = context; each != null; each = each.getParent()) {
			long uptime = Math.max(0, System.currentTimeMillis() - each.getStartupDate());
			long startedAt = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(uptime);
			this.startedAt = (startedAt - this.startedAt < 0) ? startedAt : this.startedAt;
		}
	}

	/**
	 * Begin to receive. Until then, senders find this node unreachable.
	 */
	public void open(Receiver receiver) {
		this.cluster.messenger().ifPresent((messenger) -> {
			Inbox inbox = new Inbox(receiver, this.cluster.retrying(this.thread), this.statistics,
					this.cluster.watchListeners("cluster " + this.policy.items()), this.startedAt,
					this.startReport::hold);
			this.receiver = receiver;
			this.inbox = inbox;
			messenger.register(this.channel.process(), new BatchHandler(this.channel, this.format, this.trust, inbox,
					this.statistics, () -> this.refusing));
		});
	}

	/**
	 * Let the thread stay once it has started, and return it.
	 */
	public Executor keepThread() {
		this.thread.allowCoreThreadTimeOut(false);
		return this.thread;
	}

	/**
	 * Handle one of this node's own items on the channel's thread.
	 * @return {@code false} if the queue is full, so that the item is reported as missed
	 */
	public boolean handleLater(Item item, Runnable handler) {
		Inbox inbox = this.inbox;
		if (inbox == null || this.thread.isShutdown()) {
			handler.run();
			return true;
		}
		return inbox.acceptOwn(this.cluster.service().getNodeName(), item, handler);
	}

	public void membershipChanged(ApplicationEvent event) {
		if (event instanceof GossipEvent up && (up instanceof NodeUpEvent || up instanceof NodeMetadataEvent)) {
			this.lostSenders.up(up.getNode());
		}
		else if (event instanceof NodeDownEvent down) {
			Inbox inbox = this.inbox;
			if (inbox != null && this.running && this.policy.has(ChannelPolicy.Option.REPORTS_DISCONNECTS)
					&& this.cluster.departureOf(down).trust() == Departure.Trust.TRUSTED) {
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

	/**
	 * Return the {@link System#nanoTime()} at which the item arrived that is being
	 * handled on this thread.
	 */
	public long arrivedAt() {
		Inbox inbox = this.inbox;
		return (inbox != null) ? inbox.arrivedAt() : System.nanoTime();
	}

	/**
	 * Return how many items wait for the receiver.
	 */
	public int waiting() {
		Inbox inbox = this.inbox;
		return (inbox != null) ? inbox.waiting() : 0;
	}

	public boolean isOpenCluster() {
		return this.trust.isOpenCluster();
	}

	/**
	 * Wait until the receiver has handled all that is queued.
	 * @param deadline when to give up, as a {@link System#nanoTime()}
	 * @return {@code false} if the channel is not open, or the receiver itself is the
	 * caller
	 */
	public boolean awaitIdle(long deadline) throws InterruptedException {
		Inbox inbox = this.inbox;
		Receiver receiver = this.receiver;
		if (inbox == null || receiver == null || this.threads.includesCurrent()) {
			return false;
		}
		this.startReport.release();
		inbox.awaitIdle(deadline);
		receiver.awaitIdle(deadline);
		return true;
	}

	public void start() {
		this.running = true;
		this.refusing = false;
	}

	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Report no further departures, and let the receiver send its last items.
	 * @param last whether the listeners are about to be destroyed
	 */
	public void stop(boolean last) {
		this.running = false;
		this.refusing = last && this.policy.has(ChannelPolicy.Option.MATTERS_AT_SHUTDOWN);
		Receiver receiver = this.receiver;
		if (receiver != null && this.cluster.service().isRunning()) {
			receiver.stopping();
		}
	}

	/**
	 * Stop receiving, and drop what is queued.
	 */
	public void discard() {
		Inbox inbox = this.inbox;
		if (inbox != null) {
			this.cluster.service().getMessenger().unregister(this.channel.process());
			int dropped = inbox.discard();
			if (dropped > 0 && this.policy.has(ChannelPolicy.Option.MATTERS_AT_SHUTDOWN)) {
				this.statistics.warn("dropped", "",
						"Dropped %d received %s at shutdown, because a listener was still busy. Move slow work out of the listeners."
							.formatted(dropped, this.policy.items()));
			}
		}
	}

	public void close() {
		this.threads.shutDown(this.thread);
	}

}
