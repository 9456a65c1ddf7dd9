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
 * Takes a message that has arrived over a link to its local handler, and sends the
 * response back if it is a call. A call that fails here is reported as an Erlang process
 * exit, so that the caller need not wait for its timeout.
 */
public final class Delivery {

	/**
	 * The exit reason when the handler cannot read the request.
	 */
	public static final AtomTerm REQUEST_UNREADABLE = AtomTerm.of("request_unreadable");

	/**
	 * The exit reason when the handler throws.
	 */
	static final AtomTerm HANDLER_FAILED = AtomTerm.of("handler_failed");

	/**
	 * The exit reason when the handler takes no messages from the caller's node.
	 */
	static final AtomTerm NOT_TRUSTED = AtomTerm.of("not_trusted");

	/**
	 * The exit reason when the handler has stopped, as for an orderly shutdown in OTP.
	 */
	static final AtomTerm SHUTDOWN = AtomTerm.of("shutdown");

	private final Identifiers identifiers;

	private final LinkTable table;

	/**
	 * Create an instance.
	 * @param identifiers creates pids
	 * @param table receives the metadata of nodes and provides the links to them
	 */
	public Delivery(Identifiers identifiers, LinkTable table) {
		this.identifiers = identifiers;
		this.table = table;
	}

	/**
	 * Queue a message for its handler.
	 * @param link the link that it arrived on
	 * @param mailbox the target mailbox
	 * @param message the message
	 * @param reservation its memory reservation, which is taken over while it is queued
	 */
	void deliver(Link link, Mailbox mailbox, Term message, ByteBudget.Reservation reservation) {
		GenCall call = GenCall.read(message);
		if (call == null && mailbox.name().equals(ReservedNames.METADATA)) {
			this.table.reportMetadata(link, message(link, message, null, true).body());
			return;
		}
		if (mailbox.isIdle() && handle(link, mailbox, message, call, true)) {
			return;
		}
		ByteBudget.Reservation held = reservation.handOver();
		mailbox.post(link.name(), new Mailbox.Delivery() {

			@Override
			public void deliver() {
				try (held) {
					handle(link, mailbox, message, call, false);
				}
			}

			@Override
			public void drop() {
				held.close();
				if (call != null) {
					refuse(link, mailbox, call, ControlMessageHandler.SYSTEM_LIMIT);
				}
			}

		});
	}

	/**
	 * Run the handler and send its response.
	 * @return {@code false} if the handler cannot take the message inline
	 */
	private boolean handle(Link link, Mailbox mailbox, Term term, @Nullable GenCall call, boolean inline) {
		try {
			if (mailbox.handler().isStopped()) {
				if (call != null) {
					refuse(link, mailbox, call, SHUTDOWN);
				}
				return true;
			}
			Link replyLink = (call != null) ? linkTo(call, link) : link;
			Message message = message(link, term, call, replyLink != null && replyLink.peer().supportsTypedMessages());
			Term reply = inline ? mailbox.handler().tryHandle(message) : mailbox.handler().handle(message);
			if (inline && reply == null) {
				return false;
			}
			if (call != null && replyLink != null) {
				PidTerm self = this.identifiers.pid(mailbox.process());
				if (!replyLink
					.sendReply(call.replyFrame(self, (reply != null) ? reply : AtomTerm.UNDEFINED, replyLink.peer()))) {
					refuse(link, mailbox, call, ControlMessageHandler.SYSTEM_LIMIT);
				}
			}
		}
		catch (Exception | Error ex) {
			if (call != null) {
				refuse(link, mailbox, call,
						(ex instanceof UnreadableMessageException) ? REQUEST_UNREADABLE : HANDLER_FAILED);
			}
			mailbox.failures().add(link.name(), ex);
		}
		return true;
	}

	/**
	 * Return the link to the caller's node. Processes can forward calls, so it may differ
	 * from the link that the call arrived on.
	 */
	private @Nullable Link linkTo(GenCall call, Link incomingLink) {
		String caller = call.from().node().name();
		if (caller.equals(incomingLink.name().value())) {
			return incomingLink;
		}
		return NodeName.isValid(caller) ? this.table.link(NodeName.of(caller)) : null;
	}

	private static Message message(Link link, Term message, @Nullable GenCall call, boolean typed) {
		if (call != null) {
			return new Message(link.name(), Message.Kind.CALL, call.request(), typed);
		}
		if (message instanceof TupleTerm tuple && tuple.size() == 2 && tuple.get(0).equals(Message.CAST)) {
			return new Message(link.name(), Message.Kind.CAST, tuple.get(1), typed);
		}
		return new Message(link.name(), Message.Kind.PLAIN, message, typed);
	}

	private void refuse(Link link, Mailbox mailbox, GenCall call, Term reason) {
		refuse(link, AtomTerm.of(mailbox.name()), call, reason);
	}

	/**
	 * Fail a call by triggering the caller's monitor. Does nothing if there is no
	 * monitor, as with a forwarded call, unless it {@link #mayBeOwnCall may be an own
	 * call}. The caller ignores a signal for a call that has ended.
	 * @param link the link that it arrived on
	 * @param target the name or pid that it was sent to
	 * @param call the call
	 * @param reason the exit reason
	 */
	void refuse(Link link, Term target, GenCall call, Term reason) {
		ReferenceTerm reference = call.monitor();
		if (reference == null) {
			return;
		}
		RemoteMonitors.Monitor watch = link.remoteMonitors().demonitor(reference);
		if (watch != null) {
			link.sendControl(Frames.monitorExit(watch.watched(), watch.watcher(), reference, reason));
		}
		else if (mayBeOwnCall(link, target) && !link.remoteMonitors().wasJustRefused(reference)) {
			link.sendControl(Frames.monitorExit(target, call.from(), reference, reason));
		}
	}

	/**
	 * Return whether a message may come from {@link Calls#callOwn}, which expects an exit
	 * signal even if it has no monitor.
	 */
	static boolean mayBeOwnCall(Link link, Term target) {
		return link.peer().sendsMetadata() && target instanceof AtomTerm name && ReservedNames.isFeature(name.name());
	}

}
