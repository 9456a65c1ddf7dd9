package io.macula.gossip.distribution;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;

/**
 * A message for a local handler.
 *
 * @param node the sending node
 * @param kind how it was sent
 * @param body the content; for a call or a cast, without the {@code gen_server} envelope
 * @param typed whether the sender can read typed values, which also applies to the
 * response
 */
public record Message(NodeName node, Kind kind, Term body, boolean typed) {

	/**
	 * The tag of a cast's envelope.
	 */
	public static final AtomTerm CAST = AtomTerm.of("$gen_cast");

	/**
	 * How a message was sent.
	 */
	public enum Kind {

		/**
		 * By {@code gen_server:call} or {@code GenServer.call}; the sender awaits a
		 * response.
		 */
		CALL,

		/**
		 * By {@code gen_server:cast} or {@code GenServer.cast}.
		 */
		CAST,

		/**
		 * By {@code !} or {@code send}.
		 */
		PLAIN

	}

}
