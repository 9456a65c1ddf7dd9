package io.macula.gossip.broadcast.receive;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.Batch;
import io.macula.gossip.broadcast.wire.SequenceRanges;
import io.macula.gossip.concurrent.SerialQueue;
import io.macula.gossip.concurrent.SizedBacklog;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.support.logging.ListenerWatch;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Queues the received items, and passes them to a {@link Receiver} on the channel's
 * thread. A gap in a sender's numbers is reported as missed items. A batch is confirmed
 * once it is queued, so a slow listener delays its senders only when the queue is full.
 * Thread-safe.
 */
final class Inbox {

	private static final Log logger = LogFactory.getLog(Channel.LOGGER);

	private static final int MAX_SENDERS = 4096;

	private final Receiver receiver;

	private final Statistics statistics;

	private final ListenerWatch watch;

	private final Map<NodeName, Sender> senders = new LinkedHashMap<>(16, 0.75f, true);

	private final Sender own = new Sender(0, 0);

	private final SizedBacklog<Task> backlog = new SizedBacklog<>(Task::size, Inbox::fits);

	private final SerialQueue<Task> queue;

	/**
	 * The nodes whose departure is queued. A node that flaps is queued once.
	 */
	private final Set<NodeName> departures = new HashSet<>();

	/**
	 * The nodes for which a call of {@link Receiver#mayHaveMissed} is queued.
	 */
	private final Set<NodeName> uncounted = new HashSet<>();

	/**
	 * The {@link System#nanoTime()} after which the application has loaded its state.
	 */
	private long loadedAt;

	/** Runs the report of what was missed during the start. */
	private final Executor afterJoining;

	private boolean reportingStart;

	/**
	 * When the item arrived that the receiver is handling. Used by the channel's thread.
	 */
	private long arrivedAt;

	/**
	 * How many tasks the queue had consumed when a wait for room last timed out.
	 */
	private volatile long blockedAt = -1;

	Inbox(Receiver receiver, Executor thread, Statistics statistics, ListenerWatch watch, long startedAt,
			Executor afterJoining) {
		this.loadedAt = startedAt;
		this.afterJoining = afterJoining;
		this.watch = watch;
		this.receiver = receiver;
		this.queue = new SerialQueue<>(thread, this.backlog, this::run);
		this.statistics = statistics;
	}

	/**
	 * Queue a batch, waiting briefly for room.
	 * @return how many of its first items were queued
	 */
	int accept(NodeName node, Batch batch) throws InterruptedException {
		long now = System.nanoTime();
		Sender sender = begin(node, batch, now);
		long deadline = now + Batch.ROOM_TIMEOUT.toNanos();
		int accepted = 0;
		while (accepted < batch.entries().size()) {
			Batch.Entry entry = batch.entries().get(accepted);
			if (tryAdd(node, sender, entry, now)) {
				accepted++;
			}
			else if (!awaitRoom(entry.item().size(), deadline)) {
				break;
			}
		}
		finish(node, sender, batch, accepted);
		return accepted;
	}

	private synchronized boolean tryAdd(NodeName node, Sender sender, Batch.Entry entry, long now) {
		boolean room = hasRoom(entry.item().size());
		if (room) {
			add(node, sender, entry, now);
		}
		return room;
	}

	/**
	 * Queue a batch if all of it fits.
	 */
	synchronized boolean tryAccept(NodeName node, Batch batch) {
		if (!hasRoom(batch.entries().stream().mapToLong((entry) -> entry.item().size()).sum())) {
			return false;
		}
		long now = System.nanoTime();
		Sender sender = begin(node, batch, now);
		batch.entries().forEach((entry) -> add(node, sender, entry, now));
		finish(node, sender, batch, batch.entries().size());
		return true;
	}

	/**
	 * Return the state of a batch's sender, and report the items that it published before
	 * it was connected. Those from before this application's start are no loss, because
	 * the state that the application has loaded is newer.
	 */
	private synchronized Sender begin(NodeName node, Batch batch, long now) {
		if (batch.earlierAge() != Batch.NONE && batch.earlierAge() <= TimeUnit.NANOSECONDS.toMillis(now - this.loadedAt)
				&& !this.reportingStart) {
			this.reportingStart = true;
			this.afterJoining.execute(() -> add(0, () -> reportStart(node)));
		}
		return sender(node, batch);
	}

	private void reportStart(NodeName node) {
		synchronized (this) {
			this.reportingStart = false;
			this.loadedAt = System.nanoTime();
		}
		this.receiver.missedWhileStarting(node);
	}

	private void add(NodeName node, Sender sender, Batch.Entry entry, long now) {
		if (sender.stream != 0) {
			missed(node, sender, entry.sequence() - sender.last - 1);
			sender.last = Math.max(sender.last, entry.sequence());
			sender.received.add(entry.sequence(), entry.sequence());
		}
		sender.gap = null;
		add(entry.item().size(), () -> {
			this.arrivedAt = now;
			this.receiver.received(node, entry.item());
		});
	}

