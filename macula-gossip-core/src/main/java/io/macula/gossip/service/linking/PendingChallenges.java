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
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostQuota;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the challenges that this node has sent, until a response from the right host
 * arrives or they time out. A challenge first goes by unicast to the source socket of the
 * node's announcements. Retries also go to the cluster's port on that host. The last
 * retries, and those that cannot be sent by unicast, go to the multicast group. A
 * firewall may allow only those routes, and the latest announcement of the name may have
 * come from another sender. {@link ChallengeRetries} paces the retries. Thread-safe.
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
	 * Number of attempts in addition to one per key, so that each key is tried at the
	 * source socket, at the cluster's port and by multicast.
	 */
	private static final int EXTRA_ATTEMPTS = 2;

	private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(200);

	/**
	 * Maximum number of source addresses from which a response is examined. The address
	 * of the node's announcement is examined even beyond this limit.
	 */
	private static final int MAX_RESPONSE_SOURCES = 8;

	/**
	 * How long after the time for all attempts a response still leads to a link. A node
	 * that has just started on a busy machine may respond later than the others can wait.
	 */
	static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private final ChallengeFormat format;

	private final ChallengeSender sender;

	private final RateLimitedLog warnings;

	private final int attempts;

	private final Duration attemptTimeout;

	private final ScheduledThreadPoolExecutor timer;

	private final LongSupplier clock;

	private final Map<String, PendingChallenge> outstanding = new HashMap<>();

	/**
	 * Challenges that have timed out and released their permits, but still accept a late
	 * response. Oldest first.
	 */
	private final Map<String, PendingChallenge> late = new LinkedHashMap<>();

	private final ChallengeRetries retries;

	private final HostQuota quota = new HostQuota(MAX, MAX_PER_HOST);

	PendingChallenges(ChallengeFormat format, AnnouncementChannel channel, int port, ScheduledThreadPoolExecutor timer,
			RateLimitedLog warnings) {
		this(format, channel, port, timer, warnings, ATTEMPT_TIMEOUT, System::nanoTime);
	}

	/**
	 * Create an instance with no pending challenges.
	 * @param format the wire format of challenges
	 * @param channel the channel that sends them
	 * @param port the cluster's port
	 * @param timer schedules the retries; shut down on close
	 * @param warnings receives failures
	 * @param attemptTimeout how long to wait for a response before a retry
	 * @param clock a monotonic clock, in nanoseconds
	 */
	PendingChallenges(ChallengeFormat format, AnnouncementChannel channel, int port, ScheduledThreadPoolExecutor timer,
			RateLimitedLog warnings, Duration attemptTimeout, LongSupplier clock) {
		this.attemptTimeout = attemptTimeout;
		this.format = format;
		this.retries = new ChallengeRetries(channel);
		this.attempts = format.keys() + EXTRA_ATTEMPTS;
		this.timer = timer;
		this.warnings = warnings;
		this.clock = clock;
		this.sender = new ChallengeSender(channel, port, clock);
	}

	void start() {
		OwnedThreads.keep(this.timer);
	}

	/**
	 * Say how many nodes receive a challenge that goes to the group.
	 */
	void setMembers(int members) {
		this.sender.setMembers(members);
	}

	/**
	 * Challenge a node. Returns immediately.
	 * @param node the node
	 * @param address the address that its announcement came from
	 * @param socket the source socket of its announcements, or {@code null} if unknown
	 * @param callback receives the outcome, unless the challenge is cancelled or this
	 * instance is closed first
	 * @return {@code false} if too many challenges are outstanding
	 */
	boolean challenge(NodeName node, InetAddress address, @Nullable InetSocketAddress socket, Callback callback) {
		byte[] nonce = ChallengeFormat.newNonce();
		long deadline = this.clock.getAsLong() + this.attempts * this.attemptTimeout.toNanos() + GRACE_PERIOD.toNanos();
		PendingChallenge challenge = new PendingChallenge(node, address, socket, nonce, deadline, callback,
				new HashSet<>());
		synchronized (this.outstanding) {
			if (!this.quota.tryAcquire(address)) {
				return false;
			}
			this.outstanding.put(challenge.key(), challenge);
		}
		runOrGiveUp(challenge, () -> attempt(challenge, 0));
		return true;
	}

	/**
	 * Retry a few challenges whose responses are overdue. The receiving thread calls this
	 * after each round, and its channel is woken up for as long as retries are due.
	 */
	void retrySome() {
		this.retries.retrySome();
	}

	/**
	 * Cancel the challenges to a node that is now linked, without reporting an outcome.
	 */
	void cancel(NodeName node) {
		synchronized (this.outstanding) {
			for (PendingChallenge challenge : List.copyOf(this.outstanding.values())) {
				if (challenge.node.equals(node)) {
					remove(challenge);
				}
			}
		}
	}

	/**
	 * Handle a response. It may have come from the wrong host, so the challenge stays
	 * open until {@link #complete}. A late response is accepted for a limited time.
	 * @param response the response, already verified against the key
	 * @param source the source address
	 */
	void responseReceived(Decoded.Response response, InetAddress source) {
		PendingChallenge challenge;
		synchronized (this.outstanding) {
			challenge = find(response);
			if (challenge == null || !challenge.node.equals(response.node()) || !challenge.isFirstFrom(source)) {
				return;
			}
		}
		challenge.callback.responded(response, source);
	}

	/**
	 * Accept a response and complete its challenge.
	 * @param response the response
	 * @return whether the challenge was still open
	 */
	boolean complete(Decoded.Response response) {
		synchronized (this.outstanding) {
			PendingChallenge challenge = find(response);
			if (challenge != null && this.late.remove(challenge.key()) == null) {
				remove(challenge);
			}
			return challenge != null;
		}
	}

	private @Nullable PendingChallenge find(Decoded.Response response) {
		PendingChallenge challenge = this.outstanding.get(response.nonce());
		if (challenge == null) {
			pruneLate();
			challenge = this.late.get(response.nonce());
		}
		return (challenge != null && !isExpired(challenge)) ? challenge : null;
	}

	private boolean isExpired(PendingChallenge challenge) {
		return this.clock.getAsLong() - challenge.deadline >= 0;
	}

	/**
	 * Evict timed-out challenges that have expired, and the oldest ones if there are too
	 * many.
	 */
	private void pruneLate() {
		Iterator<PendingChallenge> oldest = this.late.values().iterator();
		while (oldest.hasNext() && (isExpired(oldest.next()) || this.late.size() > MAX)) {
			oldest.remove();
		}
	}

	void close() {
		this.timer.shutdownNow();
		synchronized (this.outstanding) {
			this.outstanding.clear();
			this.late.clear();
			this.quota.clear();
		}
	}

	private void attempt(PendingChallenge challenge, int number) {
		boolean expired = isExpired(challenge);
		boolean timedOut = number == this.attempts || expired;
		synchronized (this.outstanding) {
			if (!isOutstanding(challenge)) {
				return;
			}
			if (timedOut) {
				remove(challenge);
			}
			if (timedOut && !expired) {
				this.late.put(challenge.key(), challenge);
				pruneLate();
			}
		}
		if (timedOut) {
			challenge.callback.timedOut();
			return;
		}
		byte[] datagram = this.format.challenge(challenge.node, challenge.nonce, number % this.format.keys());
		// The last attempt with each key uses every route
		this.sender.send(datagram, challenge.address, challenge.socket, number > 0,
				number >= this.attempts - this.format.keys(), challenge.callback.isRedial());
		Runnable overdue = () -> overdue(challenge, number + 1);
		try {
			this.timer.schedule(() -> runOrGiveUp(challenge, overdue), this.attemptTimeout.toMillis(),
					TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException ex) {
			// Already closed
		}
	}

	private void overdue(PendingChallenge challenge, int next) {
		synchronized (this.outstanding) {
			if (isOutstanding(challenge)) {
				this.retries.add(challenge.address, challenge.key(), next > 1,
						() -> runOrGiveUp(challenge, () -> attempt(challenge, next)));
			}
		}
	}

	private boolean isOutstanding(PendingChallenge challenge) {
		return this.outstanding.containsKey(challenge.key());
	}

	/**
	 * Run a step, and report a timeout if it throws. Without an outcome, the caller would
	 * never challenge the node again.
	 */
	private void runOrGiveUp(PendingChallenge challenge, Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			boolean wasOutstanding;
			synchronized (this.outstanding) {
				wasOutstanding = isOutstanding(challenge);
				if (wasOutstanding) {
					remove(challenge);
				}
			}
			if (wasOutstanding) {
				challenge.callback.timedOut();
			}
			this.warnings.defer("Failed to send an authentication challenge to " + challenge.node, ex);
		}
	}

	private void remove(PendingChallenge challenge) {
		this.outstanding.remove(challenge.key());
		this.quota.release(challenge.address);
		this.retries.remove(challenge.address, challenge.key());
	}

	/**
	 * Receives the outcome of a challenge.
	 */
	interface Callback {

		/**
		 * Called when the node has proven that it has the key. Called once per source
		 * address, for a limited number of addresses, until the challenge is completed.
		 * @param response the response
		 * @param source the source address of the response
		 */
		void responded(Decoded.Response response, InetAddress source);

		/**
		 * Called when no response has completed the challenge in time. A late one may
		 * still arrive.
		 */
		default void timedOut() {
		}

		/**
		 * Return whether the node has been linked with this one.
		 */
		default boolean isRedial() {
			return false;
		}

	}

	/**
	 * A challenge that was sent, and the deadline for its response.
	 */
	private record PendingChallenge(NodeName node, InetAddress address, @Nullable InetSocketAddress socket,
			byte[] nonce, long deadline, Callback callback, Set<InetAddress> respondedFrom) {

		private boolean isFirstFrom(InetAddress source) {
			return (this.respondedFrom.size() < MAX_RESPONSE_SOURCES || source.equals(this.address))
					&& this.respondedFrom.add(source);
		}

		private String key() {
			return HEX.formatHex(this.nonce);
		}

	}

}
