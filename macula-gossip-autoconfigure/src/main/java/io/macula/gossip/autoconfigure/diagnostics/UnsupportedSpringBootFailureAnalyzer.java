package io.macula.gossip.autoconfigure.diagnostics;

import io.macula.gossip.autoconfigure.UnsupportedSpringBootException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Reports an {@link UnsupportedSpringBootException} with the version that is needed.
 */
class UnsupportedSpringBootFailureAnalyzer extends AbstractFailureAnalyzer<UnsupportedSpringBootException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, UnsupportedSpringBootException cause) {
		return new FailureAnalysis(
				"macula-gossip-spring-boot-starter needs Spring Boot 3.5 or later, and this application runs on %s."
					.formatted(cause.getVersion()),
				"Upgrade to Spring Boot 3.5 or later, or remove macula-gossip-spring-boot-starter.", cause);
	}

}
