package io.macula.gossip.support;

import io.macula.gossip.GossipClusterService;

import org.springframework.core.env.PropertyResolver;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Tells whether the application is a cluster of one. It then waits for no other node, and
 * does not warn about what only a second instance would notice.
 */
public final class Standalone {

	/**
	 * The property that selects the mode.
	 */
	public static final String PROPERTY = "macula.gossip.standalone";

	private Standalone() {
	}

	/**
	 * Return whether the property is set, for code that runs before the service exists. A
	 * test's annotation or a customizer can still override it.
	 */
	public static boolean isRequested(PropertyResolver environment) {
		try {
			return Boolean.TRUE.equals(environment.getProperty(PROPERTY, Boolean.class));
		}
		catch (PlaceholderResolutionException ex) {
			// The value counts as unset in a test. Elsewhere, binding it fails.
			return false;
		}
	}

	/**
	 * Return whether a service runs in this mode.
	 */
	public static boolean isActive(GossipClusterService service) {
		return ServiceInternals.of(service).isStandalone();
	}

}