	/**
	 * Return the {@link System#nanoTime()} at which the item arrived that the receiver is
	 * handling on this thread.
	 */
	long arrivedAt() {
		return this.arrivedAt;
	}

	private synchronized void finish(NodeName node, Sender sender, Batch batch, int accepted) {
		missed(node, sender, (batch.stream() == 0) ? batch.entries().size() - accepted : 0);
		missed(node, sender, batch.last() - sender.last);
		sender.last = Math.max(sender.last, batch.last());
		sender.received.removeUpTo(batch.confirmed());
		this.statistics.count(Statistics.Result.RECEIVED, accepted);
		if (this.receiver instanceof Receiver.Positioned positioned && sender.stream != 0) {
			long last = sender.last;
			add(0, () -> positioned.reached(node, sender.stream, last));
		}
	}

	/**
	 * Return the numbers of the sender's items that have been queued, for the
	 * confirmation of a batch.
	 */
	synchronized ListTerm received(NodeName node, Batch batch) {
		return sender(node, batch).received.toTerm();
	}

	/**
	 * Queue one of this node's own items, without waiting for room.
	 * @return {@code false} if the queue is full
	 */
	synchronized boolean acceptOwn(@Nullable NodeName self, Item item, Runnable handler) {
		if (hasRoom(item.size())) {
			this.own.gap = null;
			add(item.size(), handler);
			return true;
		}
		if (self != null) {
			missed(self, this.own, 1);
		}
		return false;
	}

	/**
	 * Empty the queue, because the listeners are being destroyed.
	 * @return how many items it held
	 */
	int discard() {
		return (int) this.queue.discard().stream().filter((task) -> task.size() > 0).count();
	}

	int waiting() {
		return this.queue.size();
	}

	synchronized void disconnected(GossipNode node) {
		if (this.departures.add(node.name())) {
			add(0, () -> {
				synchronized (this) {
					this.departures.remove(node.name());
				}
				this.receiver.disconnected(node);
			});
		}
	}

	synchronized void mayHaveMissed(NodeName node) {
		if (this.uncounted.add(node)) {
			add(0, () -> {
				synchronized (this) {
					this.uncounted.remove(node);
				}
				this.receiver.mayHaveMissed(node);
			});
		}
	}

	void awaitIdle(long deadline) throws InterruptedException {
		this.queue.awaitIdle(deadline);
	}

	private Sender sender(NodeName node, Batch batch) {
		Sender sender = this.senders.get(node);
		if (sender == null || sender.stream != batch.stream()) {
			sender = new Sender(batch.stream(), batch.confirmed());
			this.senders.put(node, sender);
			if (this.senders.size() > MAX_SENDERS) {
				this.senders.remove(this.senders.keySet().iterator().next());
			}
		}
		return sender;
	}

	private static boolean fits(long queued, long size) {
		return queued + size <= Channel.MAX_QUEUE_BYTES;
	}

	/**
	 * Under this object's lock, the room stays free until the caller takes it.
	 */
	private boolean hasRoom(long size) {
		return fits(this.backlog.bytes(), size);
	}

	/**
	 * After a timeout, nobody waits again until the receiver has made progress.
	 */
	private boolean awaitRoom(int size, long deadline) throws InterruptedException {
		if (size > Channel.MAX_QUEUE_BYTES || this.blockedAt == this.queue.consumed()) {
			return false;
		}
		boolean room = this.queue.await(() -> hasRoom(size), deadline);
		if (!room) {
			this.blockedAt = this.queue.consumed();
		}
		return room;
	}

	/**
	 * Report a gap. Gaps in a row are added up, so they take no more room in a full
	 * queue.
	 */
	private void missed(NodeName node, Sender sender, long count) {
		if (count <= 0) {
			return;
		}
		this.statistics.count(Statistics.Result.MISSED, count);
		if (sender.gap != null && sender.gap.getAndUpdate((before) -> (before > 0) ? before + count : 0) > 0) {
			return;
		}
		AtomicLong gap = new AtomicLong(count);
		sender.gap = gap;
		add(0, () -> this.receiver.missed(node, gap.getAndSet(0)));
	}

	private void add(int size, Runnable action) {
		this.queue.offer(new Task(size, action));
	}

	private void run(Task task) {
		try {
			this.watch.run(task.action());
		}
		catch (Throwable ex) {
			logger.error("A listener of a cluster event failed", LogText.sanitizeMessages(ex));
		}
	}

	private record Task(int size, Runnable action) {
	}

	/**
	 * The numbering of one sender's items.
	 */
	private static final class Sender {

		private final long stream;

		private final SequenceRanges received = new SequenceRanges();

		private long last;

		/**
		 * The size of the gap, if the report of one is this sender's last task in the
		 * queue; 0 once that has run.
		 */
		private @Nullable AtomicLong gap;

		Sender(long stream, long last) {
			this.stream = stream;
			this.last = last;
		}

	}

}
