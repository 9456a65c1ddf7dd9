package io.macula.gossip.hazelcast;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.hazelcast.config.Config;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

/**
 * The Hazelcast members of this application, which it reports to other nodes. A request
 * names a Hazelcast cluster. Thread-safe.
 */
final class LocalMembers {

	static final String PROCESS = "macula_gossip_hazelcast";

	private final FeatureNode cluster;

	private final Map<Object, MemberState> members = new LinkedHashMap<>();

	LocalMembers(FeatureNode cluster) {
		this.cluster = cluster;
	}

	synchronized void put(Object owner, MemberState state) {
		if (this.members.isEmpty()) {
			this.cluster.messenger()
				.ifPresent((messenger) -> messenger.register(PROCESS, (request) -> describe(request.body())));
		}
		this.members.put(owner, state);
	}

	synchronized void remove(Object owner) {
		if (this.members.remove(owner) != null && this.members.isEmpty()) {
			this.cluster.messenger().ifPresent((messenger) -> messenger.unregister(PROCESS));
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

	/**
	 * Return the nodes whose members may be in a Hazelcast cluster with those here. The
	 * default name is nobody's choice, so it does not connect different applications.
	 */
	List<NodeName> nodesFor(String clusterName) {
		NodeName own = this.cluster.service().getNodeName();
		List<GossipNode> nodes = this.cluster.service().getTrustedNodes();
		Audience audience = Config.DEFAULT_CLUSTER_NAME.equals(clusterName) ? nodes.stream()
			.filter((node) -> node.name().equals(own))
			.findAny()
			.map((node) -> Audience.of(node.application()))
			.orElse(Audience.ALL) : Audience.ALL;
		return nodes.stream()
			.filter((node) -> !node.name().equals(own) && audience.includes(node.application()))
			.map(GossipNode::name)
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
