package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipListener;
import io.macula.gossip.autoconfigure.lifecycle.ContextTree;
import io.macula.gossip.autoconfigure.lifecycle.DirectDelivery;
import io.macula.gossip.autoconfigure.lifecycle.LeaveLast;
import io.macula.gossip.autoconfigure.lifecycle.ReadinessListener;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Role;

/**
 * Ties the node to its application context: readiness, the delivery of membership events,
 * and the order of the shutdown.
 */
@ImportRuntimeHints(DirectDelivery.Hints.class)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class LifecycleConfiguration {

	@Bean
	BuilderPart gossipLifecyclePart(ReadinessListener readiness, ContextTree contextTree) {
		return (builder) -> {
			builder.ready(readiness.isReady()).publishTo(contextTree::publish).listeners(contextTree::listeners);
			ServiceHooks.awaitListeners(builder, contextTree::awaitListeners);
		};
	}

	@Bean
	ReadinessListener gossipReadinessListener(ApplicationContext context, WebServerMetadata web,
			GossipProperties properties) {
		return new ReadinessListener(context, web, properties.getDrain().getTimeout(),
				properties.getDrain().getDelay());
	}

	@Bean
	ContextTree gossipContextTree(ApplicationContext context, ListableBeanFactory beans,
			ObjectProvider<GossipListener> listeners) {
		return new ContextTree(context, beans, listeners);
	}

	@Bean
	LeaveLast gossipLeaveLast(ApplicationContext context, ConfigurableListableBeanFactory beans) {
		return new LeaveLast(context, beans);
	}

}
