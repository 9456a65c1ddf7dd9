package io.macula.gossip.beam;

import java.time.Duration;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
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

	private final GossipClusterService cluster;

	DisconnectTimers(GossipClusterService cluster) {
		this.cluster = cluster;
	}

	void renew(NodeName node) {
		if (!(this.cluster.getMessenger() instanceof ProcessDirectory directory)) {
			return;
		}
		long millis = Math.min(Math.max(directory.failureDetectionTime().toMillis(), MIN_TIMEOUT.toMillis()),
				MAX_TIMEOUT.toMillis());
		Term name = ownName();
		Term anyMessage = form("clause", ListTerm.of(form("var", AtomTerm.of("_"))), ListTerm.EMPTY,
				ListTerm.of(atom("ok")));
		Term isCurrent = form("op", AtomTerm.of("=:="), call("whereis", name), call("self"));
		evaluate(node, form("catch", call("unregister", name)), form("catch", call("register", name, call("self"))),
				call("monitor_node", name, atom("true")),
				form("receive", ListTerm.of(anyMessage), form("integer", IntegerTerm.of(millis)),
						ListTerm.of(form("op", AtomTerm.of("andalso"), isCurrent, call("disconnect_node", name)))));
	}

	void cancel(NodeName node) {
		evaluate(node, form("catch", call("unregister", ownName())));
	}

	private Term ownName() {
		return atom(String.valueOf(this.cluster.getNodeName()));
	}

	private void evaluate(NodeName node, Term... expressions) {
		this.cluster.getMessenger()
			.cast(node, "rex",
					TupleTerm.of(AtomTerm.of("cast"), AtomTerm.of("erl_eval"), AtomTerm.of("expr"),
							ListTerm.of(form("block", ListTerm.of(expressions)), ListTerm.EMPTY, AtomTerm.of("none")),
							AtomTerm.of("user")));
	}

	private static Term call(String function, Term... arguments) {
		return form("call", form("remote", atom("erlang"), atom(function)), ListTerm.of(arguments));
	}

	private static Term atom(String name) {
		return form("atom", AtomTerm.of(name));
	}

	/**
	 * Source: ERTS User's Guide, "The Abstract Format".
	 */
	private static Term form(String kind, Term... parts) {
		Term[] elements = new Term[parts.length + 2];
		elements[0] = AtomTerm.of(kind);
		elements[1] = IntegerTerm.of(0);
		System.arraycopy(parts, 0, elements, 2, parts.length);
		return TupleTerm.of(elements);
	}

}
