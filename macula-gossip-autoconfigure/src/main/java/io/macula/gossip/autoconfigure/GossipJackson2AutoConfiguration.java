package io.macula.gossip.autoconfigure;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.condition.OnGossipEnabled;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.json.jackson2.JacksonMessageConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that converts records and beans in
 * messages with Jackson 2, on Spring Boot 3 or when Jackson 3 is absent.
 */
@AutoConfiguration(before = GossipJacksonAutoConfiguration.class)
@NotScanned
@ConditionalOnClass(ObjectMapper.class)
@Conditional({ OnGossipEnabled.class, GossipJackson2AutoConfiguration.Jackson2Preferred.class })
@Import(LateBeansRegistrar.class)
public final class GossipJackson2AutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(GossipMessageConverter.class)
	JacksonMessageConverter gossipJackson2MessageConverter(ObjectProvider<ObjectMapper> mapper, LateBeans lateBeans) {
		return JacksonMessageConverter.of(lateBeans.<@Nullable ObjectMapper>mapper(mapper::getIfUnique));
	}

	static class Jackson2Preferred extends AnyNestedCondition {

		Jackson2Preferred() {
			super(ConfigurationPhase.PARSE_CONFIGURATION);
		}

		@ConditionalOnMissingClass("tools.jackson.databind.json.JsonMapper")
		static class NoJackson3 {

		}

		@ConditionalOnClass(name = "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration")
		static class SpringBoot3 {

		}

	}

}
