package io.macula.gossip.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Protocol;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;

/**
 * Configuration properties for the cluster. Values are validated where they are used, by
 * the service's builder.
 */
@ConfigurationProperties("macula.gossip")
@NotScanned
public class GossipProperties {

	/**
	 * Whether to enable clustering and create its beans.
	 */
	private boolean enabled = true;

	/**
	 * Whether to join the cluster at start-up. If false, all beans are still created, and
	 * the node joins when start() is called on the service.
	 */
	private boolean autoStartup = true;

	/**
	 * Whether the application runs as a cluster of one, as in tests or on a laptop. It
	 * then opens no socket, needs no secret and runs every job itself.
	 */
	private boolean standalone;

	/**
	 * Multicast group for announcements, or 255.255.255.255 to broadcast. Must be the
	 * same on every node. If not set and the protocol is one of libcluster, 233.252.1.32
	 * is used.
	 */
	private @Nullable String addr;

	/**
	 * UDP port for announcements. Must be the same on every node.
	 */
	private int port = 45892;

	/**
	 * Time between announcements, from 10 ms to 1 h. Use the same value on every node.
	 */
	private Duration interval = Duration.ofMillis(1500);

	/**
	 * Multicast time-to-live (TTL) of announcements: 0 keeps them on this machine, 1 on
	 * this subnet, and each increment above 1 crosses one more multicast router. It
	 * limits only what is sent: with 0, the node still receives announcements from other
	 * hosts, and links with them.
	 */
	private int ttl = 1;

	/**
	 * Secret that signs announcements (with libcluster, encrypts them). Unless a cookie
	 * is set, it also authenticates and encrypts links. Use the same value on every node.
	 * Announcements that are not signed with this or an accepted secret are rejected. If
	 * not set and there is no cookie, any host on the network can join the cluster.
	 */
	private @Nullable String secret;

	/**
	 * Additional secrets that are accepted but not used for signing. Use them to rotate
	 * the secret one node at a time, or to add a secret to a cluster that has a cookie.
	 */
	private List<String> acceptedSecrets = new ArrayList<>();

	/**
	 * Name of this node's environment, such as staging. Two nodes whose names differ do
	 * not link. If not set, the node links with any.
	 */
	private @Nullable String environment;

	/**
	 * Unique name of this node, in the form name@host. If not set, it is generated from
	 * the application name, the process ID and the address of the selected interface.
	 */
	private @Nullable String nodeName;

	/**
	 * Network interfaces to use, by name, address or network (such as 192.168.0.0/16).
	 * Each is used whenever it is available. Selected automatically if not set.
	 */
	private List<String> interfaces = new ArrayList<>();

	/**
	 * Hosts that also receive announcements by unicast, for networks without multicast.
	 * Each entry is a host name or address with an optional port. Host names are resolved
	 * periodically.
	 */
	private List<String> peers = new ArrayList<>();

	/**
	 * Whether linked nodes exchange the addresses of their members, so that one peer is
	 * enough to find the whole cluster. Needs a secret or cookie.
	 */
	private boolean peerExchange = true;

	/**
	 * Erlang or Elixir nodes to dial, as name@host, with the visible nodes that they
	 * know. The host may be a DNS name whose addresses name the nodes.
	 */
	private List<String> erlangNodes = new ArrayList<>();

	/**
	 * Host at which other nodes reach this one, such as the address of a container's
	 * host. Used in the default node name and in service discovery. If not set, the
	 * address of the selected interface.
	 */
	private @Nullable String advertisedHost;

	/**
	 * UDP port under which the port for announcements is published. If not set, the same
	 * port.
	 */
	private @Nullable Integer advertisedPort;

	/**
	 * Maximum number of tracked nodes, and of links.
	 */
	private int maxNodes = 4096;

	/**
	 * How nodes are determined to be connected: by a TCP link that uses Erlang's
	 * distribution protocol, or by heartbeats.
	 */
	private ConnectionMode connectionMode = ConnectionMode.DISTRIBUTION;

	/**
	 * Wire format of announcements: macula, libcluster or libcluster-authenticated.
	 */
	private Protocol protocol = Protocol.MACULA;

	/**
	 * Metadata published to connected nodes. The web server's port is added as http.port.
	 */
	private Map<String, String> metadata = new LinkedHashMap<>();

	/**
	 * Whether to trust nodes on other machines although the cluster has no secret or
	 * cookie. Any host on the network can then call handlers, and receive requests and
	 * events. If not set, they are not trusted, and a feature that needs all instances
	 * does not start; false says that all instances share one machine.
	 */
	private @Nullable Boolean trustOpenCluster;

	@NestedConfigurationProperty
	private final DistributionProperties distribution = new DistributionProperties();

