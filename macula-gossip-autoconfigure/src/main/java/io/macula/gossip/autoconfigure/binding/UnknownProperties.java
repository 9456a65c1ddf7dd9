package io.macula.gossip.autoconfigure.binding;

import java.beans.PropertyDescriptor;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.service.config.KeyChecks;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ObjectUtils;

/**
 * Finds configured names that were meant for this library but bind to nothing.
 */
final class UnknownProperties {

	private static final String PREFIX = Setting.PREFIX + ".";

	private static final String METADATA = "metadata";

	private static final Pattern KEY_FILE = Pattern.compile("(secret|cookie)s?(key)?(file|path|location)");

	private static final Pattern KEY_IN_NAME = Pattern.compile("(.*?(?:secret|cookie)).+");

	/**
	 * Spring Boot binds these, and a logger or a client may be named after anything.
	 */
	private static final Pattern BOUND_BY_SPRING = Pattern
		.compile("(logging|management|server|spring)\\.(?!macula|gossip).*");

	/**
	 * Maximum edit distance at which a prefix is still treated as {@code macula.gossip}.
	 */
	private static final int MAX_PREFIX_TYPOS = 2;

	/**
	 * Each real name without the prefix, and whether it is a list or map.
	 */
	private final Map<String, Boolean> known = new TreeMap<>();

	/**
	 * The names that have others below them.
	 */
	private final Set<ConfigurationPropertyName> groups = new HashSet<>(Set.of(Setting.PREFIX, Setting.METADATA));

	UnknownProperties(Class<?> propertiesType) {
		addKnown("", propertiesType);
	}

