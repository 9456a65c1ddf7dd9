package io.macula.gossip.distribution.process;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.ListenerThread;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Counts dropped incoming messages. When a mailbox overflows, the listener is notified at
 * the start and the end of each series of drops. Thread-safe.
 */
public final class DroppedMessages {

	private static final Log logger = LogFactory.getLog(DroppedMessages.class);

	private final Set<Link> reported = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final ListenerThread listener;

	private final LongAdder total = new LongAdder();

	public DroppedMessages(ListenerThread listener) {
		this.listener = listener;
	}

	public long total() {
		return this.total.sum();
	}

	void count(long number) {
		this.total.add(number);
	}

	/**
	 * Count a message that was dropped before it was decoded: it was too large, no memory
	 * was left for it, or its kind is unknown. Logs once per link.
	 */
	void undecoded(Link link, String reason) {
		count(1);
		if (this.reported.add(link)) {
			logger.warn("Dropped a message from %s: %s. Further drops are counted but not logged".formatted(link.name(),
					reason));
		}
	}

	void began(String process, int waiting, NodeName from) {
		this.listener.submit((listener) -> listener.droppingBegan(process, waiting, from));
	}

	void ended(String process, long count) {
		this.listener.submit((listener) -> listener.droppingEnded(process, count));
	}

}
