package io.macula.gossip.autoconfigure.diagnostics;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.OnGossipEnabled;
import io.macula.gossip.service.GossipClusterBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Reports a gossip bean that is missing because {@code macula.gossip.enabled} is
 * {@code false}. Runs before Spring Boot's own analyzer, which would suggest defining the
 * bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class GossipDisabledFailureAnalyzer extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

	private final Environment environment;

	GossipDisabledFailureAnalyzer(Environment environment) {
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause,
			@Nullable String description) {
		Class<?> wanted = (cause.getResolvableType() != null) ? cause.getResolvableType().resolve() : null;
		if ((wanted != GossipClusterService.class && wanted != GossipClusterBuilder.class)
				|| OnGossipEnabled.isEnabled(this.environment)) {
			return null;
		}
		return new FailureAnalysis(
				"%s needs a %s, but macula.gossip.enabled=false removes that bean."
					.formatted((description != null) ? description : "The application", wanted.getSimpleName()),
				"Set macula.gossip.auto-startup=false instead, which creates all beans but starts nothing. To make the bean optional, inject an ObjectProvider<%s>."
					.formatted(wanted.getSimpleName()),
				cause);
	}

}
