package io.macula.gossip.membership;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The known nodes, limited in total and per source address. A node that is up is never
 * evicted. Only the owner of the {@link Membership} changes the table.
 */
final class NodeTable implements Iterable<MemberEntry> {

	/**
	 * New names from an address are rate-limited once it has this many nodes that are
	 * neither up nor being dialled.
	 */
	private static final int RATE_LIMIT_IDLE_NODES = 256;

	/**
	 * The minimum time between new names from a rate-limited address. Adding a name costs
	 * more than rejecting hundreds.
	 */
	private static final long RATE_LIMIT_NANOS = 16_000_000;

	/**
	 * Concurrent, because other threads read it through the view.
	 */
	private final Map<NodeName, MemberEntry> entries = new ConcurrentHashMap<>();

	private final MembershipView view = new MembershipView(this.entries);

	private final EvictionOrder order = new EvictionOrder();

	private final Map<InetAddress, Source> sources = new HashMap<>();

	private final int maxNodes;

	private final int maxPerSource;

	NodeTable(int maxNodes, int maxPerSource) {
		this.maxNodes = maxNodes;
		this.maxPerSource = maxPerSource;
	}

	MembershipView view() {
		return this.view;
	}

	@Nullable MemberEntry get(NodeName node) {
		return this.entries.get(node);
	}

	/**
	 * Make room for an announced name.
	 * @param address the source address of the announcement
	 * @param now the current time
	 * @return {@code null} if there is room, otherwise {@link AnnouncementOutcome#FULL}
	 * or {@link AnnouncementOutcome#CROWDED}
	 */
	@Nullable AnnouncementOutcome makeRoom(InetAddress address, long now) {
		Source source = this.sources.get(address);
		if (source != null && source.idle.size() >= Math.min(RATE_LIMIT_IDLE_NODES, this.maxPerSource)
				&& now - source.lastNameAt < RATE_LIMIT_NANOS) {
			return AnnouncementOutcome.CROWDED;
		}
		if (source != null && source.names >= this.maxPerSource && this.maxPerSource < this.maxNodes) {
			if (source.idle.isEmpty()) {
				return AnnouncementOutcome.CROWDED;
			}
			remove(source.idle.values().iterator().next());
			return null;
		}
		if (this.entries.size() < this.maxNodes || evict(false)) {
			return null;
		}
		return this.order.hasDialling() ? AnnouncementOutcome.CROWDED : AnnouncementOutcome.FULL;
	}

	/**
	 * Make room for a linked node, if necessary by evicting one that is not up.
	 * @return whether there is room
	 */
	boolean makeRoomForLinked() {
		return this.entries.size() < this.maxNodes || evict(true);
	}

	/**
	 * Add a node after making room for it. It enters the eviction order only on
	 * {@link #update}.
	 */
	MemberEntry add(NodeName node, InetAddress address, long now) {
		Source source = this.sources.computeIfAbsent(address, (key) -> new Source());
		MemberEntry entry = new MemberEntry(node, address, source, now);
		source.names++;
		source.lastNameAt = now;
		this.entries.put(node, entry);
		return entry;
	}

	void remove(MemberEntry entry) {
		if (this.entries.remove(entry.name, entry)) {
			this.order.remove(entry);
			entry.source.names--;
			if (entry.source.names == 0) {
				this.sources.remove(entry.discoveredFrom);
			}
		}
	}

	/**
	 * Update the eviction order of an entry that was announced or has changed.
	 */
	void update(MemberEntry entry) {
		this.order.update(entry);
	}

	/**
	 * Update the eviction order of the entries that changed during a tick.
	 */
	void updateAll(List<MemberEntry> changed) {
		changed.sort((first, second) -> Long.signum(first.lastHeardAt() - second.lastHeardAt()));
		changed.forEach(this.order::update);
	}

	boolean isOutdated(MemberEntry entry) {
		return this.order.isOutdated(entry);
	}

	List<MemberEntry> removeAll() {
		List<MemberEntry> all = new ArrayList<>(this.entries.values());
		all.forEach(this::remove);
		return all;
	}

	@Override
	public Iterator<MemberEntry> iterator() {
		return Collections.unmodifiableCollection(this.entries.values()).iterator();
	}

	private boolean evict(boolean forLinked) {
		MemberEntry first = this.order.first(forLinked);
		if (first != null) {
			remove(first);
		}
		return first != null;
	}

}
