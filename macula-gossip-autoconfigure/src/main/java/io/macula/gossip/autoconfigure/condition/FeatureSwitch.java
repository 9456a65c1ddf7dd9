package io.macula.gossip.autoconfigure.condition;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.support.Standalone;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The properties that decide which beans exist. AOT processing fixes them at build time,
 * and {@code BuildTimeSwitches} compares them at run time. The starter's own are read as
 * they are bound, so that {@code yes} or a trailing space does not turn a feature off.
 */
@Internal
public enum FeatureSwitch {

	GOSSIP("macula.gossip.enabled", (binder, name) -> flag(binder, name, !binder.bind(name, String.class).isBound())),

	CACHES("macula.gossip.cache.names", FeatureSwitch::hasText),

	DIRECT_EVICTIONS("macula.gossip.cache.direct-evictions", true),

	LEADER("macula.gossip.leader.enabled",
			(binder, name) -> flag(binder, name, false) || flag(binder, Standalone.PROPERTY, false)),

	HAZELCAST("macula.gossip.hazelcast.enabled", false),

	DISCOVERY("macula.gossip.discovery.enabled", true),

	HEALTH_GROUP("macula.gossip.discovery.health-group", FeatureSwitch::hasText),

	PHOENIX("macula.gossip.phoenix.pubsub", (binder, name) -> !text(binder, name, "false").equalsIgnoreCase("false")),

	BUS("spring.cloud.bus.enabled", FeatureSwitch::isTrueOrMissing),

	CLOUD_DISCOVERY("spring.cloud.discovery.enabled", FeatureSwitch::isTrueOrMissing),

	BLOCKING_DISCOVERY("spring.cloud.discovery.blocking.enabled", FeatureSwitch::isTrueOrMissing),

	REACTIVE_DISCOVERY("spring.cloud.discovery.reactive.enabled", FeatureSwitch::isTrueOrMissing),

	DISCOVERY_HEALTH("spring.cloud.discovery.client.health-indicator.enabled", FeatureSwitch::isTrueOrMissing),

	HEALTH("management.health.gossip.enabled",
			(binder, name) -> flag(binder, name, flag(binder, "management.health.defaults.enabled", true))),

	ENDPOINT("the exposure of the endpoint 'gossip'",
			(binder, name) -> isExposed(binder, "web", "gossip")
					|| (flag(binder, "spring.jmx.enabled", false) && isExposed(binder, "jmx", "gossip"))),

	TARGETS("the exposure of the endpoint 'gossiptargets'",
			(binder, name) -> isExposed(binder, "web", "gossiptargets")),

	DASHBOARD("the exposure of the endpoint 'gossipdashboard'",
			(binder, name) -> isExposed(binder, "web", "gossipdashboard"));

	private final String setting;

	private final BiPredicate<Binder, String> rule;

	FeatureSwitch(String property, boolean byDefault) {
		this(property, (binder, name) -> flag(binder, name, byDefault));
	}

	FeatureSwitch(String setting, BiPredicate<Binder, String> rule) {
		this.setting = setting;
		this.rule = rule;
	}

	public boolean isOn(Environment environment) {
		return this.rule.test(TestEnvironment.binder(environment), this.setting);
	}

	public String setting() {
		return this.setting;
	}

	/**
	 * Return whether the feature can be turned off although its beans exist.
	 */
	public boolean turnsOffAtRunTime() {
		return this == ENDPOINT || this == TARGETS || this == DASHBOARD;
	}

	static boolean flag(Binder binder, String name, boolean byDefault) {
		return binder.bind(name, Boolean.class).orElseGet(() -> byDefault);
	}

	private static String text(Binder binder, String name, String byDefault) {
		return binder.bind(name, String.class).orElseGet(() -> byDefault);
	}

	private static Stream<String> list(Binder binder, String name) {
		return binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of).stream();
	}

	private static boolean isTrueOrMissing(Binder binder, String name) {
		return text(binder, name, "true").equalsIgnoreCase("true");
	}

	private static boolean hasText(Binder binder, String name) {
		return list(binder, name).anyMatch(StringUtils::hasText);
	}

	private static boolean isExposed(Binder binder, String technology, String id) {
		String exposure = "management.endpoints." + technology + ".exposure.";
		Predicate<String> matches = (entry) -> entry.equals("*") || entry.replace("-", "").equalsIgnoreCase(id);
		return list(binder, exposure + "include").anyMatch(matches)
				&& list(binder, exposure + "exclude").noneMatch(matches)
				&& !text(binder, "management.endpoint." + id + ".access",
						text(binder, "management.endpoints.access.default", ""))
					.equalsIgnoreCase("none");
	}

}
