package io.macula.gossip.distribution.link;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.epmd.EpmdListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to the {@link DistributionListener} on a single thread, in submission
 * order.
 */
public final class ListenerThread implements EpmdListener {

	private static final Log logger = LogFactory.getLog(ListenerThread.class);

	private static final long CLOSE_MILLIS = TimeUnit.SECONDS.toMillis(2);

	private static final Consumer<DistributionListener> END = (listener) -> {
	};

	private final BlockingQueue<Consumer<DistributionListener>> events = new LinkedBlockingQueue<>();

	private final DistributionListener listener;

	private @Nullable Thread thread;

	public ListenerThread(DistributionListener listener) {
		this.listener = listener;
	}

	public void start(OwnedThreads threads, String name) {
		this.thread = threads.create(name, this::run);
		this.thread.start();
	}

	/**
	 * Queue an event for the listener without blocking.
	 * @param event the callback to invoke on the listener
	 */
	public void submit(Consumer<DistributionListener> event) {
		this.events.add(event);
	}

	/**
	 * Queue a link-up event without blocking. The link is closed if the listener throws;
	 * otherwise it would stay open forever while its node is never reported as up.
	 * @param link the link
	 */
	void submitLinkUp(Link link) {
		NodeLink up = link.toNodeLink();
		submit((listener) -> {
			boolean delivered = false;
			try {
				listener.linkUp(up);
				delivered = true;
			}
			finally {
				if (!delivered) {
					String reason = "this node failed to register the link";
					link.close(reason);
					submit((again) -> again.connectFailed(up.node(), ConnectFailure.of(reason)));
				}
			}
		});
	}

	@Override
	public void registered(long creation) {
		submit(DistributionListener::registered);
	}

	@Override
	public void lost(String reason) {
		failed(reason, false);
	}

	@Override
	public void failed(String reason, boolean nameRefused) {
		submit((listener) -> listener.notRegistered(reason, nameRefused));
	}

	/**
	 * Stop the thread, waiting up to 2 s for queued events to be delivered. Does not wait
	 * when called by the listener itself.
	 */
	public void close() {
		this.events.add(END);
		Thread thread = this.thread;
		if (thread == null || thread == Thread.currentThread()) {
			return;
		}
		try {
			thread.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void run() {
		boolean ended = false;
		while (!ended) {
			try {
				Consumer<DistributionListener> event = this.events.take();
				ended = event == END;
				event.accept(this.listener);
			}
			catch (InterruptedException ex) {
				// Ignore interrupts: only END stops this thread
			}
			catch (RuntimeException | Error ex) {
				log(ex);
			}
		}
	}

	private static void log(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		try {
			logger.warn("A link listener failed", failure);
		}
		catch (RuntimeException | Error ex) {
			// The same fault may also break logging, and this thread must continue
		}
	}

}
