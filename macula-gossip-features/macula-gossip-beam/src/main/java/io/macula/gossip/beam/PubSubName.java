package io.macula.gossip.beam;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.support.logging.LogText;

/**
 * The name of a Phoenix.PubSub, which determines the names of its {@code pg} groups.
 *
 * @param name the name without {@code Elixir.}
 */
record PubSubName(String name) {

	private static final Pattern FIRST_GROUP = Pattern.compile("Elixir\\.(.+)\\.Adapter");

	PubSubName {
		name = name.strip().replaceFirst("^(:|Elixir\\.)", "");
		if (!name.matches("[\\w.]{1,200}")) {
			throw new GossipConfigurationException("phoenix.pubsub",
					"'%s' is not the name of a PubSub.".formatted(name),
					"Use the :name option of Phoenix.PubSub in your supervision tree, such as MyApp.PubSub.");
		}
	}

	String group(int number) {
		return "Elixir." + this.name + ".Adapter" + ((number > 1) ? "_" + number : "");
	}

	/**
	 * Explain if the BEAM nodes run only PubSubs with other names.
	 * @param remote the groups of each BEAM node
	 */
	List<String> compare(List<Set<String>> remote) {
		Set<String> names = new TreeSet<>();
		remote.stream()
			.flatMap(Set::stream)
			.map(FIRST_GROUP::matcher)
			.filter(Matcher::matches)
			.forEach((group) -> names.add(group.group(1)));
		if (!names.isEmpty() && !names.contains(this.name)) {
			return List
				.of("No Elixir node runs a Phoenix.PubSub named %s. Set macula.gossip.phoenix.pubsub to one of %s."
					.formatted(this.name, LogText.sanitize(names.toString())));
		}
		return List.of();
	}

}
