package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * A thread pool on a virtual clock. Like Spring's scheduler, it gives a free thread to
 * the task with the earliest due time.
 */
final class SimulatedScheduler {

	private final Queue<Task> waiting = new PriorityQueue<>(
			Comparator.comparingLong(Task::at).thenComparingInt(Task::number));

	private final List<Task> running = new ArrayList<>();

	private final int threads;

	private int tasks;

	SimulatedScheduler(int threads) {
		this.threads = threads;
	}

	void schedule(long at, Runnable action) {
		this.waiting.add(new Task(at, this.tasks++, action));
	}

	/**
	 * Keep the current task's thread busy until the given time, and then run the given
	 * action.
	 */
	void occupy(long until, Runnable then) {
		this.running.add(new Task(until, this.tasks++, then));
	}

	void step(long now, boolean startsTasks) {
		for (int i = this.running.size() - 1; i >= 0; i--) {
			if (this.running.get(i).at() <= now) {
				this.running.remove(i).action().run();
			}
		}
		while (startsTasks && this.running.size() < this.threads && !this.waiting.isEmpty()
				&& this.waiting.peek().at() <= now) {
			this.waiting.remove().action().run();
		}
	}

	private record Task(long at, int number, Runnable action) {
	}

}
