package io.macula.gossip.autoconfigure.condition;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.StringUtils;

/**
 * A setting that decides which beans exist. AOT processing fixes it at build time, and
 * {@code BuildTimeSwitches} compares it at run time. The starter's own settings are read
 * as they are bound, so that {@code yes} or a trailing space does not turn a feature off.
 *
 * @param setting the property, or a description of several
 * @param rule tells from that setting whether the feature is on
 * @param turnsOffAtRunTime whether the feature can be turned off although its beans exist
 * @param standaloneNote what a standalone instance lacks, if it turns on a feature that
 * was off at build time
 */
@Internal
public record FeatureSwitch(String setting, BiPredicate<Binder, String> rule, boolean turnsOffAtRunTime,
		@Nullable String standaloneNote) {

	/** Turns the starter as a whole on or off. */
	public static final FeatureSwitch GOSSIP = of("macula.gossip.enabled",
			(binder, name) -> flag(binder, name, !binder.bind(name, String.class).isBound()));

	public static FeatureSwitch of(String setting, BiPredicate<Binder, String> rule) {
		return new FeatureSwitch(setting, rule, false, null);
	}

	public static FeatureSwitch ofFlag(String property, boolean byDefault) {
		return of(property, (binder, name) -> flag(binder, name, byDefault));
	}

	/**
	 * Return a switch that any value turns on.
	 */
	public static FeatureSwitch ofText(String property) {
		return of(property, (binder, name) -> list(binder, name).anyMatch(StringUtils::hasText));
	}

	/**
	 * Return a switch of Spring Cloud, which compares the text.
	 */
	public static FeatureSwitch ofSpringCloud(String property) {
		return of(property, (binder, name) -> text(binder, name, "true").equalsIgnoreCase("true"));
	}

	/**
	 * Return the switches of the modules on the class path.
	 */
	public static Stream<FeatureSwitch> all(@Nullable ClassLoader loader) {
		return SpringFactoriesLoader.loadFactories(Source.class, loader)
			.stream()
			.flatMap((source) -> source.switches().stream());
	}

	/**
	 * Return the switch of a condition. It needs no {@code spring.factories}, of which a
	 * merged jar may have lost entries.
	 */
	static FeatureSwitch namedBy(MergedAnnotation<?> condition) {
		return BeanUtils.instantiateClass(condition.getClass("of"), Source.class)
			.switches()
			.stream()
			.filter((each) -> each.setting.equals(condition.getString("setting")))
			.findFirst()
			.orElseThrow();
	}

	public boolean isOn(Environment environment) {
		return this.rule.test(TestEnvironment.binder(environment), this.setting);
	}

	public static boolean flag(Binder binder, String name, boolean byDefault) {
		return binder.bind(name, Boolean.class).orElseGet(() -> byDefault);
	}

	public static String text(Binder binder, String name, String byDefault) {
		return binder.bind(name, String.class).orElseGet(() -> byDefault);
	}

	static Stream<String> list(Binder binder, String name) {
		return binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of).stream();
	}

	/**
	 * Declares a module's switches. AOT processing finds it in
	 * {@code META-INF/spring.factories}.
	 */
	public interface Source {

		List<FeatureSwitch> switches();

	}

}
