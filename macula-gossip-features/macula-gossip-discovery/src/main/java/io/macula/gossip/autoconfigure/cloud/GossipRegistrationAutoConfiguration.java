package io.macula.gossip.autoconfigure.cloud;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.cloud.GossipRegistration;
import io.macula.gossip.cloud.GossipServiceRegistry;
import io.macula.gossip.cloud.ServiceCatalog;
import io.macula.gossip.routing.Rotation;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a {@link Registration} and a
 * {@link ServiceRegistry}, unless another registry provides them. It comes last so that
 * it sees theirs.
 */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@NotScanned
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(Registration.class)
@ConditionalOnBean(ServiceCatalog.class)
public final class GossipRegistrationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(Registration.class)
	GossipRegistration gossipRegistration(GossipClusterService cluster, Environment environment,
			ServiceCatalog catalog) {
		return new GossipRegistration(cluster,
				environment.getProperty("spring.application.name", "application").strip(), catalog);
	}

	@Bean
	@ConditionalOnBean({ GossipRegistration.class, Rotation.class })
	@ConditionalOnMissingBean({ ServiceRegistry.class, AutoServiceRegistration.class })
	GossipServiceRegistry gossipServiceRegistry(GossipClusterService cluster, Rotation rotation) {
		return new GossipServiceRegistry(cluster, rotation);
	}

	/**
	 * Spring Cloud's own configuration of the endpoint runs before the registry exists.
	 */
	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
	@ConditionalOnBean(Rotation.class)
	@ConditionalOnMissingBean({ Registration.class, ServiceRegistry.class, AutoServiceRegistration.class })
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnAvailableEndpoint
		@ConditionalOnMissingBean
		ServiceRegistryEndpoint gossipServiceRegistryEndpoint(ServiceRegistry<?> registry, Registration registration) {
			ServiceRegistryEndpoint endpoint = new ServiceRegistryEndpoint(registry);
			endpoint.setRegistration(registration);
			return endpoint;
		}

	}

}
