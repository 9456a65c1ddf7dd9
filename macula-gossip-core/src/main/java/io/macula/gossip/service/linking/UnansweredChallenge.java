package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.membership.Member;
import io.macula.gossip.net.LikelyCauses;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.KeyMismatch;
import org.jspecify.annotations.Nullable;

/**
 * Explains why an announced node neither answered the challenge nor connected. JVM and
 * BEAM nodes send the same announcement, so the causes of both are listed. Thread-safe.
 */
final class UnansweredChallenge {

	private final GossipSettings settings;

	private final NodeName self;

	private final KeyMismatch keys;

	UnansweredChallenge(GossipSettings settings, NodeName self, KeyMismatch keys) {
		this.settings = settings;
		this.self = self;
		this.keys = keys;
	}

	/**
	 * Return the reason, with the likely causes.
	 * @param linkedBefore whether the node has been linked at its present address
	 */
	String explain(Member member, boolean linkedBefore) {
		List<String> causes = new ArrayList<>();
		causes
			.add("a firewall on its host drops UDP: open UDP port %s there".formatted(this.settings.group().getPort()));
		causes.add(FailedDial.HEARTBEAT_MODE);
		causes.add(this.keys.wasSeenFrom(member.address()) ? 0 : causes.size(), this.settings.authenticated()
				? "it has another cookie: set the same macula.gossip.distribution.cookie"
				: "it has another cookie or secret: set the same macula.gossip.distribution.cookie and macula.gossip.secret");
		causes.add(beamCause(member.name()));
		if (this.settings.protocol() == Protocol.MACULA && this.settings.nodeName() == null
				&& this.settings.authenticated() && Objects.requireNonNull(this.settings.cookies()).isExplicit()) {
			causes.add(
					"it is a macula node that has reached its limit of 1,024 new names: restart it and set a fixed macula.gossip.node-name, or list it in macula.gossip.erlang-nodes");
		}
		return "it did not answer the UDP challenge and has not connected to this node. "
				+ LikelyCauses.ofSilence(linkedBefore, causes);
	}

	private String beamCause(NodeName node) {
		if (this.settings.collaborators().encryption().isRequired()) {
			return "it is an Erlang or Elixir node, which is refused because macula.gossip.distribution.encryption is 'required'";
		}
		return Objects.requireNonNullElse(shortNameCause(node),
				"it is an Erlang or Elixir node that cannot reach this node's EPMD or macula.gossip.distribution.port");
	}

	/**
	 * Return a sentence with the causes that are too rare for the log.
	 */
	static String rareCauses() {
		return "Less likely causes: " + LikelyCauses.number(List.of(
				"its address is translated: list its published UDP port in macula.gossip.peers, and set macula.gossip.advertised-host on it",
				"it is an Erlang or Elixir node that runs without EPMD: set macula.gossip.distribution.port to its -erl_epmd_port"))
				+ ".";
	}

	/**
	 * Return the cause if one name is short and the other long. A BEAM node connects only
	 * to names of its own kind.
	 */
	@Nullable String shortNameCause(NodeName node) {
		if (isShort(node) == isShort(this.self)) {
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
