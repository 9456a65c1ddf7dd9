package io.macula.gossip.autoconfigure;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.binding.PropertyChecks;
import io.macula.gossip.autoconfigure.binding.RefreshCheck;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.check.NoWebServerAdvice;
import io.macula.gossip.autoconfigure.check.PreferredNetworkCheck;
import io.macula.gossip.autoconfigure.check.StandaloneCheck;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.autoconfigure.condition.OnGossipEnabled;
import io.macula.gossip.autoconfigure.handler.GossipHandlers;
import io.macula.gossip.autoconfigure.lifecycle.ContextTree;
import io.macula.gossip.autoconfigure.lifecycle.DirectDelivery;
import io.macula.gossip.autoconfigure.lifecycle.LateBeans;
import io.macula.gossip.autoconfigure.lifecycle.LeaveLast;
import io.macula.gossip.autoconfigure.lifecycle.ReadinessListener;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.autoconfigure.metadata.ConfiguredMetadata;
import io.macula.gossip.autoconfigure.metadata.ServerMetadata;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.cloud.Rotation;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.service.DistinctClusters;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.service.ObservedMessages;
import io.macula.gossip.service.ServiceHooks;
import io.macula.gossip.support.Advisory;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.WarningSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.system.JavaVersion;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that makes the application a member
 * of a cluster.
 */
@AutoConfiguration
@Conditional(OnGossipEnabled.class)
@ImportRuntimeHints(DirectDelivery.Hints.class)
@EnableConfigurationProperties(GossipProperties.class)
@Import(LateBeans.class)
public final class GossipAutoConfiguration {

	private static final String THREAD_NAME_PREFIX = "gossip-";

