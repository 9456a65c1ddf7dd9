package io.macula.gossip.autoconfigure.condition;

import java.util.List;
import java.util.function.Predicate;

import org.springframework.boot.context.properties.bind.Binder;

/**
 * The settings that decide which health indicator and endpoints exist.
 */
final class ActuatorSwitches implements FeatureSwitch.Source {

	@Override
	public List<FeatureSwitch> switches() {
		return List.of(
				FeatureSwitch.of("management.health.gossip.enabled",
						(binder, name) -> FeatureSwitch.flag(binder, name,
								FeatureSwitch.flag(binder, "management.health.defaults.enabled", true))),
				endpoint("gossip", true), endpoint("gossiptargets", false), endpoint("gossipdashboard", false));
	}

	private static FeatureSwitch endpoint(String id, boolean jmx) {
		return new FeatureSwitch("the exposure of the endpoint '%s'".formatted(id),
				(binder, name) -> isExposed(binder, "web", id) || (jmx
						&& FeatureSwitch.flag(binder, "spring.jmx.enabled", false) && isExposed(binder, "jmx", id)),
				true, null);
	}

	private static boolean isExposed(Binder binder, String technology, String id) {
		String exposure = "management.endpoints." + technology + ".exposure.";
		Predicate<String> matches = (entry) -> entry.equals("*") || entry.replace("-", "").equalsIgnoreCase(id);
		String access = FeatureSwitch.text(binder, "management.endpoint." + id + ".access",
				FeatureSwitch.text(binder, "management.endpoints.access.default", ""));
		return FeatureSwitch.list(binder, exposure + "include").anyMatch(matches)
				&& FeatureSwitch.list(binder, exposure + "exclude").noneMatch(matches)
				&& !access.equalsIgnoreCase("none");
	}

}
