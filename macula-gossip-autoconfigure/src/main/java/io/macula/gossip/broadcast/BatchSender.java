package io.macula.gossip.broadcast;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one channel in the format that each node takes. No method blocks
 * or throws. Thread-safe.
 */
final class BatchSender {

	private static final Log logger = LogFactory.getLog(Broadcast.class);

	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

	private final GossipClusterService cluster;

	private final String process;

	private final BatchFormat format;

	BatchSender(GossipClusterService cluster, String process, BatchFormat format) {
		this.cluster = cluster;
		this.process = process;
		this.format = format;
	}

	/**
	 * Send a batch as a plain message. If it is lost, the next confirmation omits it.
	 */
	void send(NodeName node, PackedBatch batch) {
		try {
			this.cluster.getMessenger().send(node, this.process, this.format.write(batch, ReceiverKind.STREAMING));
		}
		catch (RuntimeException ex) {
			logger.debug("Failed to send a batch to " + node, ex);
		}
	}

	/**
	 * Send a batch as a call.
	 * @param node the node
	 * @param kind the format that it takes
	 * @param batch the batch
	 * @param unconfirmed how many batches the call confirms; each may wait for room at
	 * the receiver
	 * @return the response
	 */
	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	CompletableFuture<@Nullable Term> call(NodeName node, ReceiverKind kind, PackedBatch batch, int unconfirmed) {
		try {
			return this.cluster.getMessenger()
				.call(node, this.process, this.format.write(batch, kind), Term.class,
						RESPONSE_TIMEOUT.plus(Inbox.ROOM_TIMEOUT.multipliedBy(unconfirmed)));
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	int clusterSize() {
		return this.cluster.getTrustedNodes().size();
	}

}
