package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.membership.Readiness;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.config.Metadata;
import io.macula.gossip.service.diagnostics.Reporting;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's metadata, readiness and leave message over the links, and exchanges
 * the acknowledgements of readiness. Thread-safe.
 */
final class StateExchange {

	private final NodeName self;

	private final @Nullable String environment;

	private final LinkLayer node;

	private final LocalState local;

	private final Predicate<InetAddress> trusted;

	private final boolean masks;

	private final MetadataExchange metadataExchange;

	private final DrainAcknowledgements acknowledgements = new DrainAcknowledgements();

	private final Object sending = new Object();

	/** Guarded by {@link #sending}. */
	private boolean leaving;

	StateExchange(GossipSettings settings, NodeName self, LinkLayer node, LocalState local, Reporting reporting,
			Predicate<InetAddress> trusted) {
		this.trusted = trusted;
		this.masks = settings.admitsUntrustedMachines();
		this.self = self;
		this.environment = settings.environment();
		this.node = node;
		this.local = local;
		this.metadataExchange = new MetadataExchange(
				settings.threads().single("gossip-" + settings.cluster() + "-metadata"), settings.applicationName(),
				local::metadata, this::sendMetadata,
				(failure) -> reporting.warnings()
					.defer("Failed to read local metadata; sending the previous values", failure),
				settings.transport()::tracked);
		this.node.register(ReservedNames.METADATA, (message) -> Metadata.isRequest(message.body())
				? Metadata.message(self, shownTo(message.node(), this.metadataExchange.readMetadata())) : null);
		this.node.register(ReservedNames.DRAINED, (message) -> {
			if (message.body() instanceof IntegerTerm serial && serial.isLong()) {
				this.acknowledgements.acknowledged(message.node(), serial.longValue());
			}
			return null;
		});
	}

	private PublishedMetadata shownTo(NodeName node, PublishedMetadata metadata) {
		if (!this.masks || node.equals(this.self)) {
			return metadata;
		}
		NodeLink link = this.node.link(node);
		return (link != null && this.trusted.test(link.remote())) ? metadata
				: new PublishedMetadata(metadata.application(), MaskedMetadata.of(metadata.metadata()));
	}

	private void sendMetadata(NodeName to, PublishedMetadata all) {
		PublishedMetadata metadata = shownTo(to, all);
		// Read and queue the readiness in one step, or an older value could be sent last
		synchronized (this.sending) {
			if (this.leaving) {
				// It would replace the queued leave message
				return;
			}
			this.node.sendState(to, ReservedNames.METADATA,
					this.acknowledgements.takesReadiness(to)
							? Metadata.message(this.self, metadata, this.local.readiness())
							: Metadata.message(this.self, metadata));
		}
	}

	void prepare() {
		this.metadataExchange.prepare();
	}

	void linked(NodeLink link) {
		this.acknowledgements.linked(link);
		this.metadataExchange.sendInitial(link.node());
	}

	void unlinked(NodeName node) {
		this.metadataExchange.forget(node);
		this.acknowledgements.unlinked(node);
	}

	void publishMetadata() {
		List<NodeName> linked = this.node.links()
			.stream()
			.filter((link) -> link.belongsTo(this.environment))
			.map(NodeLink::node)
			.toList();
		if (linked.isEmpty()) {
			// The next node would come up with the previous values, such as no port
			this.metadataExchange.prepare();
		}
		else {
			this.metadataExchange.send(linked);
		}
	}

	void publishReadiness() {
		this.metadataExchange.send(this.acknowledgements.nodes());
	}

	void acknowledge(Member member) {
		Readiness readiness = member.published().readiness();
		if (!readiness.ready() && this.acknowledgements.takesReadiness(member.name())) {
			this.node.sendState(member.name(), ReservedNames.DRAINED, IntegerTerm.of(readiness.serial()));
		}
	}

	List<NodeName> awaitAcknowledgements(Duration timeout) throws InterruptedException {
		return this.acknowledgements.await(this.local.readiness().serial(), timeout);
	}

	void close() {
		Teardown.run(this.metadataExchange::close, this::sendLeaveMessage);
	}

	private void sendLeaveMessage() {
		synchronized (this.sending) {
			this.leaving = true;
		}
		if (this.local.hasCrashed()) {
			return;
		}
		for (NodeName node : this.acknowledgements.nodes()) {
			this.node.sendState(node, ReservedNames.METADATA, Metadata.LEAVING);
		}
	}

}
