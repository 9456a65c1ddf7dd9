package io.macula.gossip.service.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.multicast.AnnouncementChannel;

/**
 * A dedicated thread that passes datagrams from the channel to the receiver until it is
 * closed.
 */
final class ReceivingThread implements Runnable {

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

	private final ByteBuffer buffer = ByteBuffer.allocate(AnnouncementFormat.MAX_BYTES);

	private final AnnouncementChannel channel;

	private final AnnouncementReceiver receiver;

	private final Duration receiveTimeout;

	private final Thread thread;

	private volatile boolean closed;

	/**
	 * Create the thread without starting it.
	 * @param channel the source of datagrams
	 * @param receiver handles the datagrams, and is notified at the end of each receive
	 * round
	 * @param receiveTimeout how long a round waits if no datagram arrives
	 * @param name name of the thread
	 */
	ReceivingThread(AnnouncementChannel channel, AnnouncementReceiver receiver, Duration receiveTimeout, String name) {
		this.channel = channel;
		this.receiver = receiver;
		this.receiveTimeout = receiveTimeout;
		this.thread = OwnedThreads.platformDaemon(name, this);
	}

	void start() {
		this.thread.start();
	}

	/**
	 * Stop receiving, and wait briefly for the thread to end. Returns anyway if the
	 * thread is blocked.
	 */
	void close() {
		this.closed = true;
		this.channel.wakeUp();
		LockSupport.unpark(this.thread);
		try {
			this.thread.join(PAUSE_AFTER_FAILURE.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void run() {
		while (!this.closed) {
			// Clear the interrupt flag, because a selector does not block an interrupted
			// thread
			Thread.interrupted();
			try {
				IOException failure = this.channel.receive(this.buffer, this.receiveTimeout, this.receiver);
				if (failure != null) {
					this.receiver.receiveFailed(failure);
				}
				this.receiver.roundEnded();
			}
			catch (ClosedChannelException ex) {
				return;
			}
			catch (IOException | RuntimeException | Error ex) {
				reportFailure(ex);
				LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
			}
		}
	}

	private void reportFailure(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		try {
			this.receiver.receiveFailed(failure);
		}
		catch (RuntimeException | Error ex) {
			// The same fault may break logging, and this thread must keep running
		}
	}

}
