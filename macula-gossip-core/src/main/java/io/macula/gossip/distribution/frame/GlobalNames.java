package io.macula.gossip.distribution.frame;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * Implements the part of Erlang's global name protocol that a visible node must support.
 * The name server invites every visible node to exchange names, and {@code global:sync}
 * waits indefinitely for those that have not. This node has no global names and stores
 * none, so it immediately replies that it is in sync. That ends the exchange and excludes
 * this node from those that must agree to a new name.
 * <p>
 * Source: module {@code global} of Erlang/OTP, "Messages in the protocol".
 */
public final class GlobalNames {

	/**
	 * The registered name of the global name server.
	 */
	public static final String SERVER = "global_name_server";

	private static final AtomTerm CAST = AtomTerm.of("$gen_cast");

	private static final AtomTerm INIT_CONNECT = AtomTerm.of("init_connect");

	private static final AtomTerm IN_SYNC = AtomTerm.of("in_sync");

	private GlobalNames() {
	}

	/**
	 * Return the reply to a message for the global name server.
	 * @param message the message
	 * @param self the name of this node
	 * @return the reply for the peer's name server, or {@code null} if none is needed
	 */
	public static @Nullable Term replyTo(Term message, AtomTerm self) {
		boolean invitation = message instanceof TupleTerm cast && cast.size() == 2 && cast.get(0).equals(CAST)
				&& cast.get(1) instanceof TupleTerm request && request.size() > 0
				&& request.get(0).equals(INIT_CONNECT);
		return (invitation) ? TupleTerm.of(CAST, TupleTerm.of(IN_SYNC, self, AtomTerm.TRUE)) : null;
	}

}
