package io.macula.gossip.hazelcast;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.support.Mocks;
import org.jspecify.annotations.Nullable;

/**
 * The Hazelcast members of this application, which it reports to other nodes. A request
 * names a Hazelcast cluster. Thread-safe.
 */
final class LocalMembers {

	static final String PROCESS = "macula_gossip_hazelcast";

	private final GossipClusterService cluster;

	private final Map<Object, MemberState> members = new LinkedHashMap<>();

	LocalMembers(GossipClusterService cluster) {
		this.cluster = cluster;
	}

	synchronized void put(Object owner, MemberState state) {
		if (this.members.isEmpty()) {
			Mocks.messengerOf(this.cluster)
				.ifPresent((messenger) -> messenger.register(PROCESS, (message) -> describe(message.body())));
		}
		this.members.put(owner, state);
	}

	synchronized void remove(Object owner) {
		if (this.members.remove(owner) != null && this.members.isEmpty()) {
			Mocks.messengerOf(this.cluster).ifPresent((messenger) -> messenger.unregister(PROCESS));
		}
	}

	/**
	 * Return the other members here that a member can join.
	 */
	synchronized List<MemberState> joinableBy(MemberState self) {
		return this.members.values()
			.stream()
			.filter((member) -> member.joinable() && member.cluster().equals(self.cluster()) && !member.equals(self))
			.toList();
	}

	private synchronized @Nullable Object describe(@Nullable Object clusterName) {
		return this.members.values()
			.stream()
			.filter((member) -> member.cluster().equals(clusterName))
			.findFirst()
			.map(MemberState::toMessage)
			.orElse(null);
	}

}
