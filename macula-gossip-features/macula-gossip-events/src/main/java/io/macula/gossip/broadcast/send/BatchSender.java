package io.macula.gossip.broadcast.send;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.CallException.Reason;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.wire.Batch;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.broadcast.wire.PackedBatch;
import io.macula.gossip.broadcast.wire.ReceiverKind;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.FeatureNode;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one channel in the format that each node takes. No method blocks
 * or throws. Thread-safe.
 */
final class BatchSender {

	private static final Log logger = LogFactory.getLog(Channel.LOGGER);

	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

	private final FeatureNode cluster;

	private final String process;

	private final BatchFormat format;

	private final AtomicBoolean errorLogged = new AtomicBoolean();

	BatchSender(FeatureNode cluster, String process, BatchFormat format) {
		this.cluster = cluster;
		this.process = process;
		this.format = format;
	}

	/**
	 * Send a batch as a plain message. If it is lost, the next confirmation omits it.
	 */
	void send(NodeName node, PackedBatch batch) {
		try {
			this.cluster.service()
				.getMessenger()
				.send(node, this.process, this.format.write(batch, ReceiverKind.STREAMING));
		}
		catch (Throwable ex) {
			report(ex);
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
			return this.cluster.call(node, this.process, this.format.write(batch, kind), Term.class,
					RESPONSE_TIMEOUT.plus(Batch.ROOM_TIMEOUT.multipliedBy(unconfirmed)));
		}
		catch (Throwable ex) {
			report(ex);
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Return whether an empty batch can report a loss after a call has failed. Otherwise
	 * the next item or link reports it.
	 */
	boolean canReport(NodeName node, PackedBatch batch, @Nullable Reason reason) {
		try {
			if (reason == null) {
				return this.cluster.service().getConnected().contains(node);
			}
			return switch (reason) {
				case NODE_DOWN, NOT_RUNNING, NO_PROCESS -> false;
				// It would crash the BEAM process again, until its supervisor gives up
				case PROCESS_ENDED -> !batch.items().isEmpty() || !isBeamNode(node);
				default -> true;
			};
		}
		catch (Throwable ex) {
			report(ex);
			return true;
		}
	}

	private boolean isBeamNode(NodeName node) {
		return this.cluster.isBeamNode(node);
	}

	int clusterSize() {
		try {
			return this.cluster.service().getTrustedNodes().size();
		}
		catch (Throwable ex) {
			report(ex);
			// The smallest window suits any cluster
			return Integer.MAX_VALUE;
		}
	}

	private void report(Throwable failure) {
		String message = "Failed to send a batch to '%s'; continuing with the next".formatted(this.process);
		try {
			if (failure instanceof Error && this.errorLogged.compareAndSet(false, true)) {
				logger.warn(message, failure);
			}
			else {
				logger.debug(message, failure);
			}
		}
		catch (Throwable ex) {
			// What has failed the batch, such as a ban on I/O, can fail the log too
		}
	}

}
