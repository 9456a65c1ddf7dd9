package io.macula.gossip.autoconfigure.check;

import java.util.Optional;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.support.ServiceInternals;

import org.springframework.core.env.Environment;

/**
 * Refuses a feature that needs every instance in a cluster without a key. A test has no
 * other instances, and rarely the secret of production.
 */
@Internal
public final class OpenClusterCheck {

	private OpenClusterCheck() {
	}

	/**
	 * Have the node's start check a feature.
	 * @param cluster the feature's cluster
	 * @param environment the application's environment
	 * @param setting the property to report
	 * @param problem returns what would go wrong, unless the feature is unused
	 */
	public static void add(GossipClusterService cluster, Environment environment, String setting,
			Supplier<Optional<String>> problem) {
		if (!TestEnvironment.isTest(environment)) {
			ServiceInternals.of(cluster).requireAllInstances(setting, problem);
		}
	}

}
