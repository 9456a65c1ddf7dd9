package io.macula.gossip.hazelcast;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.properties.PropertyDefinition;
import com.hazelcast.logging.ILogger;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.DiscoveryStrategy;
import com.hazelcast.spi.discovery.DiscoveryStrategyFactory;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.feature.FeatureNode;

/**
 * Makes a Hazelcast configuration join through the cluster. Hazelcast properties that the
 * application has set stay as they are.
 */
public final class HazelcastJoin {

	private static final String LOCAL_ADDRESS = "hazelcast.local.localAddress";

	private final FeatureNode cluster;

	private final LocalMembers members;

	private final Runnable startCluster;

	private final Duration initialDelay;

	private final boolean testNetwork;

	private volatile boolean applied;

	/**
	 * Create the customization.
	 * @param cluster the cluster
	 * @param startCluster starts it, unless the application does so itself
	 * @param initialDelay how long a member listens for others before it founds a cluster
	 * @param testNetwork whether the node is a test's, which must not reach another host
	 */
	public HazelcastJoin(FeatureNode cluster, Runnable startCluster, Duration initialDelay, boolean testNetwork) {
		this.cluster = cluster;
		this.members = new LocalMembers(cluster);
		this.startCluster = startCluster;
		this.initialDelay = initialDelay;
		this.testNetwork = testNetwork;
	}

	public boolean isApplied() {
		return this.applied;
	}

	public void applyTo(Config config) {
		JoinConfig join = config.getAdvancedNetworkConfig().isEnabled() ? config.getAdvancedNetworkConfig().getJoin()
				: config.getNetworkConfig().getJoin();
		checkConflicts(config, join);
		this.applied = true;
		join.getAutoDetectionConfig().setEnabled(false);
		join.getDiscoveryConfig().addDiscoveryStrategyConfig(new DiscoveryStrategyConfig(new Factory(config)));
		config.setProperty("hazelcast.discovery.enabled", "true");
		// Spring closes the member after the drain; the hook would end it at SIGTERM
		setDefault(config, "hazelcast.shutdownhook.enabled", "false");
		// The strategy does the waiting
		setDefault(config, "hazelcast.wait.seconds.before.join", "0");
		// Members that started on both sides of a partition would merge only after
		// minutes
		setDefault(config, "hazelcast.merge.first.run.delay.seconds", "15");
		setDefault(config, "hazelcast.merge.next.run.delay.seconds", "15");

		this.startCluster.run();
		if (this.testNetwork) {
			keepOnLoopback(config);
		}
		if (this.testNetwork || !this.cluster.service().isRunning() || this.cluster.isStandalone()) {
			// As in a test, which sends no packet
			setDefault(config, "hazelcast.phone.home.enabled", "false");
		}
		else if (!config.getAdvancedNetworkConfig().isEnabled()
				&& !config.getNetworkConfig().getInterfaces().isEnabled()) {
			// Hazelcast would take any interface, such as a container bridge
			this.cluster.service()
				.getStatus()
				.interfaces()
				.stream()
				.findFirst()
				.ifPresent((used) -> setDefault(config, LOCAL_ADDRESS, used.address().getHostAddress()));
		}
	}

	private static void keepOnLoopback(Config config) {
		config.getNetworkConfig().setPublicAddress(null).getInterfaces().setEnabled(false);
		config.setProperty(LOCAL_ADDRESS, "127.0.0.1");
		config.setProperty("hazelcast.socket.bind.any", "false");
	}

	private static void checkConflicts(Config config, JoinConfig join) {
		Map<String, Boolean> methods = new TreeMap<>(Map.of("multicast", join.getMulticastConfig().isEnabled(),
				"tcp-ip", join.getTcpIpConfig().isEnabled(), "aws", join.getAwsConfig().isEnabled(), "gcp",
				join.getGcpConfig().isEnabled(), "azure", join.getAzureConfig().isEnabled(), "kubernetes",
				join.getKubernetesConfig().isEnabled(), "eureka", join.getEurekaConfig().isEnabled(),
				"discovery-strategies", join.getDiscoveryConfig().isEnabled()));
		String section = config.getAdvancedNetworkConfig().isEnabled() ? "advanced-network.join." : "network.join.";
		String enabled = methods.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.map((method) -> section + method.getKey())
			.collect(Collectors.joining(", "));
		if (!enabled.isEmpty()) {
			throw new GossipConfigurationException("hazelcast.enabled",
					"Hazelcast can use only one join method, and its configuration also enables %s.".formatted(enabled),
					"Turn off %s in the Hazelcast configuration, or set macula.gossip.hazelcast.enabled=false."
						.formatted(enabled));
		}
	}

	private static void setDefault(Config config, String name, String value) {
		if (config.getProperty(name) == null) {
			config.setProperty(name, value);
		}
	}

	private final class Factory implements DiscoveryStrategyFactory {

		private final Config config;

		Factory(Config config) {
			this.config = config;
		}

		@Override
		public Class<? extends DiscoveryStrategy> getDiscoveryStrategyType() {
			return GossipDiscoveryStrategy.class;
		}

		@Override
		@SuppressWarnings("rawtypes")
		public DiscoveryStrategy newDiscoveryStrategy(DiscoveryNode member, ILogger logger,
				Map<String, Comparable> properties) {
			return new GossipDiscoveryStrategy(HazelcastJoin.this.cluster, HazelcastJoin.this.members,
					HazelcastJoin.this.initialDelay, this.config.getClusterName(), member.getPrivateAddress());
		}

		@Override
		public Collection<PropertyDefinition> getConfigurationProperties() {
			return List.of();
		}

	}

}
