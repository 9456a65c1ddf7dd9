package io.macula.gossip.broadcast.receive;

import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.Batch;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.broadcast.wire.Confirmation;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.support.InlineMessageHandler;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Checks the batches that other nodes send, and queues them in the {@link Inbox}.
 * Thread-safe.
 */
final class BatchHandler implements InlineMessageHandler {

	private final Channel channel;

	private final BatchFormat format;

	private final SenderTrust trust;

	private final Inbox inbox;

	private final Statistics statistics;

	private final BooleanSupplier refusing;

	BatchHandler(Channel channel, BatchFormat format, SenderTrust trust, Inbox inbox, Statistics statistics,
			BooleanSupplier refusing) {
		this.channel = channel;
		this.format = format;
		this.trust = trust;
		this.inbox = inbox;
		this.statistics = statistics;
		this.refusing = refusing;
	}

	@Override
	public @Nullable Object tryHandle(GossipMessage message) {
		if (this.refusing.getAsBoolean() || !this.trust.includesNow(message.node())) {
			return null;
		}
		Batch batch;
		try {
			batch = this.format.readFromJvm(message.body(Term.class));
		}
		catch (RuntimeException ex) {
			// Reported when it is handled from the queue
			return null;
		}
		return (batch != null && this.inbox.tryAccept(message.node(), batch))
				? confirmation(message, batch, batch.entries().size()) : null;
	}

	@Override
	public void refused() {
		this.statistics.count(Statistics.Result.REFUSED, 1);
	}

	@Override
	public Object handle(GossipMessage message) throws InterruptedException {
		Batch batch = read(message);
		if (batch == null) {
			return Confirmation.write(0, ListTerm.EMPTY);
		}
		// The sender reports refused items as unreachable; no listener would get them
		return confirmation(message, batch,
				this.refusing.getAsBoolean() ? 0 : this.inbox.accept(message.node(), batch));
	}

	private Term confirmation(GossipMessage message, Batch batch, int accepted) {
		if (!message.call()) {
			return AtomTerm.TRUE;
		}
		return (batch.stream() != 0) ? Confirmation.write(accepted, this.inbox.received(message.node(), batch))
				: Confirmation.write(accepted);
	}

	private @Nullable Batch read(GossipMessage message) {
		NodeName sender = message.node();
		if (!this.trust.includes(sender)) {
			this.statistics.discarded(Statistics.Result.REFUSED, sender.value(),
					"Refusing the %s of %s, because the cluster is open and the node is not on this machine. Close the cluster as the warning at start-up says."
						.formatted(this.channel.label(), sender));
			return null;
		}
		try {
			return this.format.read(message.body(Term.class), (failure) -> unreadable(sender, failure));
		}
		catch (RuntimeException ex) {
			unreadable(sender, ex);
			return null;
		}
	}

	private void unreadable(NodeName sender, RuntimeException failure) {
		this.statistics.discarded(Statistics.Result.UNREADABLE, sender.value(), "Ignoring a message from %s to '%s': %s"
			.formatted(sender, this.channel.process(), LogText.sanitize(LogText.messageOf(failure))));
	}

}
