package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostQuota;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the challenges that this node has sent, until a response from the right host arrives or they time out. A challenge first goes by unicast to the source socket of the node's announcements. Retries also go to the cluster's port on that host. The last retries, and those that cannot be sent by unicast, go to the multicast group. A firewall may allow only those routes, and the latest announcement of the name may have come from another sender. {@link ChallengeRetries} paces the retries. Thread-safe.
 */
final class PendingChallenges {

	/**
	 * Maximum number of outstanding challenges.
	 */
	static final int MAX = 4096;

	/**
	 * Maximum number of outstanding challenges for nodes announced from one address.
	 */
	static final int MAX_PER_HOST = 512;

	/**
	 * Number of attempts in addition to one per key, so that each key is tried at the source socket, at the cluster's port and by multicast.
	 */
	private static final int MORE_THAN_KEYS = 2;

	private static final Duration EACH_TRY = Duration.ofMillis(200);

	/**
	 * Maximum number of source addresses from which a response is examined. The address of the node's announcement is examined even beyond this limit.
	 */
	private static final int MAX_ELSEWHERE = 8;

	/**
	 * How long after the time for all attempts a response still leads to a link. A node that has just started on a busy machine may respond later than the others can wait.
	 */
	static final Duration LATE = Duration.ofSeconds(3);

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private final ChallengeFormat format;

	private final ChallengeSender sender;

	private final RateLimitedLog warnings;

	private final int tries;

	private final Duration eachTry;

	private final ScheduledThreadPoolExecutor timer;

	private final LongSupplier clock;

	private final Map<String, Ask> outstanding = new HashMap<>();

	/**
	 * Challenges that have timed out and released their permits, but still accept a late response. Oldest first.
	 */
	private final Map<String, Ask> late = new LinkedHashMap<>();

	private final ChallengeRetries due;

	private final HostQuota shares = new HostQuota(MAX, MAX_PER_HOST);

	PendingChallenges(ChallengeFormat format, AnnouncementChannel channel, int port, ScheduledThreadPoolExecutor timer,
			RateLimitedLog warnings) {
		this(format, channel, port, timer, warnings, EACH_TRY, System::nanoTime);
	}

	/**
	 * Create an instance with no pending challenges.
	 * @param format the wire format of challenges
	 * @param channel the channel that sends them
	 * @param port the cluster's port
	 * @param timer schedules the retries; shut down on close
	 * @param warnings receives failures
	 * @param eachTry how long to wait for a response before a retry
	 * @param clock a monotonic clock, in nanoseconds
	 */
	PendingChallenges(ChallengeFormat format, AnnouncementChannel channel, int port, ScheduledThreadPoolExecutor timer,
			RateLimitedLog warnings, Duration eachTry, LongSupplier clock) {
		this.eachTry = eachTry;
		this.format = format;
		this.due = new ChallengeRetries(channel);
		this.tries = format.keys() + MORE_THAN_KEYS;
		this.timer = timer;
		this.warnings = warnings;
		this.clock = clock;
		this.sender = new ChallengeSender(channel, port, clock);
	}

	/**
	 * Challenge a node. Returns immediately.
	 * @param node the node
	 * @param address the address that its announcement came from
	 * @param socket the source socket of its announcements, or {@code null} if unknown
	 * @param answer receives the outcome, unless the challenge is cancelled or this instance is closed first
	 * @return {@code false} if too many challenges are outstanding
	 */
	boolean ask(NodeName node, InetAddress address, @Nullable InetSocketAddress socket, Answer answer) {
		byte[] nonce = ChallengeFormat.newNonce();
		long until = this.clock.getAsLong() + this.tries * this.eachTry.toNanos() + LATE.toNanos();
		Ask ask = new Ask(node, address, socket, nonce, until, answer, new HashSet<>());
		synchronized (this.outstanding) {
			if (!this.shares.tryAcquire(address)) {
				return false;
			}
			this.outstanding.put(ask.key(), ask);
		}
		runOrGiveUp(ask, () -> attempt(ask, 0));
		return true;
	}

	/**
	 * Retry a few challenges whose responses are overdue. The receiving thread calls this after each round, and its channel is woken up for as long as retries are due.
	 */
	void repeatSome() {
		this.due.repeatSome();
	}

	/**
	 * Cancel the challenges to a node that is now linked, without reporting an outcome.
	 */
	void cancel(NodeName node) {
		synchronized (this.outstanding) {
			for (Ask ask : List.copyOf(this.outstanding.values())) {
				if (ask.node.equals(node)) {
					remove(ask);
				}
			}
		}
	}

