package io.macula.gossip;

import java.time.Duration;
import java.util.Map;

/**
 * Statistics about this node's connection attempts since the service was created.
 * Immutable.
 *
 * @param succeeded the number of attempts that established a link
 * @param failed the number of failed attempts
 * @param time the total duration of the successful attempts
 * @param refused the number of attempts that were not made, by reason; reasons with a
 * count of zero may be absent
 * @param droppedHandshakes the number of inbound connections that were closed before
 * becoming a link because the limit on concurrent handshakes was exceeded
 */
public record LinkStatistics(long succeeded, long failed, Duration time, Map<ConnectRefusal, Long> refused,
		long droppedHandshakes) {

	/**
	 * Create statistics.
	 */
	public LinkStatistics {
		refused = Map.copyOf(refused);
	}

}
