package io.macula.gossip.autoconfigure.check;

import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Warns about the services that {@code macula.gossip.standalone} does not reach.
 */
@Internal
public final class StandaloneCheck {

	private static final Log logger = LogFactory.getLog(StandaloneCheck.class);

	private StandaloneCheck() {
	}

	public static void run(Map<String, GossipClusterService> services, ConfigurableEnvironment environment) {
		// A test overrides the mode on purpose
		if (!Standalone.isRequested(environment) || TestEnvironment.isTest(environment)
				|| !FeatureSwitch.GOSSIP.isOn(environment)) {
			return;
		}
		services.forEach((bean, service) -> {
			if (!Standalone.isActive(service)) {
				logger.warn(
						"macula.gossip.standalone is set, but the bean '%s' is not standalone. Build it with the injected GossipClusterBuilder, or call standalone(true) on your own. In a decorator, delegate isStandalone()."
							.formatted(bean));
			}
		});
	}

}
