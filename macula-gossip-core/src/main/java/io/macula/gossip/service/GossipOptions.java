package io.macula.gossip.service;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.service.config.AdvertisedAddress;
import io.macula.gossip.service.config.Callbacks;
import io.macula.gossip.service.config.Collaborators;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.KeyChecks;
import io.macula.gossip.service.config.SettingChecks;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * The unvalidated options that a {@link GossipClusterBuilder} collects, with their
 * defaults. Not thread-safe.
 */
final class GossipOptions {

	static final Duration DEFAULT_INTERVAL = Duration.ofMillis(1500);

	static final int DEFAULT_MAX_NODES = 4096;

	final TaskScheduler taskScheduler;

	final List<Supplier<List<Consumer<GossipEvent>>>> listeners = new ArrayList<>();

	final List<Supplier<List<Consumer<NodeReadinessEvent>>>> readinessListeners = new ArrayList<>();

	String cluster = GossipClusterService.DEFAULT_CLUSTER;

	boolean autoStartup = true;

	boolean standalone;

	@Nullable String nodeName;

	@Nullable String applicationName;

	@Nullable String environment;

	@Nullable String addr;

	int port = GossipSettings.DEFAULT_PORT;

	Duration interval = DEFAULT_INTERVAL;

	int ttl = 1;

	@Nullable String secret;

	List<String> acceptedSecrets = List.of();

	List<String> interfaces = List.of();

	List<String> peers = List.of();

	List<GossipPeerSource> peerSources = List.of();

	boolean peerExchange = true;

	List<String> erlangNodes = List.of();

	@Nullable String advertisedHost;

	@Nullable Integer advertisedPort;

	int maxNodes = DEFAULT_MAX_NODES;

	FailureDetectionSettings failureDetection = new FailureDetectionSettings();

	ConnectionMode connectionMode = ConnectionMode.DISTRIBUTION;

	Protocol protocol = Protocol.MACULA;

	LinkSettings links = new LinkSettings();

	Supplier<Map<String, String>> metadata = Map::of;

	Supplier<Map<String, String>> defaultMetadata = Map::of;

	UnaryOperator<Map<String, String>> metadataFilter = UnaryOperator.identity();

	Runnable awaitListeners = () -> {
	};

	Runnable beforeStart = () -> {
	};

	Consumer<GossipSettings> beforeSockets = (settings) -> {
	};

	boolean ready = true;

	@Nullable Boolean trustOpenCluster;

	boolean phoenix;

	boolean checksKeys = true;

	@Nullable GossipMessageConverter messageConverter;

	MessageObserver messageObserver = MessageObserver.NONE;

	Clock clock = Clock.systemUTC();

	@Nullable ThreadFactory threads;

	Transport transport = Transport.sockets();

	GossipOptions(TaskScheduler taskScheduler) {
		this.taskScheduler = taskScheduler;
	}

	/**
	 * Validate the options.
	 * @return the validated settings
	 * @throws GossipConfigurationException if a value is invalid
	 */
	GossipSettings check() {
		SettingChecks.basics(this.cluster, this.port, this.ttl, this.interval, this.maxNodes);
		SettingChecks.metadata(this.metadata.get());
		Transport transport = this.standalone ? Transport.standalone() : this.transport;
		List<Secret> secrets = this.standalone ? List.of() : SettingChecks.secrets(this.secret, this.acceptedSecrets);
		CookieChoice cookies = cookies();
		if (!this.standalone && this.secret == null && !this.acceptedSecrets.isEmpty()) {
			SettingChecks.acceptedSecretsAlone(this.protocol, cookies);
		}
		OwnedThreads threads = new OwnedThreads((this.threads != null) ? this.threads : IsolatedThreads.platform());
		LinkSettings links = new LinkSettings(this.links);
		ThreadFactory linkThreads = (this.threads != null) ? this.threads : links.threads();
		links.useThreads((task) -> threads.add(linkThreads.newThread(task)));
		String group = (this.addr != null) ? this.addr : this.protocol.defaultAddr();
		NodeName name = SettingChecks.nodeName(this.nodeName);
		return new GossipSettings(this.cluster, this.autoStartup || this.standalone, name, this.applicationName,
				SettingChecks.environment(this.environment, this.connectionMode),
				SettingChecks.group(group, this.port, this.ttl), this.ttl,
				SettingChecks.interfaces(group, this.interfaces), this.peerExchange,
				SettingChecks.erlangNodes(unlessStandalone(this.erlangNodes), this.connectionMode),
				AdvertisedAddress.of(this.advertisedHost, this.advertisedPort, name), this.protocol, !secrets.isEmpty(),
				SettingChecks.membership(this.connectionMode, this.interval, this.failureDetection, this.protocol,
						this.maxNodes, !secrets.isEmpty()),
				links, cookies, this.ready, this.trustOpenCluster, this.phoenix,
				new Collaborators(transport,
						SettingChecks.format(this.standalone ? Protocol.MACULA : this.protocol, secrets, links,
								2 * this.maxNodes, this.clock),
						SettingChecks.encryption(links, cookies, transport.requiresChallenge()),
						new MessageCodec(this.messageConverter), this.taskScheduler, threads, this.clock),
				callbacks());
	}

	private @Nullable CookieChoice cookies() {
		if (this.standalone && this.connectionMode == ConnectionMode.DISTRIBUTION) {
			this.links.check();
			return CookieChoice.standalone();
		}
		return SettingChecks.cookies(this.connectionMode, this.links, this.secret, this.acceptedSecrets);
	}

	private <T> List<T> unlessStandalone(List<T> values) {
		return this.standalone ? List.of() : values;
	}

	private Callbacks callbacks() {
		return new Callbacks(
				SettingChecks.peerSources(unlessStandalone(this.peers), this.port, unlessStandalone(this.peerSources)),
				this.messageObserver, this.metadata, this.defaultMetadata, this.metadataFilter, this.listeners,
				this.readinessListeners, this.awaitListeners, this.beforeStart, keyCheck().andThen(this.beforeSockets));
	}

	/**
	 * A node that never starts, as in a training run, needs no real key.
	 */
	private Consumer<GossipSettings> keyCheck() {
		boolean checks = this.checksKeys;
		String secret = this.secret;
		return (settings) -> {
			boolean links = settings.cookies() != null;
			if (checks) {
				KeyChecks.check(secret, links ? settings.links().getCookie() : null,
						links ? System::getenv : (name) -> null);
			}
		};
	}

}
