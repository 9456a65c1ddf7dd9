package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.condition.OnGossipEnabled;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.json.jackson3.JacksonMessageConverter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that converts records and beans in
 * messages with Jackson 3, using the application's {@code JsonMapper} if there is one.
 */
@AutoConfiguration
@NotScanned
@ConditionalOnClass(JsonMapper.class)
@Conditional(OnGossipEnabled.class)
@Import(LateBeansRegistrar.class)
public final class GossipJacksonAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(GossipMessageConverter.class)
	JacksonMessageConverter gossipMessageConverter(ObjectProvider<JsonMapper> mapper, LateBeans lateBeans) {
		return JacksonMessageConverter.of(lateBeans.mapper(() -> mapper.getIfUnique(JsonMapper::shared)));
	}

}