	/**
	 * Handle a response. It may have come from the wrong host, so the challenge stays open until {@link #settle}. A late response is accepted for a limited time.
	 * @param proof the response, already verified against the key
	 * @param source the source address
	 */
	void answered(Decoded.Response proof, InetAddress source) {
		Ask ask;
		synchronized (this.outstanding) {
			ask = find(proof);
			if (ask == null || !ask.node.equals(proof.node()) || !ask.isFirstFrom(source)) {
				return;
			}
		}
		ask.answer.proven(proof, source);
	}

	/**
	 * Accept a response and complete its challenge.
	 * @param proof the response
	 * @return whether the challenge was still open
	 */
	boolean settle(Decoded.Response proof) {
		synchronized (this.outstanding) {
			Ask ask = find(proof);
			if (ask != null && this.late.remove(ask.key()) == null) {
				remove(ask);
			}
			return ask != null;
		}
	}

	private @Nullable Ask find(Decoded.Response proof) {
		Ask ask = this.outstanding.get(proof.nonce());
		if (ask == null) {
			pruneLate();
			ask = this.late.get(proof.nonce());
		}
		return (ask != null && !isExpired(ask)) ? ask : null;
	}

	private boolean isExpired(Ask ask) {
		return this.clock.getAsLong() - ask.until >= 0;
	}

	/**
	 * Evict timed-out challenges that have expired, and the oldest ones if there are too many.
	 */
	private void pruneLate() {
		Iterator<Ask> oldest = this.late.values().iterator();
		while (oldest.hasNext() && (isExpired(oldest.next()) || this.late.size() > MAX)) {
			oldest.remove();
		}
	}

	void close() {
		this.timer.shutdownNow();
		synchronized (this.outstanding) {
			this.outstanding.clear();
			this.late.clear();
			this.shares.clear();
		}
	}

	private void attempt(Ask ask, int number) {
		boolean expired = isExpired(ask);
		boolean silent = number == this.tries || expired;
		synchronized (this.outstanding) {
			if (!isOutstanding(ask)) {
				return;
			}
			if (silent) {
				remove(ask);
			}
			if (silent && !expired) {
				this.late.put(ask.key(), ask);
				pruneLate();
			}
		}
		if (silent) {
			ask.answer.silent();
			return;
		}
		byte[] question = this.format.challenge(ask.node, ask.nonce, number % this.format.keys());
		// The last attempt with each key uses every route
		this.sender.send(question, ask.address, ask.socket, number > 0, number >= this.tries - this.format.keys());
		Runnable overdue = () -> overdue(ask, number + 1);
		try {
			this.timer.schedule(() -> runOrGiveUp(ask, overdue), this.eachTry.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException ex) {
			// Already closed
		}
	}

	private void overdue(Ask ask, int next) {
		synchronized (this.outstanding) {
			if (isOutstanding(ask)) {
				this.due.add(ask.address, ask.key(), next > 1, () -> runOrGiveUp(ask, () -> attempt(ask, next)));
			}
		}
	}

	private boolean isOutstanding(Ask ask) {
		return this.outstanding.containsKey(ask.key());
	}

	/**
	 * Run a step, and report a timeout if it throws. Without an outcome, the caller would never challenge the node again.
	 */
	private void runOrGiveUp(Ask ask, Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			boolean waited;
			synchronized (this.outstanding) {
				waited = isOutstanding(ask);
				if (waited) {
					remove(ask);
				}
			}
			if (waited) {
				ask.answer.silent();
			}
			this.warnings.note("Failed to send an authentication challenge to " + ask.node + "", ex);
		}
	}

	private void remove(Ask ask) {
		this.outstanding.remove(ask.key());
		this.shares.release(ask.address);
		this.due.remove(ask.address, ask.key());
	}

	/**
	 * Receives the outcome of a challenge.
	 */
	interface Answer {

		/**
		 * Called when the node has proven that it has the key. Called once per source address, for a limited number of addresses, until the challenge is completed.
		 * @param proof the response
		 * @param source the source address of the response
		 */
		void proven(Decoded.Response proof, InetAddress source);

		/**
		 * Called when no response has completed the challenge in time. A late one may still arrive.
		 */
		default void silent() {
		}

	}

	/**
	 * A challenge that was sent, and the deadline for its response.
	 */
	private record Ask(NodeName node, InetAddress address, @Nullable InetSocketAddress socket, byte[] nonce, long until,
			Answer answer, Set<InetAddress> answeredFrom) {

		private boolean isFirstFrom(InetAddress source) {
			return (this.answeredFrom.size() < MAX_ELSEWHERE || source.equals(this.address))
					&& this.answeredFrom.add(source);
		}

		private String key() {
			return HEX.formatHex(this.nonce);
		}

	}

}
