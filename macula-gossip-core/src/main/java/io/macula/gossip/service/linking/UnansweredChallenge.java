package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Explains why an announced node neither answered the challenge nor connected. JVM and
 * BEAM nodes send the same announcement, so the causes of both are listed.
 */
final class UnansweredChallenge {

	private UnansweredChallenge() {
	}

	static String explain(NodeName node, NodeName self, boolean encryptionRequired) {
		List<String> causes = new ArrayList<>();
		if (encryptionRequired) {
			causes.add(
					"it is an Erlang or Elixir node, which is refused because macula.gossip.distribution.encryption is 'required'");
		}
		String shortName = shortNameCause(node, self);
		if (shortName != null) {
			causes.add(shortName);
		}
		causes.add(
				"it is an Erlang or Elixir node, which must connect first, and runs without EPMD: set macula.gossip.distribution.port to its -erl_epmd_port");
		causes
			.add("it has another cookie or secret: compare macula.gossip.distribution.cookie and macula.gossip.secret");
		causes.add("a firewall drops UDP to it, or TCP to this node's EPMD or macula.gossip.distribution.port");
		causes.add(
				"its address is translated: list its published UDP port in macula.gossip.peers, and set macula.gossip.advertised-host on it");
		causes.add(
				"macula_cluster_gossip does not reconnect to a hidden node: set macula.gossip.distribution.hidden=false");
		return "%s did not answer the UDP challenge and has not connected to this node. Likely causes: %s".formatted(
				node,
				IntStream.range(0, causes.size())
					.mapToObj((i) -> (i + 1) + ") " + causes.get(i))
					.collect(Collectors.joining("; ")));
	}

	/**
	 * Return the cause if one name is short and the other long. A BEAM node connects only
	 * to names of its own kind.
	 */
	static @Nullable String shortNameCause(NodeName node, NodeName self) {
		if (isShort(node) == isShort(self)) {
			return null;
		}
		return isShort(node)
				? "it is an Erlang or Elixir node with a short name (-sname), which connects only to short names: set macula.gossip.advertised-host to a host name without dots that it resolves, or start it with -name"
				: "it is an Erlang or Elixir node with a long name (-name), which does not connect to this node's short name: use an address or a full host name in macula.gossip.advertised-host or macula.gossip.node-name";
	}

	private static boolean isShort(NodeName node) {
		return !node.host().contains(".") && !node.host().contains(":");
	}

}
