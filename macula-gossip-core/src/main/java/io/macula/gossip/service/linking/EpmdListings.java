package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Predicate;

import io.macula.gossip.distribution.epmd.EpmdClient;
import io.macula.gossip.distribution.epmd.EpmdException;
import io.macula.gossip.distribution.epmd.EpmdSettings;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.service.config.GossipSettings;

/**
 * The names that EPMD lists on some hosts. They are fetched in the background, so a dead
 * host delays no other. Thread-safe.
 */
final class EpmdListings {

	private static final int THREADS = 8;

	private final EpmdSettings settings;

	private final ThreadPoolExecutor threads;

	private final Runnable changed;

	private final Map<InetAddress, Set<String>> names = new ConcurrentHashMap<>();

	private final Set<InetAddress> fetching = ConcurrentHashMap.newKeySet();

	EpmdListings(GossipSettings settings, Runnable changed) {
		this.settings = EpmdSettings.of(settings.links().getEpmdPort(), false, ListeningScope.everywhere());
		this.threads = settings.threads().pool("gossip-" + settings.cluster() + "-epmd-names", THREADS);
		this.threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		this.changed = changed;
	}

	/**
	 * Return a host's last list, and fetch the next.
	 */
	Set<String> of(InetAddress host) {
		if (this.fetching.add(host)) {
			try {
				this.threads.execute(() -> fetch(host));
			}
			catch (OutOfMemoryError ex) {
				// No thread can start, so the next round tries again
				this.fetching.remove(host);
			}
		}
		return this.names.getOrDefault(host, Set.of());
	}

	private void fetch(InetAddress host) {
		try {
			Set<String> listed = new EpmdClient(host.getHostAddress(), this.settings.port(),
					this.settings.connectTimeout(), this.settings.readTimeout())
				.names()
				.keySet();
			// Only the first list starts a round, so that a host cannot keep this node
			// busy
			if (this.names.put(host, listed) == null) {
				this.changed.run();
			}
		}
		catch (EpmdException ex) {
			this.names.remove(host);
		}
		finally {
			this.fetching.remove(host);
		}
	}

	void retain(Predicate<InetAddress> host) {
		this.names.keySet().removeIf(host.negate());
	}

	void close() {
		this.threads.shutdownNow();
	}

}