	@Bean
	static PropertyChecks gossipPropertyChecks(ConfigurableEnvironment environment) {
		return new PropertyChecks(GossipProperties.class, environment);
	}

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
			ConfiguredMetadata metadata, WebServerMetadata web, ReadinessListener readiness, Rotation rotation,
			@Qualifier("gossipTaskScheduler") ObjectProvider<TaskScheduler> taskScheduler,
			ObjectProvider<LoopScheduler> loopScheduler, ContextTree contextTree, ObjectProvider<SslBundles> sslBundles,
			ObjectProvider<GossipPeerSource> peerSources, LateBeans lateBeans,
			ObjectProvider<MessageObserver> messageObserver,
			ObjectProvider<GossipClusterBuilderCustomizer> customizers) {
		Environment environment = context.getEnvironment();
		GossipClusterBuilder builder = new GossipClusterBuilder(
				taskScheduler.getIfAvailable(() -> loopScheduler.getObject().taskScheduler()))
			.applicationName(ApplicationName.of(environment))
			.autoStartup(properties.isAutoStartup())
			.standalone(properties.isStandalone())
			.addr(properties.getAddr())
			.port(properties.getPort())
			.interval(properties.getInterval())
			.ttl(properties.getTtl())
			.secret(properties.getSecret())
			.acceptedSecrets(properties.getAcceptedSecrets())
			.environment(properties.getEnvironment())
			.nodeName(properties.getNodeName())
			.interfaces(properties.getInterfaces())
			.peers(properties.getPeers())
			.peerSources(peerSources.orderedStream().toList())
			.peerExchange(properties.isPeerExchange())
			.erlangNodes(properties.getErlangNodes())
			.advertisedHost(properties.getAdvertisedHost())
			.advertisedPort(properties.getAdvertisedPort())
			.maxNodes(properties.getMaxNodes())
			.failureDetection(properties.getFailureDetection())
			.connectionMode(properties.getConnectionMode())
			.protocol(properties.getProtocol())
			.links(properties.getDistribution())
			.metadata(metadata::values)
			.defaultMetadata(defaultMetadata(context, web))
			.ready(readiness.isReady())
			.trustOpenCluster(properties.isTrustOpenCluster())
			.messageConverter(lateBeans.converter())

			.publishTo(contextTree::publish)
			.listeners(contextTree::listeners);
		ServiceHooks.install(builder, rotation::filter, contextTree::awaitListeners);
		ServiceHooks.beforeStart(builder, lateBeans::beforeStart);
		TestEnvironment.guard(builder, environment);
		if (FeatureSwitch.PHOENIX.isOn(environment)) {
			ServiceHooks.usePhoenix(builder);
		}
		messageObserver.ifUnique((observer) -> ObservedMessages.by(observer, builder));
		DistributionProperties.Ssl ssl = properties.getDistribution().getSsl();
		if (ssl.getBundle() != null && !properties.isStandalone()) {
			BundleTls tls = new BundleTls(ssl.getBundle(), sslBundles.getIfAvailable(), ssl.isVerifyHost());
			builder.links((links) -> links.followTls(tls));
		}
		if (usesVirtualThreads(environment)) {
			builder.threads(IsolatedThreads.virtual(THREAD_NAME_PREFIX));
		}
		customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
		builder.links((links) -> TestEnvironment.adapt(links, environment));
		// With AOT, the condition was evaluated at build time
		return FeatureSwitch.GOSSIP.isOn(environment) ? builder : builder.standalone(false).autoStartup(false);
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

	/**
	 * Apply the rule of Spring Boot's {@code Threading}, whose package differs between
	 * 3.5 and 4.
	 */
	private static boolean usesVirtualThreads(Environment environment) {
		return environment.getProperty("spring.threads.virtual.enabled", boolean.class, false)
				&& JavaVersion.getJavaVersion().isEqualOrNewerThan(JavaVersion.TWENTY_ONE);
	}

	@Bean
	@ConditionalOnMissingBean
	GossipClusterService gossipClusterService(GossipClusterBuilder gossipClusterBuilder) {
		return gossipClusterBuilder.build();
	}

	/**
	 * Fail at start-up if two clusters cannot be distinguished, however their services
	 * were created.
	 */
	@Bean
	static SmartInitializingSingleton gossipClustersCheck(ListableBeanFactory beans,
			ConfigurableEnvironment environment) {
		return () -> {
			Map<String, GossipClusterService> services = beans.getBeansOfType(GossipClusterService.class);
			DistinctClusters.check(services);
			Advisory.check("the standalone mode", () -> StandaloneCheck.run(services, environment));
		};
	}

	@Bean
	static GossipHandlers gossipHandlers(ConfigurableListableBeanFactory beans) {
		return new GossipHandlers(beans);
	}

	@Bean
	static LazyInitializationExcludeFilter gossipClustersCheckIsNeverLazy() {
		return (name, definition, type) -> name.equals("gossipClustersCheck") || name.equals("gossipHandlers");
	}

	@Bean
	ContextTree gossipContextTree(ApplicationContext context, ListableBeanFactory beans,
			ObjectProvider<GossipListener> listeners) {
		return new ContextTree(context, beans, listeners);
	}

	@Bean
	WarningSource gossipServiceWarnings() {
		return (cluster) -> ServiceInternals.of(cluster).limitations();
	}

	@Bean
	PreferredNetworkCheck gossipPreferredNetworkCheck(Environment environment,
			ObjectProvider<GossipClusterService> service) {
		return new PreferredNetworkCheck(environment, service);
	}

	@Bean
	NoWebServerAdvice gossipNoWebServerAdvice(ObjectProvider<GossipClusterService> services) {
		return new NoWebServerAdvice(services);
	}

	@Bean
	WebServerMetadata gossipWebServerMetadata(ApplicationContext context, GossipProperties properties) {
		return new WebServerMetadata(context, properties.getDiscovery().getHost(), properties.getDiscovery().getPort(),
				properties.getAdvertisedHost());
	}

	@Bean
	ReadinessListener gossipReadinessListener(ApplicationContext context, WebServerMetadata web,
			GossipProperties properties) {
		return new ReadinessListener(context, web, properties.getDrain().getTimeout(),
				properties.getDrain().getDelay());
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

	@Bean
	LeaveLast gossipLeaveLast(ApplicationContext context, ConfigurableListableBeanFactory beans) {
		return new LeaveLast(context, beans);
	}

	@Bean
	@Lazy(false)
	RefreshCheck gossipRefreshCheck(ConfigurableEnvironment environment) {
		return new RefreshCheck(GossipProperties.class, environment);
	}

	@Bean
	ConfiguredMetadata gossipConfiguredMetadata(ApplicationContext context, GossipProperties properties) {
		return new ConfiguredMetadata(context, properties.getMetadata());
	}

}
