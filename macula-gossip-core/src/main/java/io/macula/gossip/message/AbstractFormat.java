package io.macula.gossip.message;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;

/**
 * Builds Erlang expressions that a BEAM node evaluates, so that it needs no module of
 * ours. Source: ERTS User's Guide, "The Abstract Format".
 */
public final class AbstractFormat {

	/**
	 * The registered name of OTP's RPC server.
	 */
	public static final String RPC_SERVER = "rex";

	private AbstractFormat() {
	}

	/**
	 * Return the request that, cast to {@link #RPC_SERVER}, evaluates expressions in a
	 * new process.
	 */
	public static Term evaluation(Term... expressions) {
		return TupleTerm.of(AtomTerm.of("cast"), AtomTerm.of("erl_eval"), AtomTerm.of("expr"),
				ListTerm.of(form("block", ListTerm.of(expressions)), ListTerm.EMPTY, AtomTerm.of("none")),
				AtomTerm.of("user"));
	}

	/**
	 * Return a call of a function of the module {@code erlang}.
	 */
	public static Term call(String function, Term... arguments) {
		return call("erlang", function, arguments);
	}

	public static Term call(String module, String function, Term... arguments) {
		return form("call", form("remote", atom(module), atom(function)), ListTerm.of(arguments));
	}

	public static Term atom(String name) {
		return form("atom", AtomTerm.of(name));
	}

	public static Term operator(String name, Term left, Term right) {
		return form("op", AtomTerm.of(name), left, right);
	}

	/**
	 * Return the clauses of a {@code receive} that takes any message.
	 */
	public static Term anyMessage() {
		return ListTerm
			.of(form("clause", ListTerm.of(form("var", AtomTerm.of("_"))), ListTerm.EMPTY, ListTerm.of(atom("ok"))));
	}

	public static Term form(String kind, Term... parts) {
		Term[] elements = new Term[parts.length + 2];
		elements[0] = AtomTerm.of(kind);
		elements[1] = IntegerTerm.of(0);
		System.arraycopy(parts, 0, elements, 2, parts.length);
		return TupleTerm.of(elements);
	}

}
