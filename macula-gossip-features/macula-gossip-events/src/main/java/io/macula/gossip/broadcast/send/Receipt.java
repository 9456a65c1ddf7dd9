package io.macula.gossip.broadcast.send;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;

/**
 * Records which nodes have confirmed one event or eviction, and which were unreachable.
 * Its future completes when every destination has an outcome, and gives the publisher its
 * result. Thread-safe.
 */
public final class Receipt {

	private final CompletableFuture<Receipt> done = new CompletableFuture<>();

	private final Statistics statistics;

	private final List<NodeName> delivered = new ArrayList<>();

	private final List<NodeName> unreachable = new ArrayList<>(0);

	/**
	 * The destinations that have no outcome yet, and one until all are known.
	 */
	private int open = 1;

	Receipt(Statistics statistics) {
		this.statistics = statistics;
	}

	public synchronized List<NodeName> delivered() {
		return List.copyOf(this.delivered);
	}

	public synchronized List<NodeName> unreachable() {
		return List.copyOf(this.unreachable);
	}

	synchronized void expect() {
		this.open++;
	}

	/**
	 * Return the receipt for a node that gets the item later: this one, unless it is
	 * complete.
	 */
	synchronized Receipt forAnotherNode() {
		if (this.open == 0) {
			return new Receipt(this.statistics);
		}
		this.open++;
		return this;
	}

	/**
	 * Record an outcome. The last one completes the receipt's future, so the caller must
	 * hold no lock once the receipt is sealed.
	 */
	void record(NodeName node, boolean confirmed) {
		synchronized (this) {
			(confirmed ? this.delivered : this.unreachable).add(node);
		}
		if (!confirmed) {
			this.statistics.count(Statistics.Result.UNREACHABLE, 1);
		}
		countDown();
	}

	/**
	 * There are no more destinations.
	 */
	CompletableFuture<Receipt> seal() {
		countDown();
		return this.done;
	}

	private void countDown() {
		boolean last;
		synchronized (this) {
			last = --this.open == 0;
		}
		if (last) {
			this.done.complete(this);
		}
	}

}
