package io.macula.gossip.autoconfigure;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.autoconfigure.metadata.ConfiguredMetadata;
import io.macula.gossip.autoconfigure.metadata.ServerMetadata;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.routing.Rotation;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * What the node publishes: its application's name, the configured metadata, and its
 * servers while it is in rotation.
 */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
class MetadataConfiguration {

	@Bean
	BuilderPart gossipMetadataPart(ApplicationContext context, ConfiguredMetadata configured, WebServerMetadata web,
			Rotation rotation) {
		return (builder) -> {
			builder.applicationName(ApplicationName.of(context.getEnvironment()))
				.metadata(configured::values)
				.defaultMetadata(defaultMetadata(context, web));
			ServiceHooks.filterMetadata(builder, rotation::filter);
		};
	}

	private static Supplier<Map<String, String>> defaultMetadata(ApplicationContext context, WebServerMetadata web) {
		List<ServerMetadata> others = context.getBeanProvider(ServerMetadata.class).stream().toList();
		Environment environment = context.getEnvironment();
		String pod = CloudPlatform.KUBERNETES.isActive(environment) ? environment.getProperty("HOSTNAME") : null;
		return () -> {
			Map<String, String> metadata = new HashMap<>(web.get());
			others.forEach((server) -> metadata.putAll(server.entries()));
			if (StringUtils.hasText(pod)) {
				metadata.put(ServiceMetadata.POD, pod);
			}
			return metadata;
		};
	}

	@Bean
	ConfiguredMetadata gossipConfiguredMetadata(ApplicationContext context, GossipProperties properties) {
		return new ConfiguredMetadata(context, properties.getMetadata());
	}

	@Bean
	WebServerMetadata gossipWebServerMetadata(ApplicationContext context, GossipProperties properties) {
		return new WebServerMetadata(context, properties.getDiscovery().getHost(), properties.getDiscovery().getPort(),
				properties.getAdvertisedHost());
	}

	@Bean
	Rotation gossipRotation(ApplicationContext context, GossipProperties properties) {
		Set<Rotation.Reason> reasons = new HashSet<>();
		if (!properties.getDiscovery().isRegister() || !Binder.get(context.getEnvironment())
			.bind("spring.cloud.service-registry.auto-registration.enabled", Boolean.class)
			.orElseGet(() -> true)) {
			reasons.add(Rotation.Reason.UNREGISTERED);
		}
		if (properties.getDiscovery().getHealthGroup() != null) {
			reasons.add(Rotation.Reason.UNHEALTHY);
		}
		return new Rotation(reasons,
				() -> context.getBeansOfType(GossipClusterService.class, false, false)
					.values()
					.forEach(GossipClusterService::refreshMetadata));
	}

}
