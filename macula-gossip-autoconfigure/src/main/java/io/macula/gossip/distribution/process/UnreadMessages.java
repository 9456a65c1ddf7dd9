package io.macula.gossip.distribution.process;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

import io.macula.gossip.distribution.link.Link;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Counts what came from other nodes and was dropped before it was read: as it was too
 * large, by itself or for the memory that was left, or of a kind that is not known here.
 * Tells once for each link. Safe for use by several threads.
 */
public final class UnreadMessages {

	private static final Log logger = LogFactory.getLog(UnreadMessages.class);

	private final DroppedMessages drops;

	private final Set<Link> told = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	public UnreadMessages(DroppedMessages drops) {
		this.drops = drops;
	}

	/**
	 * Take note of a message that was dropped.
	 * @param link the link that it came by
	 * @param reason why, in words
	 */
	void add(Link link, String reason) {
		this.drops.count(1);
		if (this.told.add(link)) {
			logger.warn("Dropped a message from %s: %s. Further drops are counted but not logged".formatted(link.name(),
					reason));
		}
	}

}
