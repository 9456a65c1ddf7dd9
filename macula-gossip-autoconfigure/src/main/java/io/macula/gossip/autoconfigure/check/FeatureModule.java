package io.macula.gossip.autoconfigure.check;

import java.util.List;
import java.util.Locale;

import io.macula.gossip.feature.NamedClass;
import org.jspecify.annotations.Nullable;

/**
 * The modules that an application lacks if it depends on the auto-configuration alone,
 * with the settings and annotations that show that it wants one.
 */
public enum FeatureModule implements NamedClass {

	EVENTS("event.GossipEventAutoConfiguration", "event/ClusterEvent"),

	CACHE("cache.GossipCacheAutoConfiguration", null, "cache.names"),

	LEADER("leader.GossipLeaderAutoConfiguration", "leader/LeaderOnly", "leader.enabled"),

	DISCOVERY("cloud.GossipDiscoveryAutoConfiguration", null, "discovery.enabled", "discovery.health-group"),

	BEAM("beam.GossipBeamAutoConfiguration", "beam/PhoenixListener", "phoenix.pubsub"),

	HAZELCAST("hazelcast.GossipHazelcastAutoConfiguration", null, "hazelcast.enabled");

	private final String configuration;

	private final @Nullable String annotation;

	private final List<String> settings;

	FeatureModule(String configuration, @Nullable String annotation, String... settings) {
		this.configuration = configuration;
		this.annotation = annotation;
		this.settings = List.of(settings);
	}

	@Override
	public String className() {
		return "io.macula.gossip.autoconfigure." + this.configuration;
	}

	String artifact() {
		return "macula-gossip-" + name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return its annotation's path below the root package, if it has one.
	 */
	@Nullable String annotation() {
		return this.annotation;
	}

	/**
	 * Return the settings that turn it on, without the prefix.
	 */
	List<String> settings() {
		return this.settings;
	}

}
