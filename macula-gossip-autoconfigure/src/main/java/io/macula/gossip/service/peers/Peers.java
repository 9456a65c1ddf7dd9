package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import org.jspecify.annotations.Nullable;

/**
 * Whom this node announces itself to one by one: the hosts that its sources tell, and the
 * nodes that announce themselves to it in that way and may not hear its multicasts.
 * Nothing here blocks. Thread-safe.
 */
public final class Peers {

	private final List<SourcedPeers> sources;

	private final int maxHeard;

	private final long keepHeard;

	/**
	 * How long a node is taken for one that hears what is sent to its host alone, and not
	 * answered for that, before both make sure of it again.
	 */
	private static final long SURE_NANOS = Duration.ofMinutes(1).toNanos();

	private final Map<InetSocketAddress, Heard> heard = new LinkedHashMap<>();

	private final Map<InetSocketAddress, String> failures = new ConcurrentHashMap<>();

	/**
	 * Create peers.
	 * @param sources tell the hosts to announce this node to
	 * @param defaultPort the port of hosts that are named without one
	 * @param lookUps asks the sources and looks up names
	 * @param maxNodes most hosts of one source, and most nodes that are announced to
	 * because they announce themselves
	 * @param keepHeard how long they are remembered when they are silent
	 */
	public Peers(List<GossipPeerSource> sources, int defaultPort, PeerLookUps lookUps, int maxNodes,
			Duration keepHeard) {
		this.sources = sources.stream()
			.map((source) -> new SourcedPeers(source, defaultPort, maxNodes, lookUps))
			.toList();
		this.maxHeard = maxNodes;
		this.keepHeard = keepHeard.toNanos();
	}

	/**
	 * Ask the sources again.
	 */
	public void refresh() {
		this.sources.forEach(SourcedPeers::refresh);
	}

	/**
	 * A node announced itself to this host alone.
	 * @param source where its announcement came from, and answers go to
	 * @param now the time now
	 */
	public synchronized void heard(InetSocketAddress source, long now) {
		Heard before = this.heard.remove(source);
		put(source, (before != null) ? before.again(now, true) : new Heard(now, true));
	}

	/**
	 * A node answered what was sent to its host alone, and so is the one there that hears
	 * it.
	 * @param source where its answer came from
	 * @param now the time now
	 */
	public synchronized void answered(InetSocketAddress source, long now) {
		Heard before = this.heard.remove(source);
		Heard heard = (before != null) ? before.again(now, false) : new Heard(now, false);
		heard.hearsUsUntil = now + SURE_NANOS;
		put(source, heard);
	}

	/**
	 * Return where to send an announcement. Each that came by unicast has one answer at
	 * most: so a forged one brings its victim hardly more than was sent for it. It has
	 * none if its host is announced to anyway, and it is known to hear that, as this node
	 * is to it: each has answered the other, and no other node of the host has been
	 * heard, which might have taken its place at the port.
	 */
	public Collection<InetSocketAddress> targets() {
		Set<InetSocketAddress> targets = sourcedTargets();
		Set<InetAddress> hosts = new HashSet<>();
		targets.forEach((target) -> hosts.add(target.getAddress()));
		synchronized (this) {
			Map<InetAddress, InetSocketAddress> last = new HashMap<>();
			Set<InetAddress> shared = new HashSet<>();
			this.heard.forEach((source, state) -> {
				InetSocketAddress before = last.put(source.getAddress(), source);
				Heard other = (before != null) ? this.heard.get(before) : null;
				if (other != null && state.at - other.at <= this.keepHeard) {
					shared.add(source.getAddress());
				}
			});
			this.heard.forEach((source, state) -> {
				InetAddress host = source.getAddress();
				if (state.owed && !(state.isSure() && hosts.contains(host) && !shared.contains(host))) {
					targets.add(source);
					state.knowsUntil = state.at + SURE_NANOS;
				}
				state.owed = false;
			});
		}
		return targets;
	}

	private void put(InetSocketAddress source, Heard state) {
		this.heard.put(source, state);
		if (this.heard.size() > this.maxHeard) {
			this.heard.remove(this.heard.keySet().iterator().next());
		}
	}

	/**
	 * Return where to send a farewell: to all who have announcements of this node.
	 */
	public Collection<InetSocketAddress> farewellTargets(long now) {
		Set<InetSocketAddress> targets = sourcedTargets();
		synchronized (this) {
			this.heard.forEach((source, state) -> {
				if (state.announces && now - state.at <= this.keepHeard) {
					targets.add(source);
				}
			});
		}
		return targets;
	}

	private Set<InetSocketAddress> sourcedTargets() {
		Set<InetSocketAddress> targets = new LinkedHashSet<>();
		this.sources.forEach((source) -> source.addTo(targets));
		this.failures.keySet().retainAll(targets);
		return targets;
	}

	/**
	 * An announcement was sent, or not.
	 */
	public void sent(InetSocketAddress target, @Nullable String failure) {
		if (failure == null) {
			this.failures.remove(target);
		}
		else {
			this.failures.put(target, failure);
		}
	}

	public List<GossipPeer> list() {
		return this.sources.stream().flatMap((source) -> source.list(this.failures).stream()).toList();
	}

	private static final class Heard {

		private final long at;

		/**
		 * Whether it announces itself to this host alone.
		 */
		private final boolean announces;

		/**
		 * Whether it is to be answered.
		 */
		private boolean owed;

		/**
		 * Until when it is known to hear what is sent to its host alone.
		 */
		private long hearsUsUntil;

		/**
		 * Until when it knows that of this node, as it was answered.
		 */
		private long knowsUntil;

		/**
		 * Note a node that was heard for the first time.
		 * @param at the time
		 * @param announces whether it announced itself, and was not answering
		 */
		Heard(long at, boolean announces) {
			this.at = at;
			this.announces = announces;
			this.owed = announces;
			this.hearsUsUntil = at;
			this.knowsUntil = at;
		}

		Heard again(long now, boolean announcement) {
			Heard again = new Heard(now, this.announces || announcement);
			again.owed = this.owed || announcement;
			again.hearsUsUntil = this.hearsUsUntil;
			again.knowsUntil = this.knowsUntil;
			return again;
		}

		boolean isSure() {
			return this.hearsUsUntil - this.at > 0 && this.knowsUntil - this.at > 0;
		}

	}

}
