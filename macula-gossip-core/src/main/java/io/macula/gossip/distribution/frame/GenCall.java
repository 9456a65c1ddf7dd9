package io.macula.gossip.distribution.frame;

import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * A call in the format of {@code gen_server} and related behaviours. The request is
 * <code>{'$gen_call', {From, Tag}, Request}</code>, and the reply is <code>{Tag,
 * Reply}</code>.
 * <p>
 * Source: module {@code gen} of Erlang/OTP. The tag is a reference or, since OTP 24,
 * {@code [alias|Reference]}, in which case the reply is sent to the reference. The same
 * reference monitors the called process.
 *
 * @param from the caller
 * @param tag the first element of the reply
 * @param request the request
 */
public record GenCall(PidTerm from, Term tag, Term request) {

	private static final AtomTerm CALL = AtomTerm.of("$gen_call");

	private static final AtomTerm ALIAS = AtomTerm.of("alias");

	public static Term message(PidTerm from, ReferenceTerm tag, Term request) {
		return TupleTerm.of(CALL, TupleTerm.of(from, tag), request);
	}

	/**
	 * Parse a call.
	 * @param message the message
	 * @return the call, or {@code null} if the message is not a call
	 */
	public static @Nullable GenCall read(Term message) {
		if (message instanceof TupleTerm tuple && tuple.size() == 3 && tuple.get(0).equals(CALL)
				&& tuple.get(1) instanceof TupleTerm caller && caller.size() == 2
				&& caller.get(0) instanceof PidTerm from) {
			return new GenCall(from, caller.get(1), tuple.get(2));
		}
		return null;
	}

	/**
	 * Encode the reply frame.
	 * @param self the replying process
	 * @param reply the reply
	 * @param caller the caller's node, whose flags determine whether to reply to an alias
	 * @return the frame
	 */
	public byte[] replyFrame(PidTerm self, Term reply, HandshakeNode caller) {
		Term message = TupleTerm.of(this.tag, reply);
		ReferenceTerm alias = alias(this.tag);
		if (alias != null && caller.supportsFlaggedMessages()) {
			return Frames.sendFlaggedToAlias(self, alias, message);
		}
		return (alias != null && caller.supportsAliasMessages()) ? Frames.sendToAlias(self, alias, message)
				: Frames.send(this.from, message);
	}

	/**
	 * Return the reference with which the caller monitors the called process.
	 * @return the reference, or {@code null} if there is none
	 */
	public @Nullable ReferenceTerm monitor() {
		return (this.tag instanceof ReferenceTerm reference) ? reference : alias(this.tag);
	}

	private static @Nullable ReferenceTerm alias(Term tag) {
		if (!(tag instanceof ListTerm list) || list.elements().isEmpty()) {
			return null;
		}
		Term first = list.elements().get(0);
		if (first.equals(ALIAS)) {
			return (list.elements().size() == 1 && list.tail() instanceof ReferenceTerm reference) ? reference : null;
		}
		return (first instanceof ListTerm) ? alias(first) : null;
	}

}
