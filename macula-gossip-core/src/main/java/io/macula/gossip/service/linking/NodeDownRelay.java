package io.macula.gossip.service.linking;

import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.AbstractFormat;
import io.macula.gossip.service.config.GossipSettings;

/**
 * Has a BEAM node report the end of a hidden link to {@code macula_cluster_gossip}. That
 * module monitors only visible nodes, and never dials a node that it believes to be
 * connected. Immutable.
 * <p>
 * Each link evaluates the following in a new process, which ends with the link. The first
 * test is needed because monitoring a node that is gone would dial it. <pre>
 * lists:member(Node, nodes(connected)) andalso
 *     begin monitor_node(Node, true), receive _ -&gt; ok end end,
 * catch macula_cluster_gossip ! {nodedown, Node}
 * </pre>
 */
final class NodeDownRelay {

	private final GossipSettings settings;

	private final NodeName self;

	private final LinkLayer node;

	NodeDownRelay(GossipSettings settings, NodeName self, LinkLayer node) {
		this.settings = settings;
		this.self = self;
		this.node = node;
	}

	void linked(NodeLink link) {
		boolean hidden = this.settings.links().isHidden() || link.hidden();
		if (hidden && !link.sendsMetadata() && this.settings.protocol() == Protocol.MACULA) {
			this.node.send(link.node(), AbstractFormat.RPC_SERVER, TupleTerm.of(Message.CAST, request()));
		}
	}

	private Term request() {
		Term name = AbstractFormat.atom(this.self.value());
		Term isLinked = AbstractFormat.call("lists", "member", name,
				AbstractFormat.call("nodes", AbstractFormat.atom("connected")));
		Term awaitEnd = AbstractFormat.form("block",
				ListTerm.of(AbstractFormat.call("monitor_node", name, AbstractFormat.atom("true")),
						AbstractFormat.form("receive", AbstractFormat.anyMessage())));
		Term report = AbstractFormat.call("send", AbstractFormat.atom("macula_cluster_gossip"),
				AbstractFormat.form("tuple", ListTerm.of(AbstractFormat.atom("nodedown"), name)));
		return AbstractFormat.evaluation(AbstractFormat.operator("andalso", isLinked, awaitEnd),
				AbstractFormat.form("catch", report));
	}

}
