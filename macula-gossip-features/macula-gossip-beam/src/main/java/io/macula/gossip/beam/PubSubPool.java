package io.macula.gossip.beam;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.macula.gossip.GossipMessenger;
import org.jspecify.annotations.Nullable;

/**
 * The {@code pg} groups of a PubSub on this node, each with a registered process. An
 * Elixir process broadcasts to any one group of its node's pool, so this pool grows to
 * the largest that it has seen. A group that nobody uses any more does no harm.
 * Thread-safe.
 */
final class PubSubPool {

	private final PubSubName name;

	private final Subscriptions subscriptions;

	private @Nullable GossipMessenger messenger;

	private volatile List<String> groups;

	PubSubPool(PubSubName name, Subscriptions subscriptions) {
		this.name = name;
		this.subscriptions = subscriptions;
		this.groups = List.of(name.group(1));
	}

	synchronized void start(GossipMessenger messenger) {
		this.messenger = messenger;
		register(this.groups);
	}

	/**
	 * Grow to the pool of a BEAM node.
	 * @param reported the groups of all its PubSubs
	 */
	synchronized void include(Set<String> reported) {
		// Not a count, because a worker that is restarting leaves a gap
		IntStream.rangeClosed(1, PgScope.MAX_GROUPS)
			.filter((number) -> reported.contains(this.name.group(number)))
			.max()
			.ifPresent(this::growTo);
	}

	private void growTo(int size) {
		if (size <= this.groups.size()) {
			return;
		}
		List<String> groups = IntStream.rangeClosed(1, size).mapToObj(this.name::group).toList();
		register(groups.subList(this.groups.size(), size));
		this.groups = groups;
	}

	private void register(List<String> groups) {
		GossipMessenger messenger = this.messenger;
		if (messenger != null) {
			groups.forEach((group) -> messenger.register(group, this.subscriptions));
		}
	}

	/**
	 * Return the groups to join. Phoenix sends every broadcast to each member of a group,
	 * so a node without listeners joins none.
	 */
	List<String> joinedGroups() {
		return this.subscriptions.isEmpty() ? List.of() : this.groups;
	}

	synchronized void stop() {
		GossipMessenger messenger = this.messenger;
		if (messenger != null) {
			this.groups.forEach(messenger::unregister);
		}
		this.messenger = null;
	}

}
