package io.macula.gossip.distribution.link;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.concurrent.LinkThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.epmd.EpmdListener;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Brings news to the listener, on one thread, in the order in which they were told.
 */
public final class ListenerThread implements EpmdListener {

	private static final Log logger = LogFactory.getLog(ListenerThread.class);

	private static final long CLOSE_MILLIS = TimeUnit.SECONDS.toMillis(2);

	private static final Consumer<DistributionListener> END = (listener) -> {
	};

	private final BlockingQueue<Consumer<DistributionListener>> news = new LinkedBlockingQueue<>();

	private final DistributionListener listener;

	private @Nullable Thread thread;

	public ListenerThread(DistributionListener listener) {
		this.listener = listener;
	}

	public void start(LinkThreads threads, String name) {
		this.thread = threads.create(name, this::run);
		this.thread.start();
	}

	/**
	 * Tell the listener. Returns at once.
	 * @param event what to tell it
	 */
	public void tell(Consumer<DistributionListener> event) {
		this.news.add(event);
	}

	/**
	 * Tell the listener of a link, which is closed if it cannot take note of it: else it
	 * would stand for ever, and its node never be up. Returns at once.
	 * @param link the link
	 */
	void tellUp(Link link) {
		NodeLink up = link.toNodeLink();
		tell((listener) -> {
			boolean told = false;
			try {
				listener.linkUp(up);
				told = true;
			}
			finally {
				if (!told) {
					String reason = "this node failed to register the link";
					link.close(reason);
					tell((again) -> again.connectFailed(up.node(), reason));
				}
			}
		});
	}

	@Override
	public void registered(long creation) {
		tell(DistributionListener::registered);
	}

	@Override
	public void lost(String reason) {
		failed(reason, false);
	}

	@Override
	public void failed(String reason, boolean nameRefused) {
		tell((listener) -> listener.notRegistered(reason, nameRefused));
	}

	/**
	 * Wait until the listener has heard all that was told, 2 s at most, and end the
	 * thread. Does not wait where the listener itself calls it.
	 */
	public void close() {
		this.news.add(END);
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
				Consumer<DistributionListener> event = this.news.take();
				ended = event == END;
				event.accept(this.listener);
			}
			catch (InterruptedException ex) {
				// Nobody has reason to: it ends by END alone
			}
			catch (RuntimeException | Error ex) {
				log(ex);
			}
		}
	}

	private static void log(Throwable failure) {
		ThreadFaults.survived(failure);
		try {
			logger.warn("A link listener failed", failure);
		}
		catch (RuntimeException | Error ex) {
			// What failed may fail the log too, and this thread must go on
		}
	}

}
