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
 * The calls of this node that await their answer, or of which the application takes it
 * and has not returned. Each monitors the process it calls, where the other node has
 * agreed to that, so that it ends at once when there is no such process. Safe for use by
 * several threads.
 */
public final class Calls {

	private static final String HELD_UP = "too many response threads are blocked by application callbacks";

	private static final String BUSY = "the response arrived, but no thread was available to deliver it";

	private static final String FULL = "the send queue to the node is full";

	private static final AtomTerm NOPROC = AtomTerm.of("noproc");

	private static final int REASON_LENGTH = 500;

	private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE / 2);

	private final Map<ReferenceTerm, Call> open = new ConcurrentHashMap<>();

	private final Identifiers identifiers;

	private final RegisteredProcesses processes;

	private final ScheduledExecutorService timer;

	private final CallbackExecutor answers;

	private final int limit;

	private final Semaphore free;

	/**
	 * How many more calls may be open or have their answer taken: each of them has a
	 * thread for that.
	 */
	private final Semaphore threads;

	/**
	 * Create calls.
	 * @param identifiers makes references
	 * @param processes knows the process that calls
	 * @param timer ends those that are not answered in time
	 * @param answers runs what depends on an answer
	 * @param limit how many there may be at once
	 */
	public Calls(Identifiers identifiers, RegisteredProcesses processes, ScheduledExecutorService timer,
			CallbackExecutor answers, int limit) {
		this.identifiers = identifiers;
		this.processes = processes;
		this.timer = timer;
		this.answers = answers;
		this.limit = limit;
		this.free = new Semaphore(limit);
		this.threads = new Semaphore(threads(limit));
	}

	/**
	 * Return how many threads may take answers, where so many calls may await theirs.
	 */
	public static int threads(int limit) {
		return (int) Math.min(2L * limit, Integer.MAX_VALUE);
	}

	PidTerm self() {
		return this.processes.caller();
	}

	/**
	 * Call a process, unless as many calls as may be await their answer, or twice as many
	 * do so or have it taken by code that has not returned.
	 * @param link the link to its node
	 * @param name its name
	 * @param request the request
	 * @param timeout the most that the answer may take
	 * @param reader reads the answer
	 * @return the answer, or a {@link CallException}; completed by the threads of
	 * answers. Whoever completes it, as by cancelling it, ends the call
	 * @throws io.macula.gossip.MessageTooLargeException if the request is larger than the
	 * link carries
	 */
	public <T extends @Nullable Object> CompletableFuture<T> call(Link link, String name, Term request,
			Duration timeout, ResponseReader<T> reader) {
		if (!this.free.tryAcquire()) {
			return failed(Reason.TOO_MANY, name, link.name(),
					"too many pending calls (limit %d)".formatted(this.limit));
		}
		if (!this.threads.tryAcquire()) {
			this.free.release();
			return failed(Reason.TOO_MANY, name, link.name(), HELD_UP);
		}
		boolean begun = false;
		try {
			CompletableFuture<Term> arrived = call(link, name, request, timeout);
			begun = true;
			CompletableFuture<T> result = new CompletableFuture<>();
			result.whenComplete((value, failure) -> arrived.cancel(false));
			arrived.whenComplete((response, failure) -> {
				this.free.release();
				if (result.isDone()) {
					this.threads.release();
					return;
				}
				this.answers.run(() -> complete(result, reader, response, failure), () -> complete(result, reader,
						response, (failure != null) ? failure : exception(Reason.TOO_MANY, name, link.name(), BUSY)));
			});
			return result;
		}
		finally {
			if (!begun) {
				this.free.release();
				this.threads.release();
			}
		}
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
	 * Wait for the end of a process however many calls there are and whatever else waits
	 * to be sent: for what this node itself must know.
	 * @param link the link to its node, which has agreed to monitors
	 * @param name its name
	 * @param timeout how long to wait
	 * @return fails with a {@link CallException} that tells of the end, at once if there
	 * is no such process; completed on threads that must not be held up
	 */
	CompletableFuture<Term> monitor(Link link, String name, Duration timeout) {
		ReferenceTerm reference = this.identifiers.reference();
		return open(link, name, reference, timeout, () -> sendMonitor(link, name, reference));
	}

	private CompletableFuture<Term> call(Link link, String name, Term request, Duration timeout) {
		ReferenceTerm reference = this.identifiers.reference();
		byte[] frame = Frames.sendToName(self(), name, GenCall.message(self(), reference, request));
		link.requireFits(frame);
		if (link.isFullFor(frame)) {
			// Not even its monitor is sent: it would wait as well
			return failed(Reason.QUEUE_FULL, name, link.name(), FULL);
		}
		return open(link, name, reference, timeout,
				() -> (!link.peer().monitorsNames() || sendMonitor(link, name, reference)) && link.send(frame));
	}

	private boolean sendMonitor(Link link, String name, ReferenceTerm reference) {
		return link.sendControl(Frames.monitor(self(), AtomTerm.of(name), reference));
	}

	private CompletableFuture<Term> open(Link link, String name, ReferenceTerm reference, Duration timeout,
			BooleanSupplier send) {
		long nanos = nanos(timeout);
		Call call = new Call(link, name, new CompletableFuture<>());
		this.open.put(reference, call);
		boolean sent = false;
		try {
			Future<?> expiry = this.timer.schedule(
					() -> end(reference, Reason.TIMED_OUT,
							"no response within %d ms".formatted(TimeUnit.NANOSECONDS.toMillis(nanos))),
					nanos, TimeUnit.NANOSECONDS);
			call.answer().whenComplete((answer, failure) -> {
				expiry.cancel(false);
				abandon(reference);
			});
			sent = send.getAsBoolean();
		}
		catch (RejectedExecutionException ex) {
			end(reference, Reason.NODE_DOWN, "this node is stopping");
		}
		finally {
			if (!sent) {
				unsent(link, reference);
			}
		}
		return call.answer();
	}

	/**
	 * A time too long to be counted in nanoseconds is as good as one of 146 years.
	 */
	private static long nanos(Duration timeout) {
		if (timeout.isNegative()) {
			return 0;
		}
		return (timeout.compareTo(LONGEST) < 0) ? timeout.toNanos() : LONGEST.toNanos();
	}

	private void unsent(Link link, ReferenceTerm reference) {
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
	 * Take a message to the process that makes the calls. The process called may have
	 * left the answer to one on another node.
	 * @param message the message
	 */
	void deliver(Term message) {
		if (message instanceof TupleTerm tuple && tuple.size() == 2
				&& tuple.get(0) instanceof ReferenceTerm reference) {
			Call call = this.open.remove(reference);
			if (call != null) {
				// First what somebody waits for
				call.answer().complete(tuple.get(1));
				demonitor(call, reference);
			}
		}
	}

	/**
	 * End the call whose answer came and cannot be read.
	 * @param beginning the first element of the answer, if that can be
	 * @param why why the rest cannot, in words
	 */
	void unreadable(List<Term> beginning, String why) {
		if (!beginning.isEmpty() && beginning.get(0) instanceof ReferenceTerm reference) {
			end(reference, Reason.ANSWER_UNREADABLE, "the response cannot be read: " + why);
		}
	}

	/**
	 * Take note that a monitored process has ended, or never was.
	 * @param link the link that this came by
	 * @param reference what the process was monitored by
	 * @param reason why it ended
	 */
	void ended(Link link, ReferenceTerm reference, Term reason) {
		Call call = this.open.get(reference);
		// Another node cannot tell how the one ended that was asked
		if (call != null && call.link() == link && this.open.remove(reference, call)) {
			if (reason.equals(NOPROC)) {
				call.fail(Reason.NO_PROCESS, "no handler or process with that name is registered on the node");
			}
			else if (reason.equals(Delivery.REQUEST_UNREADABLE)) {
				call.fail(Reason.REQUEST_UNREADABLE, "the handler cannot read the request; see the remote node's log");
			}
			else if (reason.equals(Delivery.HANDLER_FAILED)) {
				call.fail(Reason.HANDLER_FAILED, "the handler failed; see the remote node's log");
			}
			else {
				call.fail(Reason.PROCESS_ENDED, "the remote process exited: " + reason.toString(REASON_LENGTH));
			}
		}
	}

	/**
	 * End the calls by a link that was closed.
	 * @param link the link
	 * @param reason why it was closed, in words
	 */
	void closed(Link link, String reason) {
		this.open.forEach((reference, call) -> {
			if (call.link() == link) {
				end(reference, Reason.NODE_DOWN, "the link to the node closed: " + reason);
			}
		});
	}

	/**
	 * End a call that nobody wants answered any more. Has no effect on others: they are
	 * taken out before they are completed.
	 */
	private void abandon(ReferenceTerm reference) {
		Call call = this.open.remove(reference);
		if (call != null) {
			demonitor(call, reference);
		}
	}

	private void demonitor(Call call, ReferenceTerm reference) {
		if (call.link().peer().monitorsNames()) {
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
	 * A call that awaits its answer.
	 *
	 * @param link the link that it was sent by
	 * @param name the name of the process called
	 * @param answer the answer to be
	 */
	private record Call(Link link, String name, CompletableFuture<Term> answer) {

		void fail(Reason reason, String why) {
			this.answer.completeExceptionally(exception(reason, this.name, this.link.name(), why));
		}

	}

}
