package io.macula.gossip.distribution.process;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.MessageHandler;
import org.jspecify.annotations.Nullable;

/**
 * A bounded message queue with a name and a process number, which other nodes see as an
 * Erlang process. The executor handles its messages one at a time. Thread-safe; posting
 * never blocks.
 */
public final class Mailbox {

	private final String name;

	private final long process;

	private final MessageHandler handler;

	private final Executor executor;

	private final int capacity;

	private final DroppedMessages drops;

	private final HandlerFailures failures;

	private final Queue<Delivery> deliveries = new ArrayDeque<>();

	private boolean running;

	/**
	 * The number of messages dropped since the queue was last half empty.
	 */
	private long dropped;

	public Mailbox(String name, long process, MessageHandler handler, Executor executor, int capacity,
			DroppedMessages drops) {
		this.name = name;
		this.process = process;
		this.handler = handler;
		this.executor = executor;
		this.capacity = capacity;
		this.drops = drops;
		this.failures = new HandlerFailures(name);
	}

	String name() {
		return this.name;
	}

	public long process() {
		return this.process;
	}

	MessageHandler handler() {
		return this.handler;
	}

	/**
	 * Return the log for the handler's failures.
	 * @return the log
	 */
	HandlerFailures failures() {
		return this.failures;
	}

	/**
	 * Queue a message, or drop it if the queue is full or the executor rejects the task.
	 * @param from the sending node
	 * @param delivery the callbacks that deliver or drop it
	 */
	void post(NodeName from, Delivery delivery) {
		boolean room;
		boolean start;
		synchronized (this.deliveries) {
			room = this.deliveries.size() < this.capacity && this.deliveries.add(delivery);
			start = room && !this.running;
			this.running |= start;
			if (!room) {
				count(from, 1);
			}
		}
		if (!room) {
			delivery.drop();
		}
		else if (start) {
			start(from);
		}
	}

	/**
	 * Return whether no message is queued or being handled.
	 */
	boolean isIdle() {
		synchronized (this.deliveries) {
			return !this.running;
		}
	}

	private void start(NodeName from) {
		try {
			this.executor.execute(() -> this.handler.runBatch(this::deliverAll));
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			ThreadFaults.recordIfError(ex);
			// The executor is shut down, or no more threads can be created
			List<Delivery> lost;
			synchronized (this.deliveries) {
				this.running = false;
				lost = new ArrayList<>(this.deliveries);
				this.deliveries.clear();
				count(from, lost.size());
			}
			lost.forEach(Delivery::drop);
		}
	}

	private void count(NodeName from, long number) {
		this.drops.count(number);
		if (this.dropped == 0 && number > 0) {
			this.drops.began(this.name, this.deliveries.size(), from);
		}
		this.dropped += number;
	}

	/**
	 * Report the number of dropped messages that have not been reported yet, if any.
	 */
	public void reportDropped() {
		synchronized (this.deliveries) {
			if (this.dropped > 0) {
				this.drops.ended(this.name, this.dropped);
				this.dropped = 0;
			}
		}
	}

	private void deliverAll() {
		for (Delivery delivery = next(); delivery != null; delivery = next()) {
			try {
				delivery.deliver();
			}
			catch (RuntimeException | Error ex) {
				ThreadFaults.recordIfError(ex);
				// Even logging the handler's failure failed, so nothing can be reported
			}
		}
	}

	private @Nullable Delivery next() {
		synchronized (this.deliveries) {
			if (this.deliveries.size() <= this.capacity / 2 + 1) {
				reportDropped();
			}
			Delivery delivery = this.deliveries.poll();
			this.running = delivery != null;
			return delivery;
		}
	}

	/**
	 * The two possible outcomes of a posted message.
	 */
	interface Delivery {

		/**
		 * Deliver the message. Called on the executor.
		 */
		void deliver();

		/**
		 * Discard the message. Called on the posting thread.
		 */
		void drop();

	}

}
