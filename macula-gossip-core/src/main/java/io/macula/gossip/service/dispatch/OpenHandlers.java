package io.macula.gossip.service.dispatch;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.support.ChecksSenders;
import org.apache.commons.logging.Log;

/**
 * Warns about the application's handlers in an open cluster. Unlike the starter's
 * features, they take messages from untrusted nodes. Thread-safe.
 */
public final class OpenHandlers {

	/** An application may register a handler for each request. */
	private static final int MAX_NAMES = 20;

	private final String cluster;

	private final boolean exposed;

	private final String howToClose;

	private final Log logger;

	private final Set<String> names = new TreeSet<>();

	private final Set<String> logged = new HashSet<>();

	private boolean started;

	/**
	 * Create an instance.
	 * @param exposed whether hosts that are not trusted can link
	 * @param howToClose the advice for that case
	 */
	public OpenHandlers(String cluster, boolean exposed, String howToClose, Log logger) {
		this.howToClose = howToClose;
		this.cluster = cluster;
		this.exposed = exposed;
		this.logger = logger;
	}

	synchronized void add(String name, GossipMessageHandler handler) {
		if (this.exposed && !name.startsWith("macula_gossip") && !(handler instanceof ChecksSenders)) {
			this.names.add(name);
			logNewNames();
		}
	}

	synchronized void remove(String name) {
		this.names.remove(name);
	}

	synchronized void started() {
		this.started = true;
		logNewNames();
	}

	public synchronized List<String> warnings() {
		return (this.started && !this.names.isEmpty()) ? List.of(describe(this.names)) : List.of();
	}

	private void logNewNames() {
		if (this.started && this.logged.size() < MAX_NAMES) {
			List<String> added = this.names.stream().filter(this.logged::add).toList();
			if (!added.isEmpty()) {
				this.logger.warn(describe(added));
			}
		}
	}

	private String describe(Collection<String> names) {
		return "Cluster '%s': any host on this network can call the handlers %s%s, because the cluster is open. %s, or set macula.gossip.trust-open-cluster=true if you trust the whole network."
			.formatted(this.cluster, names.stream().limit(MAX_NAMES).toList(),
					(names.size() > MAX_NAMES) ? " and others" : "", this.howToClose);
	}

}
