package io.macula.gossip.cache.eviction;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the evictions of one call of a reactive method until its subscriber's transaction
 * has ended. Thread-safe.
 */
public final class ReactiveEvictions {

	private final List<Runnable> held = new ArrayList<>();

	private boolean subscribed;

	private int transactions;

	void add(Runnable send) {
		synchronized (this) {
			if (!this.subscribed || this.transactions > 0) {
				this.held.add(send);
				return;
			}
		}
		send.run();
	}

	/**
	 * The result has a subscriber, such as a retry.
	 * @return runs when its transaction has ended
	 */
	public synchronized Runnable subscribed() {
		this.subscribed = true;
		this.transactions++;
		return this::ended;
	}

	/**
	 * Send the evictions, and keep them for the end of the transaction too.
	 */
	public void sendEarly() {
		List<Runnable> sends;
		synchronized (this) {
			sends = List.copyOf(this.held);
		}
		sends.forEach(Runnable::run);
	}

	/**
	 * An eviction may be another subscriber's, so it is kept until the last one ends.
	 */
	private void ended() {
		List<Runnable> sends;
		synchronized (this) {
			sends = List.copyOf(this.held);
			if (--this.transactions == 0) {
				this.held.clear();
			}
		}
		sends.forEach(Runnable::run);
	}

}
