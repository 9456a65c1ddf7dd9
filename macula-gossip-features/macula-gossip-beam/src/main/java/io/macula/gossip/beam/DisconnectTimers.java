package io.macula.gossip.beam;

import java.time.Duration;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.message.AbstractFormat;
import io.macula.gossip.support.ProcessDirectory;

/**
 * Has BEAM nodes disconnect this node when it freezes. Otherwise every process that
 * broadcasts would block once the link's buffer is full, because OTP never times out a
 * hidden node in that state. Immutable.
 * <p>
 * Each renewal evaluates the following in a new process. It replaces the previous timer,
 * and ends with the link, so it cannot close a later one. <pre>
 * catch unregister(Node), catch register(Node, self()), monitor_node(Node, true),
 * receive _ -&gt; ok
 * after Timeout -&gt; whereis(Node) =:= self() andalso disconnect_node(Node)
 * end
 * </pre>
 */
final class DisconnectTimers {

	/**
	 * Three rounds of renewal.
	 */
	private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

	private final FeatureNode cluster;

	DisconnectTimers(FeatureNode cluster) {
		this.cluster = cluster;
	}

	void renew(NodeName node) {
		ProcessDirectory directory = this.cluster.processes().orElse(null);
		if (directory == null) {
			return;
		}
		long millis = Math.min(Math.max(directory.failureDetectionTime().toMillis(), MIN_TIMEOUT.toMillis()),
				MAX_TIMEOUT.toMillis());
		Term name = ownName();
		Term isCurrent = AbstractFormat.operator("=:=", AbstractFormat.call("whereis", name),
				AbstractFormat.call("self"));
		Term disconnect = AbstractFormat.operator("andalso", isCurrent, AbstractFormat.call("disconnect_node", name));
		evaluate(node, unregister(),
				AbstractFormat.form("catch", AbstractFormat.call("register", name, AbstractFormat.call("self"))),
				AbstractFormat.call("monitor_node", name, AbstractFormat.atom("true")),
				AbstractFormat.form("receive", AbstractFormat.anyMessage(),
						AbstractFormat.form("integer", IntegerTerm.of(millis)), ListTerm.of(disconnect)));
	}

	void cancel(NodeName node) {
		evaluate(node, unregister());
	}

	private Term unregister() {
		return AbstractFormat.form("catch", AbstractFormat.call("unregister", ownName()));
	}

	private Term ownName() {
		return AbstractFormat.atom(String.valueOf(this.cluster.service().getNodeName()));
	}

	private void evaluate(NodeName node, Term... expressions) {
		this.cluster.service()
			.getMessenger()
			.cast(node, AbstractFormat.RPC_SERVER, AbstractFormat.evaluation(expressions));
	}

}
