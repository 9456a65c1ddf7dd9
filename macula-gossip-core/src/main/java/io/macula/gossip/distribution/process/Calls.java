package io.macula.gossip.distribution.process;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.CallException;
import io.macula.gossip.CallException.Reason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeStoppingException;
import io.macula.gossip.distribution.ResponseReader;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.Identifiers;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * Tracks this node's outgoing calls until the response has arrived and the application's
 * callback has returned. If the remote node supports monitors, each call monitors its
 * target, so that it fails at once when the process does not exist. Thread-safe.
 */
public final class Calls {

	private static final String CALLBACKS_BLOCKED = "too many response threads are blocked by application callbacks";

	private static final String BUSY = "the response arrived, but no thread was available to deliver it";

	private static final String FULL = "the send queue to the node is full";

	private static final AtomTerm NOPROC = AtomTerm.of("noproc");

	private static final int REASON_LENGTH = 500;

	private static final Duration MAX_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE / 2);

	private final Map<ReferenceTerm, Call> open = new ConcurrentHashMap<>();

	private final Identifiers identifiers;

	private final RegisteredProcesses processes;

	private final ScheduledExecutorService timer;

	private final CallbackExecutor callbacks;

	private final int limit;

	private final Semaphore callPermits;

	/**
	 * One permit for each call that is pending or running its callback, which guarantees
	 * it a callback thread.
	 */
	private final Semaphore threads;

	/**
	 * Create an instance.
	 * @param identifiers creates references
	 * @param processes provides the calling process
	 * @param timer expires calls that time out
	 * @param callbacks runs the callbacks on responses
	 * @param limit the maximum number of pending calls
	 */
	public Calls(Identifiers identifiers, RegisteredProcesses processes, ScheduledExecutorService timer,
			CallbackExecutor callbacks, int limit) {
		this.identifiers = identifiers;
		this.processes = processes;
		this.timer = timer;
		this.callbacks = callbacks;
		this.limit = limit;
		this.callPermits = new Semaphore(limit);
		this.threads = new Semaphore(threads(limit));
	}

	/**
	 * Return the maximum number of callback threads for a limit on pending calls.
	 */
	public static int threads(int limit) {
		return (int) Math.min(2L * limit, Integer.MAX_VALUE);
	}

	PidTerm self() {
		return this.processes.caller();
	}

	/**
	 * Call a process. The call fails at once if the limit on pending calls is reached, or
	 * if twice that many calls are pending or running their callbacks.
	 * @param link the link to its node
	 * @param name the name of the process
	 * @param request the request
	 * @param timeout the maximum time to wait for the response
	 * @param reader converts the response
	 * @return the response, or a {@link CallException}, completed on a callback thread.
	 * Completing or cancelling the future ends the call
	 * @throws io.macula.gossip.MessageTooLargeException if the request exceeds the link's
	 * size limit
	 */
	public <T extends @Nullable Object> CompletableFuture<T> call(Link link, String name, Term request,
			Duration timeout, ResponseReader<T> reader) {
		String refusal = acquirePermits();
		if (refusal != null) {
			return failed(Reason.TOO_MANY, name, link.name(), refusal);
		}
		return callWithPermits(link, name, request, timeout, reader);
	}

	/**
	 * Call a process for one of the starter's features, which limits its own calls and
	 * runs no callback of the application on the response. The call needs no permit, and
	 * does not fail for lack of a thread.
	 * <p>
	 * It sets no monitor on a JVM node, which sends the exit signal all the same. That
	 * saves two frames, and the node would refuse a monitor beyond its limit with
	 * {@code noproc}, as if the process were missing.
	 * @see #call(Link, String, Term, Duration, ResponseReader)
	 */
	public <T extends @Nullable Object> CompletableFuture<T> callOwn(Link link, String name, Term request,
			Duration timeout, ResponseReader<T> reader) {
		boolean beam = link.peer().supportsNamedMonitors() && !link.peer().sendsMetadata();
		CompletableFuture<Term> arrived = send(link, name, this.identifiers.reference(), request, timeout, beam);
		CompletableFuture<T> result = resultOf(arrived);
		arrived.whenComplete(
				(response, failure) -> this.callbacks.runOwn(() -> reader.complete(result, response, failure)));
		return result;
	}

	/**
	 * Take both permits for a call.
	 * @return why that is not possible, or {@code null} if they are taken
	 */
	private @Nullable String acquirePermits() {
		if (!this.callPermits.tryAcquire()) {
			return "too many pending calls (limit %d)".formatted(this.limit);
		}
		if (!this.threads.tryAcquire()) {
			this.callPermits.release();
			return CALLBACKS_BLOCKED;
		}
		return null;
	}

	private <T extends @Nullable Object> CompletableFuture<T> callWithPermits(Link link, String name, Term request,
			Duration timeout, ResponseReader<T> reader) {
		boolean begun = false;
		try {
			ReferenceTerm reference = this.identifiers.reference();
			CompletableFuture<Term> arrived = send(link, name, reference, request, timeout,
					link.peer().supportsNamedMonitors());
			begun = true;
			CompletableFuture<T> result = resultOf(arrived);
			arrived.whenComplete((response, failure) -> {
				// The monitor of a cancelled call must be gone before its permit is free
				abandon(reference);
				this.callPermits.release();
				if (result.isDone()) {
					this.threads.release();
				}
				else {
					this.callbacks.run(() -> complete(result, reader, response, failure),
							() -> complete(result, reader, response,
									(failure != null) ? failure : exception(Reason.TOO_MANY, name, link.name(), BUSY)));
				}
			});
			return result;
		}
		finally {
			if (!begun) {
				this.callPermits.release();
				this.threads.release();
			}
		}
	}

	/**
	 * Create the caller's future, whose completion ends the call.
	 */
	private static <T extends @Nullable Object> CompletableFuture<T> resultOf(CompletableFuture<Term> arrived) {
		CompletableFuture<T> result = new CompletableFuture<>();
		result.whenComplete((value, failure) -> arrived.cancel(false));
		return result;
	}

	private <T extends @Nullable Object> void complete(CompletableFuture<T> result, ResponseReader<T> reader,
			Term response, @Nullable Throwable failure) {
		try {
			reader.complete(result, response, failure);
		}
		finally {
			this.threads.release();
		}
	}

	/**
	 * Monitor a process for this node's own use, bypassing the call limit and any queued
	 * data.
	 * @param link the link to its node, which must support monitors
	 * @param name the name of the process
	 * @param timeout how long to wait
	 * @return a future that fails with a {@link CallException} when the process exits, or
	 * at once if it does not exist; completed on threads that must not be blocked
	 */
	CompletableFuture<Term> monitor(Link link, String name, Duration timeout) {
		ReferenceTerm reference = this.identifiers.reference();
		return open(new Call(link, name, true), reference, timeout,
				() -> link.sendControl(monitorFrame(name, reference)));
	}

	private CompletableFuture<Term> send(Link link, String name, ReferenceTerm reference, Term request,
			Duration timeout, boolean monitored) {
		byte[] frame = Frames.sendToName(self(), name, GenCall.message(self(), reference, request));
		link.requireFits(frame);
		if (link.isFullFor(frame)) {
			// Skip the monitor too, because it would only add to the backlog
			return failed(Reason.QUEUE_FULL, name, link.name(), FULL);
		}
		return open(new Call(link, name, monitored), reference, timeout,
				() -> monitored ? link.send(monitorFrame(name, reference), frame) : link.send(frame));
	}

	private byte[] monitorFrame(String name, ReferenceTerm reference) {
		return Frames.monitor(self(), AtomTerm.of(name), reference);
	}

	private CompletableFuture<Term> open(Call call, ReferenceTerm reference, Duration timeout, BooleanSupplier send) {
		long nanos = nanos(timeout);
		this.open.put(reference, call);
		boolean begun = false;
		try {
			// Send first. An expiry's demonitor that preceded the monitor would leave
			// it on the other node.
			if (send.getAsBoolean()) {
				startTimer(call, reference, nanos);
				begun = true;
			}
		}
		catch (RejectedExecutionException ex) {
			end(reference, Reason.NODE_DOWN, "this node is stopping");
		}
		finally {
			if (!begun) {
				failUnsent(call.link(), reference);
			}
		}
		return call.reply();
	}

	private void startTimer(Call call, ReferenceTerm reference, long nanos) {
		Future<?> expiry = this.timer.schedule(
				() -> end(reference, Reason.TIMED_OUT,
						"no response within %d ms".formatted(TimeUnit.NANOSECONDS.toMillis(nanos))),
				nanos, TimeUnit.NANOSECONDS);
		call.reply().whenComplete((reply, failure) -> {
			expiry.cancel(false);
			abandon(reference);
		});
	}

	/**
	 * Convert a timeout to nanoseconds, capped at 146 years to avoid overflow.
	 */
	private static long nanos(Duration timeout) {
		if (timeout.isNegative()) {
			return 0;
		}
		return (timeout.compareTo(MAX_TIMEOUT) < 0) ? timeout.toNanos() : MAX_TIMEOUT.toNanos();
	}

	private void failUnsent(Link link, ReferenceTerm reference) {
		if (link.isOpen()) {
			end(reference, Reason.QUEUE_FULL, FULL);
		}
		else {
			end(reference, Reason.NODE_DOWN, "the link to the node closed");
		}
	}

	public static <T extends @Nullable Object> CompletableFuture<T> failed(Reason reason, String name, NodeName node,
			String why) {
		return CompletableFuture.failedFuture(exception(reason, name, node, why));
	}

	/**
	 * Handle a message to the calling process. It may arrive on any link, because the
	 * called process can delegate its reply to a process on another node.
	 * @param message the message
	 */
	void deliver(Term message) {
		if (message instanceof TupleTerm tuple && tuple.size() == 2
				&& tuple.get(0) instanceof ReferenceTerm reference) {
			Call call = this.open.remove(reference);
			if (call != null) {
				respond(call, reference, tuple.get(1));
			}
		}
	}

	private void respond(Call call, ReferenceTerm reference, Term response) {
		if (this.callPermits.availablePermits() < this.limit / 2) {
			// Otherwise the next call's monitor could exceed the other node's limit
			demonitor(call, reference);
			call.reply().complete(response);
		}
		else if (call.monitored() && call.link().peer().sendsMetadata()) {
			// One outdated monitor does a JVM node no harm, and a write costs as much as
			// the rest of a small call
			call.link().deferControl(Frames.demonitor(self(), AtomTerm.of(call.name()), reference));
			call.reply().complete(response);
		}
		else {
			// Complete first, because the caller is waiting
			call.reply().complete(response);
			demonitor(call, reference);
		}
	}

	/**
	 * Fail the call whose response cannot be decoded.
	 * @param beginning the first element of the response, or empty if that cannot be
	 * decoded either
	 * @param why a description of the decoding error
	 */
	void unreadable(List<Term> beginning, String why) {
		if (!beginning.isEmpty() && beginning.get(0) instanceof ReferenceTerm reference) {
			end(reference, Reason.ANSWER_UNREADABLE, "the response cannot be read: " + why);
		}
	}

	/**
	 * Handle the notification that a monitored process has exited or never existed.
	 * @param link the link that it arrived on
	 * @param reference the monitor reference
	 * @param reason the exit reason
	 */
	void ended(Link link, ReferenceTerm reference, Term reason) {
		Call call = this.open.get(reference);
		// Only the called node can report the exit of its process
		if (call != null && call.link() == link && this.open.remove(reference, call)) {
			if (reason.equals(NOPROC)) {
				call.fail(Reason.NO_PROCESS, "no handler or process with that name is registered on the node");
			}
			else if (reason.equals(Delivery.NOT_TRUSTED)) {
				call.fail(Reason.NO_PROCESS,
						"its cluster is open, so it trusts no other machine. Set macula.gossip.secret on every node, or macula.gossip.trust-open-cluster=true there");
			}
			else if (reason.equals(Delivery.REQUEST_UNREADABLE)) {
				call.fail(Reason.REQUEST_UNREADABLE, "the handler cannot read the request; see the remote node's log");
			}
			else if (reason.equals(Delivery.HANDLER_FAILED)) {
				call.fail(Reason.HANDLER_FAILED, "the handler failed; see the remote node's log");
			}
			else {
				CallException failure = exception(Reason.PROCESS_ENDED, call.name(), link.name(),
						"the remote process exited: " + reason.toString(REASON_LENGTH));
				boolean stopping = reason.equals(Delivery.SHUTDOWN) && link.peer().sendsMetadata();
				call.reply()
					.completeExceptionally(stopping ? new CallException(Reason.PROCESS_ENDED,
							String.valueOf(failure.getMessage()), new NodeStoppingException()) : failure);
			}
		}
	}

	/**
	 * Fail the pending calls on a closed link.
	 * @param link the link
	 * @param reason a description of why it was closed
	 */
	void closed(Link link, String reason) {
		for (Map.Entry<ReferenceTerm, Call> call : this.open.entrySet()) {
			if (call.getValue().link() == link) {
				end(call.getKey(), Reason.NODE_DOWN, "the link to the node closed: " + reason);
			}
		}
	}

	/**
	 * Clean up a call that its caller has cancelled. Does nothing for calls that ended
	 * otherwise, because those are removed before they are completed.
	 */
	private void abandon(ReferenceTerm reference) {
		Call call = this.open.remove(reference);
		if (call != null) {
			demonitor(call, reference);
		}
	}

	private void demonitor(Call call, ReferenceTerm reference) {
		if (call.monitored()) {
			call.link().sendControl(Frames.demonitor(self(), AtomTerm.of(call.name()), reference));
		}
	}

	private void end(ReferenceTerm reference, Reason reason, String why) {
		Call call = this.open.remove(reference);
		if (call != null) {
			demonitor(call, reference);
			call.fail(reason, why);
		}
	}

	private static CallException exception(Reason reason, String name, NodeName node, String why) {
		return new CallException(reason, "Call to '%s' on %s failed: %s".formatted(name, node, why));
	}

	/**
	 * A pending call.
	 *
	 * @param link the link that it was sent on
	 * @param name the name of the called process
	 * @param monitored whether it monitors that process
	 * @param reply the future response
	 */
	private record Call(Link link, String name, boolean monitored, CompletableFuture<Term> reply) {

		Call(Link link, String name, boolean monitored) {
			this(link, name, monitored, new CompletableFuture<>());
		}

		void fail(Reason reason, String why) {
			this.reply.completeExceptionally(exception(reason, this.name, this.link.name(), why));
		}

	}

}
