package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import org.apache.commons.logging.Log;

/**
 * The connected nodes of one session, and the one place that decides which of them are
 * trusted. Changes come from the loop's effects, so they do not wait for listeners.
 * Thread-safe.
 */
final class TrustedNodes {

	private static final int WARNINGS_PER_MINUTE = 10;

	private final GossipSettings settings;

	private final NodeName self;

	private final LocalState local;

	private final Log logger;

	private final Instant startedAt;

	private final Map<NodeName, InetAddress> linkAddresses = new ConcurrentHashMap<>();

	private final Map<NodeName, GossipNode> connected = new ConcurrentHashMap<>();

	/** The nodes that queries may show as up, whether or not they are trusted. */
	private final Set<NodeName> listed = ConcurrentHashMap.newKeySet();

	private final Set<NodeName> warned = ConcurrentHashMap.newKeySet();

	/** Their trust must outlast the loss of a local address. */
	private final Set<NodeName> trustedOnce = ConcurrentHashMap.newKeySet();

	private final AtomicLong changes = new AtomicLong();

	private final AtomicBoolean localChanged = new AtomicBoolean(true);

	private volatile List<InetAddress> localAddresses = List.of();

	private volatile List<InetAddress> interfaces = List.of();

	private volatile Snapshot snapshot = new Snapshot(-1, List.of());

	private Map<String, String> localMetadata = Map.of();

	private long warningsSince = System.nanoTime();

	private int warnings;

	TrustedNodes(GossipSettings settings, NodeName self, LocalState local, Log logger) {
		this.settings = settings;
		this.self = self;
		this.local = local;
		this.logger = logger;
		this.startedAt = settings.collaborators().clock().instant();
	}

	/**
	 * Remember the address of a link. Unlike the source of an announcement, it cannot be
	 * forged.
	 */
	void linked(NodeName node, InetAddress address) {
		// Behind a sidecar proxy, only the authenticated name says where the node is
		InetAddress named = mayBeProxied(address) ? IpLiteral.parse(node.host()) : null;
		this.linkAddresses.put(node, (named != null && !named.isLoopbackAddress()) ? named : address);
	}

	/**
	 * Return whether a link from this address may have come through a local proxy. An
	 * open cluster refuses such links.
	 */
	boolean mayBeProxied(InetAddress address) {
		return !this.settings.open() && isLocal(address);
	}

	boolean isLocal(InetAddress address) {
		return address.isLoopbackAddress() || this.localAddresses.contains(address);
	}

	void unlinked(NodeName node) {
		this.linkAddresses.remove(node);
	}

	/**
	 * Add or replace a node.
	 * @return whether its metadata, application or readiness is new
	 */
	boolean put(GossipNode node) {
		InetAddress address = (this.settings.cookies() != null) ? this.linkAddresses.get(node.name()) : node.address();
		if (address == null) {
			// The link has closed already, and the node is about to be removed
			return true;
		}
		GossipNode before = this.connected.put(node.name(),
				new GossipNode(node.name(), node.state(), address, node.discoveredAt(), node.connectedAt(),
						node.lastHeardAt(), node.lastError(), node.metadata(), node.application(), node.isReady()));
		if (isTrusted(address)) {
			this.trustedOnce.add(node.name());
		}
		// After the snapshot is outdated, and before a watcher can ask
		this.changes.incrementAndGet();
		this.listed.add(node.name());
		runWatchers();
		return before == null || before.isReady() != node.isReady() || !before.metadata().equals(node.metadata())
				|| !Objects.equals(before.application(), node.application());
	}

	/**
	 * Remove a node.
	 * @return whether it was trusted while it was up
	 */
	boolean remove(NodeName node) {
		this.listed.remove(node);
		GossipNode removed = this.connected.remove(node);
		this.warned.remove(node);
		changed();
		return this.trustedOnce.remove(node)
				|| ((removed != null) ? isTrusted(removed.address()) : this.settings.trustsAll());
	}

	/**
	 * Return whether a node has been added, so that {@link #list()} has it if it is
	 * trusted. Unlike that method, this one takes no lock and runs none of the
	 * application's code.
	 */
	boolean isListed(NodeName node) {
		return this.listed.contains(node);
	}

	void localStateChanged() {
		this.localChanged.set(true);
		changed();
	}

	void localAddresses(List<InetAddress> addresses) {
		if (!addresses.equals(this.localAddresses)) {
			this.localAddresses = addresses;
			changed();
		}
	}

	/**
	 * Set the addresses of the interfaces in use.
	 */
	void interfaces(List<InetAddress> addresses) {
		this.interfaces = addresses;
		changed();
	}

	private void changed() {
		this.changes.incrementAndGet();
		runWatchers();
	}

	private void runWatchers() {
		this.local.watchers().forEach(Runnable::run);
	}

	List<GossipNode> list() {
		Snapshot current = this.snapshot;
		return (current.changes() == this.changes.get()) ? current.nodes() : rebuild();
	}

	private synchronized List<GossipNode> rebuild() {
		long changes = this.changes.get();
		if (this.snapshot.changes() != changes) {
			List<GossipNode> nodes = new ArrayList<>(List.of(localNode()));
			for (GossipNode node : this.connected.values()) {
				if (isTrusted(node.address())) {
					nodes.add(node);
				}
				else {
					warn(node);
				}
			}
			nodes.sort(Comparator.comparing(GossipNode::name));
			this.snapshot = new Snapshot(changes, List.copyOf(nodes));
		}
		return this.snapshot.nodes();
	}

	boolean isTrusted(InetAddress address) {
		return this.settings.trustsAll() || isLocal(address);
	}

	private GossipNode localNode() {
		if (this.localChanged.getAndSet(false)) {
			try {
				this.localMetadata = this.local.metadata();
			}
			catch (RuntimeException ex) {
				this.logger.debug("Failed to read local metadata; using the previous values", ex);
			}
		}
		return GossipNode.builder(this.self)
			.address(ownAddress())
			.discoveredAt(this.startedAt)
			.connectedAt(this.startedAt)
			.lastHeardAt(this.startedAt)
			.metadata(this.localMetadata)
			.application(this.settings.applicationName())
			.ready(this.local.readiness().ready())
			.build();
	}

	private InetAddress ownAddress() {
		InetAddress named = IpLiteral.parse(this.self.host());
		if (named != null && isLocal(named)) {
			return named;
		}
		return this.interfaces.stream().findFirst().orElseGet(InetAddress::getLoopbackAddress);
	}

	/**
	 * Warn once for each node. Any host can join an open cluster, so the rate is limited;
	 * a node over the limit is reported after a later change.
	 */
	private void warn(GossipNode node) {
		if (System.nanoTime() - this.warningsSince >= TimeUnit.MINUTES.toNanos(1)) {
			this.warningsSince = System.nanoTime();
			this.warnings = 0;
		}
		if (this.warnings < WARNINGS_PER_MINUTE && this.warned.add(node.name())) {
			this.warnings++;
			this.logger.warn(
					"Cluster '%s': ignoring %s at %s for everything but membership, because the cluster is open and the node is on another machine. %s, or set macula.gossip.trust-open-cluster=true if you trust the whole network."
						.formatted(this.settings.cluster(), node.name(), node.address().getHostAddress(),
								this.settings.howToClose()));
		}
	}

	private record Snapshot(long changes, List<GossipNode> nodes) {

	}

}
