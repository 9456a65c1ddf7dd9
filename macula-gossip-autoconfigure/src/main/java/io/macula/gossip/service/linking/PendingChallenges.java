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
 * The nodes that this one has asked to prove that they have the key, until they do where
 * they should or have had their time. Each is asked by unicast where it announces itself
 * from; when that is not answered, at the cluster's port of its host too, and at last, or
 * where it cannot be sent to, at the group: a firewall may let pass no more than that,
 * and what was heard last under the name may have been somebody else.
 * {@link ChallengeRetries} sets the pace. Thread-safe.
 */
final class PendingChallenges {

	/**
	 * How many nodes may be asked at once.
	 */
	static final int MAX = 4096;

	/**
	 * How many of them may have been heard at one address.
	 */
	static final int MAX_PER_HOST = 512;

	/**
	 * How many times one is asked more than there are keys, so that each key is used
	 * where it announces itself from, at the port and at the group.
	 */
	private static final int MORE_THAN_KEYS = 2;

	private static final Duration EACH_TRY = Duration.ofMillis(200);

	/**
	 * From how many other addresses than the one where a node was heard its proof is
	 * looked at.
	 */
	private static final int MAX_ELSEWHERE = 8;

	/**
	 * How long after the time of all tries the proof of a node still leads to a link: one
	 * that has just started on a busy machine may take longer than others can wait for.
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
	 * Those that count as silent, whose places others have, the one first that has been
	 * the longest.
	 */
	private final Map<String, Ask> late = new LinkedHashMap<>();

	private final ChallengeRetries due;

	private final HostQuota shares = new HostQuota(MAX, MAX_PER_HOST);

	PendingChallenges(ChallengeFormat format, AnnouncementChannel channel, int port, ScheduledThreadPoolExecutor timer,
			RateLimitedLog warnings) {
		this(format, channel, port, timer, warnings, EACH_TRY, System::nanoTime);
	}

	/**
	 * Create asks.
	 * @param format what questions look like
	 * @param channel carries them
	 * @param port the cluster's port
	 * @param timer tells when they are to be repeated; is closed with this
	 * @param warnings takes what goes wrong
	 * @param eachTry how long each has to be answered before it is repeated
	 * @param clock tells the time, in nanoseconds of a monotonic clock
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
	 * Ask a node. Returns at once.
	 * @param node the node
	 * @param address where it was heard
	 * @param socket where it announces itself from, or {@code null} if that is not known
	 * @param answer takes the outcome, unless it is cancelled or all is closed before
	 * @return whether it was asked; not if as many are as may be
	 */
	boolean ask(NodeName node, InetAddress address, @Nullable InetSocketAddress socket, Answer answer) {
		byte[] nonce = ChallengeFormat.newNonce();
		long until = this.clock.getAsLong() + this.tries * this.eachTry.toNanos() + LATE.toNanos();
		Ask ask = new Ask(node, address, socket, nonce, until, answer, new HashSet<>());
		synchronized (this.outstanding) {
			if (!this.shares.take(address)) {
				return false;
			}
			this.outstanding.put(ask.key(), ask);
		}
		runOrGiveUp(ask, () -> attempt(ask, 0));
		return true;
	}

	/**
	 * Ask a few again whose answers are overdue. For the thread that receives, after each
	 * round; its channel is woken up for as long as there are such.
	 */
	void repeatSome() {
		this.due.repeatSome();
	}

	/**
	 * End the questions that a node is being asked, without an outcome: it is linked.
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
	 * A proof came. The question stays open until {@link #settle}: it may have come from
	 * the wrong host. One that comes late counts as well, for a while.
	 * @param proof the proof, made with the key
	 * @param source where it came from
	 */
	void answered(Decoded.Proof proof, InetAddress source) {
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
	 * End a question: its answer will do.
	 * @param proof the answer
	 * @return whether it was open until now
	 */
	boolean settle(Decoded.Proof proof) {
		synchronized (this.outstanding) {
			Ask ask = find(proof);
			if (ask != null && this.late.remove(ask.key()) == null) {
				remove(ask);
			}
			return ask != null;
		}
	}

	private @Nullable Ask find(Decoded.Proof proof) {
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
	 * Forget those that have been silent for too long, and the oldest of too many.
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
		byte[] question = this.format.ask(ask.node, ask.nonce, number % this.format.keys());
		// The last with each key goes wherever it may be heard
		this.sender.send(question, ask.address, ask.socket, number > 0, number >= this.tries - this.format.keys());
		Runnable overdue = () -> overdue(ask, number + 1);
		try {
			this.timer.schedule(() -> runOrGiveUp(ask, overdue), this.eachTry.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException ex) {
			// All is closed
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
	 * Without an outcome who asked would never ask again, whatever goes wrong.
	 */
	private void runOrGiveUp(Ask ask, Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.survived(ex);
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
		this.shares.giveBack(ask.address);
		this.due.remove(ask.address, ask.key());
	}

	/**
	 * Takes what came of a question.
	 */
	interface Answer {

		/**
		 * The node has the key. Told once for each of some addresses, until the question
		 * is settled.
		 * @param proof what it has proven
		 * @param source where the proof came from
		 */
		void proven(Decoded.Proof proof, InetAddress source);

		/**
		 * No answer came in time that settled the question. One may come later.
		 */
		default void silent() {
		}

	}

	/**
	 * A node that was asked, and until when its proof counts.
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
