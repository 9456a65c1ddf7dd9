package io.macula.gossip.autoconfigure.binding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;
import io.macula.gossip.service.config.CookieChoice;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Finds the evidence that a node without a key was meant to have one. It would otherwise
 * start an open cluster. No message contains a key.
 */
public final class MissingKey {

	private static final Pattern WITHOUT_SPACE = Pattern.compile("(?s)(?:^|[\\s.:])(secret|cookie):\\S");

	private static final String SPACES = "\\h*[\\h&&[^ \\t]]\\h*";

	/** YAML does not indent with these spaces, and takes them as part of a name. */
	private static final Pattern MISINDENTED = Pattern.compile("(?:.*\\.)?" + SPACES + "(.*)");

	private static final Pattern KEY = Pattern.compile("(?:gossip\\.)?(?:distribution\\.)?(secret|cookie)");

	private MissingKey() {
	}

	/**
	 * Make the start of the default cluster fail if it lacks a key that was meant to be
	 * set. A customizer may yet set one.
	 * @param builder the builder
	 * @param propertiesType the class that is bound to {@code macula.gossip}
	 * @param environment the environment
	 */
	public static void guard(GossipClusterBuilder builder, Class<?> propertiesType,
			ConfigurableEnvironment environment) {
		if (TestEnvironment.isTest(environment)) {
			return;
		}
		ServiceHooks.beforeSockets(builder, (node) -> {
			CookieChoice cookies = node.cookies();
			boolean chosen = node.standalone() || node.trustOpenCluster() != null;
			if (node.cluster().equals(GossipClusterService.DEFAULT_CLUSTER) && !chosen && !node.authenticated()
					&& (cookies == null || cookies.open())) {
				check(propertiesType, environment);
			}
		});
	}

	private static void check(Class<?> propertiesType, ConfigurableEnvironment environment) {
		Iterable<ConfigurationPropertySource> sources = ConfigurationPropertySources.get(environment);
		for (ConfigurationPropertySource source : sources) {
			for (ConfigurationPropertyName heading : List.of(Setting.PREFIX, Setting.PREFIX.getParent())) {
				Optional.ofNullable(source.getConfigurationProperty(heading)).ifPresent(MissingKey::checkSpace);
			}
		}
		environment.getPropertySources().forEach(MissingKey::checkIndentation);
		new UnknownProperties(propertiesType).findKey(sources, environment).ifPresent((unknown) -> {
			throw refusal(Objects.requireNonNull(unknown.key()), "the unknown property %s is ignored".formatted(unknown
				.subject()), unknown.advice()
						+ " If it is not this cluster's key, give the cluster a key, or set macula.gossip.trust-open-cluster.");
		});
	}

	/**
	 * Without a space after its colon, a line of YAML is the value of its heading.
	 */
	static void checkSpace(ConfigurationProperty heading) {
		Matcher key = WITHOUT_SPACE.matcher(heading.getValue().toString());
		if (key.find()) {
			throw refusal(key.group(1), "the line below %s has no space after '%s:', so YAML reads it as text"
				.formatted(Setting.describe(heading), key.group(1)), "Add a space after the colon.");
		}
	}

	private static void checkIndentation(PropertySource<?> source) {
		if (!(source instanceof EnumerablePropertySource<?> file)) {
			return;
		}
		String heading = "";
		for (String name : file.getPropertyNames()) {
			Matcher line = MISINDENTED.matcher(name);
			Matcher key = line.matches() ? KEY.matcher(line.group(1)) : null;
			if (key == null) {
				heading = name;
			}
			else if (key.matches() && heading.startsWith("macula")) {
				throw refusal(key.group(1),
						"its line in %s is indented with no-break spaces, as text from a web page can be"
							.formatted(source.getName()),
						"Replace them with ordinary spaces.");
			}
		}
	}

	private static GossipConfigurationException refusal(String key, String cause, String remedy) {
		return new GossipConfigurationException(key.endsWith("cookie") ? "distribution.cookie" : "secret",
				"It is not set, because %s. Any host could join the cluster.".formatted(cause), remedy);
	}

}
