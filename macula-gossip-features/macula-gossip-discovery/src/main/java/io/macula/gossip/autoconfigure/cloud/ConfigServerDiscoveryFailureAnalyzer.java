package io.macula.gossip.autoconfigure.cloud;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/**
 * Explains that discovery-first configuration needs a registry. Spring Cloud Config looks
 * for its server before the node's own configuration, such as its secret, is complete.
 */
class ConfigServerDiscoveryFailureAnalyzer implements FailureAnalyzer {

	private static final String MISSING = "ConfigServerInstanceProvider$Function has not been registered";

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof IllegalStateException && String.valueOf(cause.getMessage()).endsWith(MISSING)) {
				return new FailureAnalysis(
						"spring.cloud.config.discovery.enabled is true, but the cluster cannot locate the config server, because the node joins only after its configuration has been loaded.",
						"Remove spring.cloud.config.discovery.enabled, and give the server's address, as in spring.config.import=configserver:http://config:8888. Separate several addresses with commas.",
						cause);
			}
		}
		return null;
	}

}