	@NestedConfigurationProperty
	private final FailureDetectionSettings failureDetection = new FailureDetectionSettings();

	@NestedConfigurationProperty
	private final CacheEvictionProperties cache = new CacheEvictionProperties();

	@NestedConfigurationProperty
	private final LeaderProperties leader = new LeaderProperties();

	@NestedConfigurationProperty
	private final PhoenixProperties phoenix = new PhoenixProperties();

	@NestedConfigurationProperty
	private final HazelcastDiscoveryProperties hazelcast = new HazelcastDiscoveryProperties();

	private final Health health = new Health();

	private final Discovery discovery = new Discovery();

	private final Drain drain = new Drain();

	public boolean isEnabled() {
		return this.enabled;
	}

	public void setEnabled(boolean enabled) {
		this.enabled = enabled;
	}

	public boolean isAutoStartup() {
		return this.autoStartup;
	}

	public void setAutoStartup(boolean autoStartup) {
		this.autoStartup = autoStartup;
	}

	/**
	 * Return whether the application runs as a cluster of one.
	 * @return the value
	 */
	public boolean isStandalone() {
		return this.standalone;
	}

	/**
	 * Set whether the application runs as a cluster of one.
	 * @param standalone the value
	 */
	public void setStandalone(boolean standalone) {
		this.standalone = standalone;
	}

	public @Nullable String getAddr() {
		return this.addr;
	}

	public void setAddr(@Nullable String addr) {
		this.addr = addr;
	}

	public int getPort() {
		return this.port;
	}

	public void setPort(int port) {
		this.port = port;
	}

	public Duration getInterval() {
		return this.interval;
	}

	public void setInterval(Duration interval) {
		this.interval = interval;
	}

	public int getTtl() {
		return this.ttl;
	}

	public void setTtl(int ttl) {
		this.ttl = ttl;
	}

	public @Nullable String getSecret() {
		return this.secret;
	}

	public void setSecret(@Nullable String secret) {
		this.secret = secret;
	}

	public List<String> getAcceptedSecrets() {
		return this.acceptedSecrets;
	}

	public void setAcceptedSecrets(List<String> acceptedSecrets) {
		this.acceptedSecrets = acceptedSecrets;
	}

	public @Nullable String getEnvironment() {
		return this.environment;
	}

	public void setEnvironment(@Nullable String environment) {
		this.environment = environment;
	}

	public @Nullable String getNodeName() {
		return this.nodeName;
	}

	public void setNodeName(@Nullable String nodeName) {
		this.nodeName = nodeName;
	}

	public List<String> getInterfaces() {
		return this.interfaces;
	}

	public void setInterfaces(List<String> interfaces) {
		this.interfaces = interfaces;
	}

	public List<String> getPeers() {
		return this.peers;
	}

	public void setPeers(List<String> peers) {
		this.peers = peers;
	}

	public List<String> getErlangNodes() {
		return this.erlangNodes;
	}

	public void setErlangNodes(List<String> erlangNodes) {
		this.erlangNodes = erlangNodes;
	}

	public boolean isPeerExchange() {
		return this.peerExchange;
	}

	public void setPeerExchange(boolean peerExchange) {
		this.peerExchange = peerExchange;
	}

	public @Nullable String getAdvertisedHost() {
		return this.advertisedHost;
	}

	public void setAdvertisedHost(@Nullable String advertisedHost) {
		this.advertisedHost = advertisedHost;
	}

	public @Nullable Integer getAdvertisedPort() {
		return this.advertisedPort;
	}

	public void setAdvertisedPort(@Nullable Integer advertisedPort) {
		this.advertisedPort = advertisedPort;
	}

	public int getMaxNodes() {
		return this.maxNodes;
	}

	public void setMaxNodes(int maxNodes) {
		this.maxNodes = maxNodes;
	}

	public ConnectionMode getConnectionMode() {
		return this.connectionMode;
	}

	public void setConnectionMode(ConnectionMode connectionMode) {
		this.connectionMode = connectionMode;
	}

	public Protocol getProtocol() {
		return this.protocol;
	}

	public void setProtocol(Protocol protocol) {
		this.protocol = protocol;
	}

	public Map<String, String> getMetadata() {
		return this.metadata;
	}

	public void setMetadata(Map<String, String> metadata) {
		this.metadata = metadata;
	}

	public DistributionProperties getDistribution() {
		return this.distribution;
	}

	public FailureDetectionSettings getFailureDetection() {
		return this.failureDetection;
	}

	/**
	 * Copy the timeouts for failure detection. The {@code configprops} endpoint omits a
	 * group from another package unless it has a setter.
	 * @param failureDetection the timeouts
	 */
	public void setFailureDetection(FailureDetectionSettings failureDetection) {
		BeanUtils.copyProperties(failureDetection, this.failureDetection);
	}

