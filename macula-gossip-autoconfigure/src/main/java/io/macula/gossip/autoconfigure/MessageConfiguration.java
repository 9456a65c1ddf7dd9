package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.handler.GossipHandlers;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;

/**
 * Messages and calls: their conversion, their observation, and the {@code @GossipHandler}
 * methods.
 */
class MessageConfiguration implements BuilderPart {

	private final LateBeans lateBeans;

	private final ObjectProvider<MessageObserver> observer;

	MessageConfiguration(LateBeans lateBeans, ObjectProvider<MessageObserver> observer) {
		this.lateBeans = lateBeans;
		this.observer = observer;
	}

	@Override
	public void addTo(GossipClusterBuilder builder) {
		builder.messageConverter(this.lateBeans.messageConverter());
		ServiceHooks.beforeStart(builder, this.lateBeans::beforeStart);
		this.observer.ifUnique((unique) -> ServiceHooks.observeMessages(builder, unique));
	}

	@Bean
	static GossipHandlers gossipHandlers(ConfigurableListableBeanFactory beans) {
		return new GossipHandlers(beans);
	}

}
