package io.macula.gossip.contract.injection;

import java.io.IOException;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.contract.injection.InjectionContractIT.Price;
import io.macula.gossip.event.ClusterEventPublisher;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * An application whose mapper has a serializer that needs the starter's beans, with the
 * version of Jackson that Spring Boot uses.
 */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Serializers {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(JacksonModule.class)
	static class Jackson3 {

		@Bean
		JacksonModule signingModule(GossipClusterService service, ClusterEventPublisher events) {
			return new SimpleModule().addSerializer(Price.class, new ValueSerializer<Price>() {

				@Override
				public void serialize(Price price, JsonGenerator json, SerializationContext context) {
					json.writePOJO(Map.of("item", price.item() + " from " + service.getCluster()));
				}

			});
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Jackson2 {

		@Bean
		com.fasterxml.jackson.databind.Module signingModule2(GossipClusterService service,
				ClusterEventPublisher events) {
			return new com.fasterxml.jackson.databind.module.SimpleModule().addSerializer(Price.class,
					new JsonSerializer<Price>() {

						@Override
						public void serialize(Price price, com.fasterxml.jackson.core.JsonGenerator json,
								SerializerProvider provider) throws IOException {
							json.writeObject(Map.of("item", price.item() + " from " + service.getCluster()));
						}

					});
		}

	}

}
