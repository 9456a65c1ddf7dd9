package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipListener;
import io.macula.gossip.autoconfigure.lifecycle.ContextTree;
import io.macula.gossip.autoconfigure.lifecycle.DirectDelivery;
import io.macula.gossip.autoconfigure.lifecycle.LeaveLast;
import io.macula.gossip.autoconfigure.lifecycle.ReadinessListener;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * Ties the node to its application context: readiness, the delivery of membership events,
 * and the order of the shutdown.
 */
@ImportRuntimeHints(DirectDelivery.Hints.class)
class LifecycleConfiguration implements BuilderPart {

	private final ReadinessListener readiness;

	private final ContextTree contextTree;

	LifecycleConfiguration(ReadinessListener readiness, ContextTree contextTree) {
		this.readiness = readiness;
		this.contextTree = contextTree;
	}

	@Override
	public void addTo(GossipClusterBuilder builder) {
		builder.ready(this.readiness.isReady())
			.publishTo(this.contextTree::publish)
			.listeners(this.contextTree::listeners);
		ServiceHooks.awaitListeners(builder, this.contextTree::awaitListeners);
	}

	@Bean
	static ReadinessListener gossipReadinessListener(ApplicationContext context, WebServerMetadata web,
			GossipProperties properties) {
		return new ReadinessListener(context, web, properties.getDrain().getTimeout(),
				properties.getDrain().getDelay());
	}

	@Bean
	static ContextTree gossipContextTree(ApplicationContext context, ListableBeanFactory beans,
			ObjectProvider<GossipListener> listeners) {
		return new ContextTree(context, beans, listeners);
	}

	@Bean
	static LeaveLast gossipLeaveLast(ApplicationContext context, ConfigurableListableBeanFactory beans) {
		return new LeaveLast(context, beans);
	}

}
