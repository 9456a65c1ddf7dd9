package io.macula.gossip.distribution.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.frame.ByteBudget;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.GlobalNames;
import io.macula.gossip.distribution.frame.IncomingFrames;
import io.macula.gossip.distribution.frame.Operation;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkMemory;
import io.macula.gossip.distribution.link.LinkReceiver;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermLimitException;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Handles the control messages that other nodes send. Unsupported requests are refused at
 * once with the protocol's own errors, and nothing received is ever executed. Runs on the
 * links' reader threads.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", sections "Protocol between
 * Connected Nodes" and "Link Protocol".
 */
public final class ControlMessageHandler implements LinkReceiver {

	private static final Log logger = LogFactory.getLog(ControlMessageHandler.class);

	private static final AtomTerm NOPROC = AtomTerm.of("noproc");

	private static final AtomTerm GLOBAL_NAME_SERVER = AtomTerm.of(GlobalNames.SERVER);

	private static final AtomTerm IS_AUTH = AtomTerm.of("is_auth");

	private static final AtomTerm YES = AtomTerm.of("yes");

	/**
	 * Replaces an exit reason that cannot be decoded.
	 */
	private static final AtomTerm UNREADABLE_REASON = AtomTerm.of("unreadable_reason");

	/**
	 * The exit reason for a call that exceeds a queue, size or memory limit.
	 */
	public static final AtomTerm SYSTEM_LIMIT = AtomTerm.of("system_limit");

	/**
	 * The error for spawn requests. OTP turns it into <code>{badrpc, notsup}</code> or,
	 * for {@code spawn}, into a process that exits at once with this reason.
	 */
	private static final String SPAWN_ERROR = "notsup";

	/**
	 * Maximum size of a control tuple, which does not include the message payload.
	 */
	private static final int CONTROL_BYTES = 64 * 1024;

	/**
	 * Extra memory reserved per undecoded byte, because each byte may decode to a
	 * separate value.
	 */
	private static final long UNDECODED_VALUE_BYTES = 32;

	private final LinkMemory memory;

	private final LinkTable table;

	private final TermDecoder controls;

	private final PayloadDecoder messages;

	private final RegisteredProcesses processes;

	private final Calls calls;

	private final Delivery delivery;

	private final DroppedMessages drops;

	public ControlMessageHandler(DistributionLimits limits, LinkTable table, RegisteredProcesses processes, Calls calls,
			Delivery delivery, DroppedMessages drops) {
		int maxBytes = limits.frameBytes();
		this.memory = LinkMemory.of(limits);
		this.table = table;
		this.controls = PayloadDecoder.decoder(TermLimits.DEFAULTS.elements(), Math.min(maxBytes, CONTROL_BYTES));
		this.messages = new PayloadDecoder(maxBytes);
		this.processes = processes;
		this.calls = calls;
		this.delivery = delivery;
		this.drops = drops;
	}

	@Override
	public LinkMemory memory() {
		return this.memory;
	}

	@Override
	public void closed(Link link, String reason) {
		this.table.remove(link, reason);
		this.calls.closed(link, reason);
	}

