package io.macula.gossip.broadcast;

import java.util.ArrayList;
import java.util.List;

/**
 * The events that wait for the end of one method, in order. Thread-safe.
 */
public final class DeferredSends {

	private final List<Runnable> sends = new ArrayList<>();

	private boolean released;

	/**
	 * Keep a send, or make it if the others have been released.
	 * @return whether it is the first that is kept
	 */
	synchronized boolean add(Runnable send) {
		if (this.released) {
			send.run();
			return false;
		}
		return this.sends.add(send) && this.sends.size() == 1;
	}

	/**
	 * Make the sends, and keep no further ones.
	 * @return whether there were any
	 */
	public synchronized boolean release() {
		List<Runnable> due = List.copyOf(this.sends);
		this.released = true;
		this.sends.clear();
		due.forEach(Runnable::run);
		return !due.isEmpty();
	}

}
