package io.macula.gossip.autoconfigure;

import io.macula.gossip.actuate.MessageObservations;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.condition.OnGossipEnabled;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.message.MessageObserver;
import io.micrometer.observation.ObservationRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link MessageObservations}.
 */
@AutoConfiguration(
		afterName = { "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
				"org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration" })
@NotScanned
@ConditionalOnClass(ObservationRegistry.class)
@ConditionalOnBean(ObservationRegistry.class)
@Conditional(OnGossipEnabled.class)
@Import(LateBeansRegistrar.class)
public final class GossipObservationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(MessageObserver.class)
	MessageObservations gossipMessageObservations(ObjectProvider<ObservationRegistry> registry, LateBeans lateBeans) {
		return MessageObservations.of(lateBeans.registry(registry::getObject));
	}

}
