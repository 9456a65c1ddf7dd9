package io.macula.gossip.distribution.process;

import io.macula.gossip.NodeName;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.frame.ByteBudget;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.Identifiers;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.link.RemoteMonitors;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * Hands messages to handlers and answers to their callers. A call that fails here ends at
 * once for its caller, as if the process called had ended: by the monitor that comes with
 * it.
 */
public final class Delivery {

	/**
	 * Why a call ends whose handler cannot read the request.
	 */
	public static final AtomTerm REQUEST_UNREADABLE = AtomTerm.of("request_unreadable");

	/**
	 * Why a call ends whose handler failed.
	 */
	static final AtomTerm HANDLER_FAILED = AtomTerm.of("handler_failed");

	/**
	 * Why a call ends whose handler takes no more, as OTP has it where a process is
	 * stopped in order.
	 */
	private static final AtomTerm SHUTDOWN = AtomTerm.of("shutdown");

	private static final AtomTerm CAST = AtomTerm.of("$gen_cast");

	private final Identifiers identifiers;

	private final LinkTable table;

	/**
	 * Create a delivery.
	 * @param identifiers make pids
	 * @param table takes what nodes tell of themselves, and has the links to them
	 */
	public Delivery(Identifiers identifiers, LinkTable table) {
		this.identifiers = identifiers;
		this.table = table;
	}

	/**
	 * Have a message handled.
	 * @param link the link that it came by
	 * @param mailbox the mailbox that it is for
	 * @param message the message
	 * @param share the memory that it holds, handed over while it waits
	 */
	void deliver(Link link, Mailbox mailbox, Term message, ByteBudget.Share share) {
		GenCall call = GenCall.read(message);
		if (call == null && mailbox.name().equals(ReservedNames.METADATA)) {
			this.table.introduce(link, message(link, message, null, true).body());
			return;
		}
		ByteBudget.Share held = share.handOver();
		mailbox.post(link.name(), new Mailbox.Delivery() {

			@Override
			public void deliver() {
				handle(link, mailbox, message, call, held);
			}

			@Override
			public void drop() {
				held.close();
				if (call != null) {
					refuse(link, call, ControlMessageHandler.SYSTEM_LIMIT);
				}
			}

		});
	}

	private void handle(Link link, Mailbox mailbox, Term message, @Nullable GenCall call, ByteBudget.Share share) {
		try (share) {
			if (mailbox.handler().isStopped()) {
				if (call != null) {
					refuse(link, call, SHUTDOWN);
				}
				return;
			}
			Link back = (call != null) ? linkTo(call, link) : link;
			Term reply = mailbox.handler()
				.handle(message(link, message, call, back != null && back.peer().takesTypes()));
			if (call != null && back != null) {
				PidTerm self = this.identifiers.pid(mailbox.process());
				if (!back.sendAnswer(call.answer(self, (reply != null) ? reply : AtomTerm.UNDEFINED, back.peer()))) {
					refuse(link, call, ControlMessageHandler.SYSTEM_LIMIT);
				}
			}
		}
		catch (Exception | Error ex) {
			if (call != null) {
				refuse(link, call, (ex instanceof UnreadableMessageException) ? REQUEST_UNREADABLE : HANDLER_FAILED);
			}
			mailbox.failures().add(link.name(), ex);
		}
	}

	/**
	 * Return the link to who called, which may be another node than the one that the call
	 * came from: processes pass calls on.
	 */
	private @Nullable Link linkTo(GenCall call, Link cameBy) {
		String caller = call.from().node().name();
		if (caller.equals(cameBy.name().value())) {
			return cameBy;
		}
		return NodeName.isValid(caller) ? this.table.link(NodeName.of(caller)) : null;
	}

	private static Message message(Link link, Term message, @Nullable GenCall call, boolean typed) {
		if (call != null) {
			return new Message(link.name(), Message.Kind.CALL, call.request(), typed);
		}
		if (message instanceof TupleTerm tuple && tuple.size() == 2 && tuple.get(0).equals(CAST)) {
			return new Message(link.name(), Message.Kind.CAST, tuple.get(1), typed);
		}
		return new Message(link.name(), Message.Kind.PLAIN, message, typed);
	}

	/**
	 * End a call without an answer, where its caller monitors the process called: one
	 * whose call was passed on does not.
	 * @param link the link that it came by
	 * @param call the call
	 * @param reason why there is no answer
	 */
	void refuse(Link link, GenCall call, Term reason) {
		ReferenceTerm reference = call.monitor();
		RemoteMonitors.Watch watch = (reference != null) ? link.watches().demonitor(reference) : null;
		if (reference != null && watch != null) {
			link.sendControl(Frames.monitorExit(watch.watched(), watch.watcher(), reference, reason));
		}
	}

}