	public CacheEvictionProperties getCache() {
		return this.cache;
	}

	public PhoenixProperties getPhoenix() {
		return this.phoenix;
	}

	public LeaderProperties getLeader() {
		return this.leader;
	}

	public HazelcastDiscoveryProperties getHazelcast() {
		return this.hazelcast;
	}

	/**
	 * Check that a feature can exchange messages.
	 * @param setting the property that enables it, without the prefix
	 * @throws GossipConfigurationException in heartbeat mode
	 */
	public void requireLinks(String setting) {
		if (this.connectionMode != ConnectionMode.DISTRIBUTION) {
			throw new GossipConfigurationException(setting,
					"It needs links between the nodes, and heartbeat mode has none.",
					"Remove it, or set macula.gossip.connection-mode=distribution.");
		}
	}

	public Health getHealth() {
		return this.health;
	}

	public @Nullable Boolean getTrustOpenCluster() {
		return this.trustOpenCluster;
	}

	public void setTrustOpenCluster(@Nullable Boolean trustOpenCluster) {
		this.trustOpenCluster = trustOpenCluster;
	}

	public Discovery getDiscovery() {
		return this.discovery;
	}

	public Drain getDrain() {
		return this.drain;
	}

	/**
	 * Service discovery properties.
	 */
	public static class Discovery {

		/**
		 * Whether to provide Spring Cloud discovery clients that list the cluster's
		 * instances.
		 */
		private boolean enabled = true;

		/**
		 * Whether other applications discover this instance. If false, it can still call
		 * them. Also turned off by
		 * spring.cloud.service-registry.auto-registration.enabled=false.
		 */
		private boolean register = true;

		/**
		 * Health group, such as readiness, that takes this instance out of rotation while
		 * it is down. If not set, health is ignored.
		 */
		private @Nullable String healthGroup;

		/**
		 * Time between checks of the health group.
		 */
		private Duration healthInterval = Duration.ofSeconds(2);

		/**
		 * Order of the discovery clients. Eureka's and Consul's clients have order 0. The
		 * client with the lowest order that knows a service is used.
		 */
		private int order = 100;

		/**
		 * Host at which other nodes reach the web server. If not set, the advertised
		 * host, server.address or the address of this node's link.
		 */
		private @Nullable String host;

		/**
		 * Port at which other nodes reach the web server. If not set, the port that it
		 * listens on.
		 */
		private @Nullable Integer port;

		public boolean isEnabled() {
			return this.enabled;
		}

		public void setEnabled(boolean enabled) {
			this.enabled = enabled;
		}

		public boolean isRegister() {
			return this.register;
		}

		public void setRegister(boolean register) {
			this.register = register;
		}

		public @Nullable String getHealthGroup() {
			return this.healthGroup;
		}

		public void setHealthGroup(@Nullable String healthGroup) {
			this.healthGroup = healthGroup;
		}

		public Duration getHealthInterval() {
			return this.healthInterval;
		}

		public void setHealthInterval(Duration healthInterval) {
			this.healthInterval = healthInterval;
		}

		public int getOrder() {
			return this.order;
		}

		public void setOrder(int order) {
			this.order = order;
		}

		public @Nullable String getHost() {
			return this.host;
		}

		public void setHost(@Nullable String host) {
			this.host = host;
		}

		public @Nullable Integer getPort() {
			return this.port;
		}

		public void setPort(@Nullable Integer port) {
			this.port = port;
		}

	}

	/**
	 * Properties for draining requests before shutdown.
	 */
	public static class Drain {

		/**
		 * Maximum time to wait at shutdown for other nodes to stop routing to this one,
		 * including the delay.
		 */
		private Duration timeout = Duration.ofSeconds(2);

		/**
		 * Time that the web server keeps accepting requests after all nodes have
		 * acknowledged, for requests that were routed just before.
		 */
		private Duration delay = Duration.ofMillis(500);

		public Duration getTimeout() {
			return this.timeout;
		}

		public void setTimeout(Duration timeout) {
			this.timeout = timeout;
		}

		public Duration getDelay() {
			return this.delay;
		}

		public void setDelay(Duration delay) {
			this.delay = delay;
		}

	}

	/**
	 * Health indicator properties.
	 */
	public static class Health {

		/**
		 * Minimum number of other nodes that must be up for the health status to be UP.
		 */
		private int minimumNodes;

		public int getMinimumNodes() {
			return this.minimumNodes;
		}

		public void setMinimumNodes(int minimumNodes) {
			this.minimumNodes = minimumNodes;
		}

	}

}
