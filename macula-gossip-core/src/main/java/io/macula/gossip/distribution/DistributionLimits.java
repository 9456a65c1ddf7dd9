package io.macula.gossip.distribution;

import io.macula.gossip.distribution.frame.OutgoingFrames;

/**
 * Limits on the resources that other nodes can consume on this node. Immutable.
 *
 * @param frameBytes maximum size of a message in bytes, 1024 to 134217728. A larger
 * outgoing message is rejected, and a larger incoming one is dropped. A higher value lets
 * a hostile member use that much more heap per link; a lower one prevents sending large
 * messages
 * @param queuedFrames maximum number of messages queued for one link, 1 or more; further
 * sends are rejected. A higher value lets a stuck node hold more heap; a lower one
 * rejects short bursts
 * @param queuedBytes maximum bytes queued for one link, {@code frameBytes} or more;
 * control traffic may use an additional eighth
 * @param incomingBytes maximum total bytes of incoming messages, from their first byte
 * until they are handled, 1024 or more. Further messages are dropped, but control traffic
 * never is. A higher value lets hostile members use more heap; a lower one drops large
 * messages
 * @param outgoingBytes maximum total bytes of queued outgoing messages, 1024 or more;
 * further sends are rejected. Control traffic has 16 KiB per link, and an additional
 * quarter of this limit beyond that; a link whose control traffic does not fit is closed.
 * A higher value lets stuck nodes hold more heap; a lower one rejects short bursts
 * @param links maximum number of links, 1 or more
 * @param connecting maximum number of concurrent outgoing connection attempts, 1 to 1000.
 * One host or IPv6 /64 network may use half of them, and nodes that were never linked
 * three quarters. A higher value lets a flood of forged names use more threads; a lower
 * one lets unresponsive hosts delay the others
 * @param accepting maximum number of concurrent incoming handshakes, 1 to 10000. One host
 * or IPv6 /64 network may use half of them. A handshake that is 100 ms old yields its
 * permit to a new connection; a connection that gets no permit is closed
 * @param mailbox maximum number of messages queued for one local handler, 1 or more;
 * further messages are dropped, and further calls fail immediately
 * @param calls maximum number of calls awaiting a response, 1 or more; twice as many
 * including calls whose callbacks are still running. A higher value lets blocking
 * callbacks use more threads; a lower one rejects more calls
 */
public record DistributionLimits(int frameBytes, int queuedFrames, long queuedBytes, long incomingBytes,
		long outgoingBytes, int links, int connecting, int accepting, int mailbox, int calls) {

	/**
	 * Divisor of the maximum heap size that gives the limit for unhandled incoming
	 * messages. Queued outgoing messages get the same amount again.
	 */
	private static final int HEAP_DIVISOR = 4;

	private static final int HOST_DIVISOR = 4;

	private static final int MIN_PER_HOST = 64;

	/**
	 * Create limits.
	 * @throws IllegalArgumentException if a number is outside its range
	 */
	public DistributionLimits {
		check("frameBytes", frameBytes, 1024, 128 * 1024 * 1024);
		check("queuedFrames", queuedFrames, 1, Integer.MAX_VALUE);
		check("queuedBytes", queuedBytes, frameBytes, Long.MAX_VALUE / 2);
		check("incomingBytes", incomingBytes, 1024, Long.MAX_VALUE / 2);
		check("outgoingBytes", outgoingBytes, 1024, Long.MAX_VALUE / 2);
		check("links", links, 1, Integer.MAX_VALUE);
		check("connecting", connecting, 1, 1000);
		check("accepting", accepting, 1, 10_000);
		check("mailbox", mailbox, 1, Integer.MAX_VALUE);
		check("calls", calls, 1, Integer.MAX_VALUE);
	}

	/**
	 * Return limits for a cluster of a few thousand nodes: 16 MiB per message, 10,000
	 * messages or 32 MiB queued per link, a quarter of the heap each for all incoming and
	 * all outgoing messages, 4096 links, 16 concurrent connection attempts, 128
	 * concurrent incoming handshakes, 1000 messages queued per handler, and 10,000
	 * pending calls.
	 * @return the limits
	 */
	public static DistributionLimits defaults() {
		long part = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
		return new DistributionLimits(16 * 1024 * 1024, 10_000, 32 * 1024 * 1024, part, part, 4096, 16, 128, 1000,
				10_000);
	}

	/**
	 * Return the maximum size of an outgoing message.
	 * @return the size in bytes
	 */
	public int maxSendBytes() {
		return (int) Math.min(this.frameBytes, this.outgoingBytes - OutgoingFrames.FRAME_OVERHEAD_BYTES);
	}

	/**
	 * Return the maximum number of links that one address may have with the public
	 * cookie.
	 * @return a quarter of the link limit, but at least 64, and never more than that
	 * limit
	 */
	public int linksPerHost() {
		return Math.min(this.links, Math.max(this.links / HOST_DIVISOR, MIN_PER_HOST));
	}

	private static void check(String name, long value, long min, long max) {
		if (value < min || value > max) {
			throw new IllegalArgumentException(
					"The limit '%s' is %d; it must be from %d to %d".formatted(name, value, min, max));
		}
	}

}
