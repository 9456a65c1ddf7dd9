package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeName;
import io.macula.gossip.support.LogText;

/**
 * The name and pool size of a Phoenix.PubSub, which determine its {@code pg} groups.
 *
 * @param name the name without {@code Elixir.}
 * @param poolSize the number of groups
 */
record PubSubName(String name, int poolSize) {

	private static final Pattern FIRST_GROUP = Pattern.compile("Elixir\\.(.+)\\.Adapter");

	private static final int MAX_POOL_SIZE = 256;

	PubSubName {
		name = name.strip().replaceFirst("^(:|Elixir\\.)", "");
		if (!name.matches("[\\w.]{1,200}")) {
			throw new GossipConfigurationException("phoenix.pubsub",
					"'%s' is not the name of a PubSub.".formatted(name),
					"Use the :name option of Phoenix.PubSub in your supervision tree, such as MyApp.PubSub.");
		}
		if (poolSize < 1 || poolSize > MAX_POOL_SIZE) {
			throw new GossipConfigurationException("phoenix.pool-size",
					"%d is not from 1 to %d.".formatted(poolSize, MAX_POOL_SIZE),
					"Use the :pool_size option of Phoenix.PubSub.");
		}
	}

	String group(int number) {
		return "Elixir." + this.name + ".Adapter" + ((number > 1) ? "_" + number : "");
	}

	List<String> groups() {
		return IntStream.rangeClosed(1, this.poolSize).mapToObj(this::group).toList();
	}

	/**
	 * Explain where these settings differ from what the BEAM nodes run.
	 * @param remote the groups of each BEAM node
	 */
	List<String> compare(Map<NodeName, Set<String>> remote) {
		List<String> warnings = new ArrayList<>();
		Set<String> names = new TreeSet<>();
		remote.forEach((node, groups) -> {
			groups.stream()
				.map(FIRST_GROUP::matcher)
				.filter(Matcher::matches)
				.forEach((group) -> names.add(group.group(1)));
			long size = IntStream.iterate(1, (number) -> groups.contains(group(number)), (number) -> number + 1)
				.count();
			if (size > 0 && size != this.poolSize) {
				warnings.add("%s has a pool of %d on %s, but of %d here%s. Set macula.gossip.phoenix.pool-size=%d."
					.formatted(this.name, size, node, this.poolSize,
							(size > this.poolSize) ? ", so this node misses broadcasts" : "", size));
			}
		});
		if (!names.isEmpty() && !names.contains(this.name)) {
			warnings.add("No Elixir node runs a Phoenix.PubSub named %s. Set macula.gossip.phoenix.pubsub to one of %s."
				.formatted(this.name, LogText.sanitize(names.toString())));
		}
		return warnings;
	}

}
