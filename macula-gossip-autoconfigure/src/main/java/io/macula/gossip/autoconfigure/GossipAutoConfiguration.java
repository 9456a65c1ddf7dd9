package io.macula.gossip.autoconfigure;

import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.condition.OnGossipEnabled;
import io.macula.gossip.autoconfigure.lifecycle.LateBeansRegistrar;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.system.JavaVersion;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.TaskScheduler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that makes the application a member
 * of a cluster. {@link PropertyMapping} passes the {@link GossipProperties} to a builder,
 * which builds the service. The other concerns are imported:
 * <ul>
 * <li>{@link LateBeansRegistrar}: when the mapper and the registry are looked up
 * <li>{@link MetadataConfiguration}: what the node publishes about its application
 * <li>{@link LifecycleConfiguration}: readiness, membership events and shutdown
 * <li>{@link CheckConfiguration}: mistakes in the properties and the set-up
 * <li>{@link MessageConfiguration}: handlers, conversion and observations
 * <li>{@link NetworkConfiguration}: peer sources and TLS
 * </ul>
 * Each integration, such as events or the leader, has an auto-configuration of its own.
 */
@AutoConfiguration
@NotScanned
@Conditional(OnGossipEnabled.class)
@EnableConfigurationProperties(GossipProperties.class)
// This order is also that of the listeners that have none of their own
@Import({ LateBeansRegistrar.class, MetadataConfiguration.class, LifecycleConfiguration.class, CheckConfiguration.class,
		MessageConfiguration.class, NetworkConfiguration.class })
public final class GossipAutoConfiguration {

	private static final String THREAD_NAME_PREFIX = "gossip-";

	@Bean
	@ConditionalOnMissingBean(name = "gossipTaskScheduler")
	LoopScheduler gossipLoopScheduler(Environment environment) {
		return usesVirtualThreads(environment) ? LoopScheduler.ofVirtualThreads(THREAD_NAME_PREFIX)
				: LoopScheduler.ofOneThread(THREAD_NAME_PREFIX);
	}

	@Bean
	@Scope("prototype")
	@ConditionalOnMissingBean
	GossipClusterBuilder gossipClusterBuilder(GossipProperties properties, ApplicationContext context,
			@Qualifier("gossipTaskScheduler") ObjectProvider<TaskScheduler> taskScheduler, List<BuilderPart> parts,
			ObjectProvider<GossipClusterBuilderCustomizer> customizers) {
		Environment environment = context.getEnvironment();
		GossipClusterBuilder builder = new GossipClusterBuilder(
				taskScheduler.getIfAvailable(() -> context.getBean(LoopScheduler.class).taskScheduler()));
		if (usesVirtualThreads(environment)) {
			builder.threads(IsolatedThreads.virtual(THREAD_NAME_PREFIX));
		}
		PropertyMapping.apply(properties, builder);
		parts.forEach((part) -> part.addTo(builder));
		TestEnvironment.guard(builder, environment);
		customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
		builder.links((links) -> TestEnvironment.adapt(links, environment));
		// With AOT, the condition was evaluated at build time
		return FeatureSwitch.GOSSIP.isOn(environment) ? builder : builder.standalone(false).autoStartup(false);
	}

	@Bean
	@ConditionalOnMissingBean
	GossipClusterService gossipClusterService(GossipClusterBuilder gossipClusterBuilder) {
		return gossipClusterBuilder.build();
	}

	/**
	 * Apply the rule of Spring Boot's {@code Threading}, whose package differs between
	 * 3.5 and 4.
	 */
	private static boolean usesVirtualThreads(Environment environment) {
		return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
				&& JavaVersion.getJavaVersion().isEqualOrNewerThan(JavaVersion.TWENTY_ONE);
	}

}