	@Override
	public void received(Link link, ByteBuffer frame, ByteBudget.Reservation reservation) throws IOException {
		try {
			receive(link, ControlMessage.read(frame, this.controls), reservation);
		}
		catch (TermLimitException ex) {
			this.drops.undecoded(link, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Handle a frame that was dropped before it was fully read. A message is not
	 * delivered; if it belongs to a call, the caller is notified.
	 * @param link the link that it arrived on
	 * @param beginning the first bytes of the frame
	 * @param why a description of why it was dropped
	 */
	@Override
	public void dropped(Link link, ByteBuffer beginning, String why) {
		this.drops.undecoded(link, why);
		try {
			ControlMessage message = ControlMessage.read(beginning, this.controls);
			Term target = message.target();
			if (target != null) {
				notifyDropped(link, target, message, SYSTEM_LIMIT, why);
			}
			else {
				receiveSignal(link, message);
			}
		}
		catch (IOException ex) {
			logger.debug("Cannot identify the caller of a dropped message from %s".formatted(link.name()), ex);
		}
	}

	private void receive(Link link, ControlMessage message, ByteBudget.Reservation reservation) throws IOException {
		Term target = message.target();
		if (target != null) {
			send(link, target, message, reservation);
		}
		else {
			receiveSignal(link, message);
		}
	}

	private void receiveSignal(Link link, ControlMessage message) throws IOException {
		switch (message.operation()) {
			case Operation.MONITOR_P -> monitor(link, message.pid(1), message.get(2), message.reference(3));
			case Operation.DEMONITOR_P -> link.remoteMonitors().demonitor(message.reference(3));
			case Operation.MONITOR_P_EXIT -> this.calls.ended(link, message.reference(3), message.get(4));
			case Operation.PAYLOAD_MONITOR_P_EXIT -> this.calls.ended(link, message.reference(3), reason(message));
			case Operation.LINK -> link(link, message.pid(1), message.pid(2));
			case Operation.UNLINK, Operation.EXIT, Operation.EXIT_TT, Operation.PAYLOAD_EXIT,
					Operation.PAYLOAD_EXIT_TT ->
				link.remoteMonitors().unlink(message.pid(2), message.pid(1));
			case Operation.UNLINK_ID -> {
				link.remoteMonitors().unlink(message.pid(3), message.pid(2));
				link.sendControl(Frames.unlinkAck(message.get(1), message.pid(3), message.pid(2)));
			}
			case Operation.SPAWN_REQUEST, Operation.SPAWN_REQUEST_TT ->
				link.sendControl(Frames.spawnRefused(message.get(1), message.pid(2), SPAWN_ERROR));
			default -> {
				if (logger.isDebugEnabled()) {
					logger.debug("Ignored operation %d from %s".formatted(message.operation(), link.name()));
				}
			}
		}
	}

	// Messages for unknown processes are not decoded; a caller is notified by its monitor
	private void send(Link link, Term target, ControlMessage control, ByteBudget.Reservation reservation)
			throws IOException {
		boolean global = target.equals(GLOBAL_NAME_SERVER);
		if (this.processes.process(target) == 0 && !global) {
			if (Delivery.mayBeOwnCall(link, target)) {
				refuseUndecoded(link, target, control, NOPROC);
			}
			return;
		}
		Mailbox mailbox = this.processes.mailbox(target);
		if (mailbox != null && !mailbox.handler().accepts(link.name(), link.remote())) {
			refuseUndecoded(link, target, control, Delivery.NOT_TRUSTED);
			return;
		}
		long bytes = control.messageBytes();
		// Worst case: each byte decodes to a separate value
		long worstCaseBytes = (mailbox != null)
				? bytes + UNDECODED_VALUE_BYTES * Math.min(bytes, TermLimits.DEFAULTS.elements()) : bytes;
		// Metadata is not counted, because only the latest message of each link is kept
		boolean counted = mailbox != null && !mailbox.name().equals(ReservedNames.METADATA);
		if ((counted || worstCaseBytes > IncomingFrames.PER_LINK_BYTES) && !reservation.raise(worstCaseBytes)) {
			drop(link, target, control, SYSTEM_LIMIT,
					"the memory limit for incoming messages leaves no room for %d bytes".formatted(bytes));
			return;
		}
		Term message;
		try {
			boolean large = !link.cookie().isWellKnown() && (counted || target.equals(this.calls.self()));
			message = large ? this.messages.decodeLarge(control, reservation) : this.messages.decode(control);
		}
		catch (MalformedTermException ex) {
			// For example, a term type that is newer than this version
			drop(link, target, control, Delivery.REQUEST_UNREADABLE, String.valueOf(ex.getMessage()));
			return;
		}
		if (message == null) {
			drop(link, target, control, SYSTEM_LIMIT,
					"the values in its %d bytes exceed the memory limit for incoming messages; send fewer, or raise the heap size"
						.formatted(bytes));
			return;
		}
		if (counted) {
			reservation.lower(bytes + PayloadDecoder.memoryOf(message));
		}
		if (target.equals(this.calls.self())) {
			this.calls.deliver(message);
		}
		else if (mailbox != null) {
			this.delivery.deliver(link, mailbox, message, reservation);
		}
		else if (global) {
			global(link, message);
		}
		else {
			call(link, target, message);
		}
	}

	private void drop(Link link, Term target, ControlMessage control, AtomTerm reason, String why) throws IOException {
		this.drops.undecoded(link, why);
		notifyDropped(link, target, control, reason, why);
	}

	/**
	 * Report a dropped message to its handler, and fail the local or remote call that it
	 * belongs to.
	 */
	private void notifyDropped(Link link, Term target, ControlMessage control, AtomTerm reason, String why)
			throws IOException {
		if (target.equals(this.calls.self())) {
			this.calls.unreadable(control.beginning(2, 1, this.controls), why);
			return;
		}
		Mailbox mailbox = this.processes.mailbox(target);
		if (mailbox != null) {
			mailbox.handler().dropped(link.name(), why);
		}
		refuseUndecoded(link, target, control, reason);
	}

	private void refuseUndecoded(Link link, Term target, ControlMessage control, AtomTerm reason) throws IOException {
		List<Term> beginning = control.beginning(3, 2, this.controls);
		GenCall call = beginning.isEmpty() ? null
				: GenCall.read(TupleTerm.of(beginning.get(0), beginning.get(1), AtomTerm.UNDEFINED));
		if (call != null) {
			this.delivery.refuse(link, target, call, reason);
		}
	}

	// The exit must be handled even if its reason cannot be decoded
	private Term reason(ControlMessage message) throws IOException {
		try {
			return this.messages.decode(message);
		}
		catch (MalformedTermException ex) {
			return UNREADABLE_REASON;
		}
	}

	private void global(Link link, Term message) {
		Term answer = GlobalNames.replyTo(message, this.calls.self().node());
		if (answer != null) {
			link.sendControl(Frames.sendToName(this.calls.self(), GlobalNames.SERVER, answer));
		}
		else {
			call(link, GLOBAL_NAME_SERVER, message);
		}
	}

	private void call(Link link, Term target, Term message) {
		GenCall call = GenCall.read(message);
		if (call == null) {
			return;
		}
		if (this.processes.process(target) == 0) {
			this.delivery.refuse(link, target, call, NOPROC);
		}
		else if (call.request() instanceof TupleTerm request && request.size() == 2 && request.get(0).equals(IS_AUTH)) {
			link.sendControl(call.replyFrame(this.processes.netKernel(), YES, link.peer()));
		}
		else {
			this.delivery.refuse(link, target, call, AtomTerm.of("notsup"));
		}
	}

	private void monitor(Link link, PidTerm watcher, Term watched, ReferenceTerm reference) {
		long process = this.processes.process(watched);
		boolean monitored = process != 0 && link.remoteMonitors().monitor(reference, watched, watcher, process);
		// Check again: the process may have exited before the monitor was registered
		if (!monitored
				|| (this.processes.process(watched) != process && link.remoteMonitors().demonitor(reference) != null)) {
			link.remoteMonitors().refused(reference);
			link.sendControl(Frames.monitorExit(watched, watcher, reference, NOPROC));
		}
	}

	private void link(Link link, PidTerm theirs, PidTerm ours) {
		boolean linked = this.processes.process(ours) != 0 && link.remoteMonitors().link(ours, theirs);
		if (!linked || (this.processes.process(ours) == 0 && link.remoteMonitors().unlink(ours, theirs))) {
			link.sendControl(Frames.exit(ours, theirs, NOPROC));
		}
	}

}