	private void addKnown(String group, Class<?> type) {
		for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
			String name = group + DataObjectPropertyName.toDashedForm(property.getName());
			Class<?> valueType = property.getPropertyType();
			// That group has a setter only for the configprops endpoint
			if (property.getWriteMethod() != null && valueType != FailureDetectionSettings.class) {
				this.known.put(name, valueType == List.class || valueType == Map.class);
			}
			else if (valueType.getName().startsWith("io.macula.")
					&& property.getReadMethod().getName().startsWith("get")) {
				this.groups.add(Setting.PREFIX.append(name));
				addKnown(name + ".", valueType);
			}
		}
	}

	boolean isGroup(ConfigurationPropertyName name) {
		return this.groups.contains(name);
	}

	static boolean isEmpty(@Nullable ConfigurationProperty property) {
		return property != null && ObjectUtils.isEmpty(property.getValue());
	}

	/**
	 * Return the real names, without the prefix.
	 */
	Set<String> realNames() {
		return this.known.keySet();
	}

	/**
	 * Return the unknown names.
	 * @param sources the property sources
	 * @param environment resolves their values
	 * @param referenced tests whether a name is used in a placeholder, and so is not
	 * unknown
	 */
	Collection<Unknown> find(Iterable<ConfigurationPropertySource> sources, Environment environment,
			Predicate<ConfigurationPropertyName> referenced) {
		return select(sources, environment,
				(source, name) -> isIntendedForGossip(name, isVariables(source)) && !referenced.test(name));
	}

	/**
	 * Return an unknown name that was meant to set the secret or the cookie. It may have
	 * any prefix, so it is evidence only if the node has no key.
	 */
	Optional<Unknown> findKey(Iterable<ConfigurationPropertySource> sources, Environment environment) {
		return select(sources, environment,
				(source, name) -> isIntendedForGossip(name, isVariables(source)) || (keyNamedBy(name).isPresent()
						&& !resolvesToNothing(source.getConfigurationProperty(name), environment)))
			.stream()
			.filter((unknown) -> unknown.key() != null)
			.findFirst();
	}

	private static boolean resolvesToNothing(@Nullable ConfigurationProperty property, Environment environment) {
		return property == null || environment.resolvePlaceholders(property.getValue().toString()).isBlank();
	}

	private Collection<Unknown> select(Iterable<ConfigurationPropertySource> sources, Environment environment,
			BiPredicate<ConfigurationPropertySource, ConfigurationPropertyName> relevant) {
		Map<ConfigurationPropertyName, Unknown> found = new LinkedHashMap<>();
		for (ConfigurationPropertySource source : sources) {
			if (source instanceof IterableConfigurationPropertySource names) {
				names.stream()
					.filter((name) -> relevant.test(source, name) && !isKnown(name, isVariables(source))
							&& !(isGroup(name) && isEmpty(source.getConfigurationProperty(name)))
							&& !ServiceLinks.includes(source, name)
							&& !isAlsoExported(source.getConfigurationProperty(name), environment))
					.forEach((name) -> found.putIfAbsent(name, describe(name, source.getConfigurationProperty(name))));
			}
		}
		return found.values();
	}

	private static boolean isVariables(ConfigurationPropertySource source) {
		return source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
	}

	/**
	 * Return the key that a name stands for, if it has both "gossip" and that key's word.
	 */
	private static Optional<String> keyNamedBy(ConfigurationPropertyName name) {
		String text = SimilarNames.letters(name.toString());
		if (!text.contains("gossip") || text.contains("accepted") || text.endsWith("name")
				|| BOUND_BY_SPRING.matcher(name.toString()).matches()) {
			return Optional.empty();
		}
		return text.contains("secret") ? Optional.of("secret")
				: Optional.of("distribution.cookie").filter((key) -> text.contains("cookie"));
	}

	private boolean isAlsoExported(@Nullable ConfigurationProperty variable, Environment environment) {
		return variable != null && variable.getName().getNumberOfElements() == 1
				&& realNameIn(variable.getName(), false).filter(
						(real) -> ExportedVariables.hasSameValue(variable, Setting.PREFIX.append(real), environment))
					.isPresent();
	}

	/**
	 * Outside the prefix, only a real name with a misspelt, shortened or wrongly indented
	 * prefix counts. Erlang's macula has variables such as {@code MACULA_PORT} of its
	 * own.
	 */
	private boolean isIntendedForGossip(ConfigurationPropertyName name, boolean variables) {
		return Setting.PREFIX.isAncestorOf(name) || realNameIn(name, variables).isPresent();
	}

	/**
	 * Return the real name that follows a mistyped prefix. Outside the environment, a
	 * variable's name arrives as one word, such as {@code maculagossipsecret}.
	 */
	private Optional<String> realNameIn(ConfigurationPropertyName name, boolean variables) {
		String text = SimilarNames.letters(name.toString());
		if (!text.contains("macula") && !text.contains("gossip")) {
			return Optional.empty();
		}
		if (name.getNumberOfElements() == 1 && text.startsWith(SimilarNames.letters(PREFIX + METADATA))) {
			return Optional.of(METADATA);
		}
		return this.known.keySet()
			.stream()
			.filter((real) -> text.endsWith(SimilarNames.letters(real)))
			.filter((real) -> isMistypedPrefix(text.substring(0, text.length() - SimilarNames.letters(real).length()),
					variables))
			.findFirst();
	}

	private static boolean isMistypedPrefix(String typed, boolean variables) {
		String prefix = SimilarNames.letters(PREFIX);
		if (typed.endsWith(prefix)) {
			return typed.equals(prefix) || typed.equals("spring" + prefix);
		}
		return EditDistance.between(typed, prefix) <= MAX_PREFIX_TYPOS || (!variables && typed.equals("macula"));
	}

	/**
	 * An environment variable may have an underscore in place of each dash.
	 */
	private boolean isKnown(ConfigurationPropertyName name, boolean variables) {
		return this.known.keySet()
			.stream()
			.anyMatch(
					(real) -> matches(name, real, real) || (variables && matches(name, real, real.replace('-', '.'))));
	}

	private boolean matches(ConfigurationPropertyName name, String real, String spelling) {
		ConfigurationPropertyName full = Setting.PREFIX.append(spelling);
		return full.equals(name) || (this.known.getOrDefault(real, false) && full.isAncestorOf(name));
	}

	private Unknown describe(ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
		String subject = (property != null) ? Setting.describe(property) : "'" + name + "'";
		String text = name.toString();
		Matcher key = KEY_IN_NAME.matcher(text);
		if (key.matches() && (property == null || property.getValue().toString().isEmpty())) {
			// Without the '=', the key is part of the name
			text = key.group(1);
			subject = "that starts with '" + text + "'";
		}
		// Without "gossip", the name may belong to Erlang's macula or to the application
		boolean evident = !name.toString().matches("macula\\.[^.]+") && property != null
				&& !property.getValue().toString().matches("(?i)true|false")
				&& (!isEmpty(property) || !text.equals(name.toString()));
		return new Unknown(subject, advice(name, text).orElse(""),
				intendedName(name, text).filter((real) -> evident && real.matches("secret|distribution\\.cookie"))
					.orElse(null));
	}

	/**
	 * Return a sentence on what to use instead of an unknown name.
	 * @param text the part of the name that contains no key
	 */
	private Optional<String> advice(ConfigurationPropertyName name, String text) {
		if (withoutPrefix(text).equals("callback")) {
			// An option of macula_cluster_gossip
			return Optional.of("Use an @EventListener method or a GossipListener bean.");
		}
		boolean file = KEY_FILE.matcher(SimilarNames.letters(name.toString())).find();
		return intendedName(name, text).map((real) -> (file && Setting.isKey(Setting.PREFIX.append(real)))
				? KeyChecks.keyFileAdvice(real) : "Did you mean '%s'?".formatted(PREFIX + real));
	}

	private Optional<String> intendedName(ConfigurationPropertyName name, String text) {
		return realNameIn(name, false).or(() -> keyNamedBy(name))
			.or(() -> SimilarNames.nearest(withoutPrefix(text), realNames()));
	}

	private static String withoutPrefix(String text) {
		return SimilarNames.letters(text.replaceFirst("^(spring\\.)?[^.]+\\.(gos[^.]*\\.)?", ""));
	}

	/**
	 * A name that binds to nothing.
	 *
	 * @param subject the name and its origin, without a key
	 * @param advice a sentence on what to use instead, or nothing
	 * @param key the secret or cookie property that it was evidently meant to set, if any
	 */
	record Unknown(String subject, String advice, @Nullable String key) {

		String warning() {
			return "Unknown property %s is ignored. %s".formatted(this.subject, this.advice).strip();
		}

	}

}
