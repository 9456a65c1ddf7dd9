package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.handler.GossipHandlers;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

/**
 * Messages and calls: their conversion, their observation, and the {@code @GossipHandler}
 * methods.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class MessageConfiguration {

	@Bean
	BuilderPart gossipMessagePart(LateBeans lateBeans, ObjectProvider<MessageObserver> observer) {
		return (builder) -> {
			builder.messageConverter(lateBeans.messageConverter());
			ServiceHooks.beforeStart(builder, lateBeans::beforeStart);
			observer.ifUnique((unique) -> ServiceHooks.observeMessages(builder, unique));
		};
	}

	@Bean
	static GossipHandlers gossipHandlers(ConfigurableListableBeanFactory beans) {
		return new GossipHandlers(beans);
	}

}
