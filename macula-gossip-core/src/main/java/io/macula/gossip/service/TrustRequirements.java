package io.macula.gossip.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.net.ThisMachine;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;

/**
 * The features that give wrong results unless they reach every instance. Without a key
 * they do not start, until the user has chosen whom to trust. Thread-safe.
 */
final class TrustRequirements {

	private static final String REMEDY = "Set the same macula.gossip.secret on every instance. For a single instance, set macula.gossip.standalone=true instead. Or set macula.gossip.trust-open-cluster: to false if all instances share one machine, or to true if you trust every host on the network.";

	private final GossipSettings settings;

	private final List<Runnable> checks = new ArrayList<>();

	private boolean started;

	TrustRequirements(GossipSettings settings) {
		this.settings = settings;
	}

	synchronized void add(String setting, Supplier<Optional<String>> problem) {
		Runnable check = () -> {
			String consequence = problem.get().orElse(null);
			if (consequence != null && isUndecided()) {
				throw new GossipConfigurationException(setting,
						"The cluster has no secret or cookie, so this node ignores the instances on other machines. "
								+ consequence,
						REMEDY);
			}
		};
		if (this.started) {
			check.run();
		}
		else {
			this.checks.add(check);
		}
	}

	synchronized void starting() {
		this.checks.forEach(Runnable::run);
		this.checks.clear();
		this.started = true;
	}

	/**
	 * A node that is changing to its first key has one, although its cluster is open.
	 */
	private boolean isUndecided() {
		CookieChoice cookies = this.settings.cookies();
		return cookies != null && cookies.open() && this.settings.trustOpenCluster() == null
				&& this.settings.admitsUntrustedMachines() && !staysOnThisMachine();
	}

	private boolean staysOnThisMachine() {
		List<String> interfaces = this.settings.interfaces();
		boolean loopback = interfaces.isEmpty() ? ThisMachine.hasOnlyLoopback()
				: interfaces.stream().allMatch(ThisMachine::isLoopback);
		return (loopback || this.settings.ttl() == 0) && this.settings.listsOnlyThisMachine();
	}

}
