package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.random.RandomGenerator;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeState;

/**
 * The rule of distribution mode: a node is up while a link to it is established.
 * <p>
 * Silence only makes a node suspected; it is down only after an unanswered probe. The
 * link is probed before the node is suspected, so that a lost announcement does not
 * shorten the pause that is tolerated after it. A suspected node is also probed
 * repeatedly by UDP, because TCP retransmission backs off under packet loss. A non-JVM
 * node that has never announced itself is not suspected: only its link's ticks decide
 * whether it stays up.
 */
final class LinkRule implements ConnectionRule {

	private static final int MAX_DOUBLINGS = 4;

	/**
	 * How many intervals before suspicion a node is probed. With the default timeouts,
	 * that is as soon as one announcement is missing. With longer timeouts, a probe that
	 * was sent and lost much earlier would not be retransmitted by TCP in time. With
	 * shorter timeouts the lead shrinks.
	 */
	private static final double PROBE_LEAD_INTERVALS = 0.9;

	/**
	 * The minimum silence before a probe, in intervals, however short the timeouts are.
	 * Until then the next announcement is not late.
	 */
	private static final double ANNOUNCED_INTERVALS = 1.2;

	/**
	 * The number of UDP probes sent to a suspected node per interval.
	 */
	private static final int ASKED_PER_INTERVAL = 8;

	/**
	 * Reconnect times are rounded up to this step, so that one tick handles many nodes.
	 * There may be thousands, each with its own time.
	 */
	private static final long STEP = Duration.ofMillis(10).toNanos();

	/**
	 * How long a newly linked node has to send its metadata before the link is probed.
	 * That takes only one message, but the node's application may fail to supply the
	 * metadata.
	 */
	private static final long INTRODUCTION_TIMEOUT = Duration.ofMillis(500).toNanos();

	/**
	 * The maximum extension of the metadata timeout while other nodes are linking or
	 * sending their metadata. When many nodes join at once, everything takes longer and
	 * probes would add to the delay.
	 */
	private static final long INTRODUCTION_GRACE = Duration.ofMillis(4500).toNanos();

	/**
	 * The minimum timeout of a connection attempt. With the default limits, an attempt
	 * takes longer only if it waits in a queue.
	 */
	private static final long SHORTEST_PATIENCE = Duration.ofSeconds(10).toNanos();

	private final Transitions transitions;

	private final RandomGenerator random;

	private final long interval;

	private final long probeAfter;

	private final long suspectAfter;

	private final long probeTimeout;

	private final long forgetAfter;

	private final long patience;

	LinkRule(Transitions transitions, RandomGenerator random, Duration interval, FailureDetection limits) {
		this.transitions = transitions;
		this.random = random;
		this.interval = interval.toNanos();
		this.suspectAfter = limits.suspectAfter().toNanos();
		this.probeAfter = Math.min(this.suspectAfter, Math.max((long) (this.interval * ANNOUNCED_INTERVALS),
				this.suspectAfter - (long) (this.interval * PROBE_LEAD_INTERVALS)));
		this.probeTimeout = limits.probeTimeout().toNanos();
		this.forgetAfter = limits.forgetAfter().toNanos();
		this.patience = Math.max(this.interval << MAX_DOUBLINGS, SHORTEST_PATIENCE);
	}

	/**
	 * While a node is linked, the link determines its address. An announcement of its
	 * name from another address is not a sign of life, because anyone can send one. An
	 * announcement that arrives during back-off triggers an attempt as soon as the
	 * back-off ends, because the next one could be up to an interval later.
	 */
	@Override
	public boolean heard(MemberEntry entry, InetSocketAddress source, long now) {
		InetAddress address = source.getAddress();
		if (entry.isUp()) {
			if (entry.isAt(address) || isBehindProxy(entry, address)) {
				entry.heardFrom(source);
				entry.lastAliveAt = now;
				entry.announces = true;
				this.transitions.up(entry, now);
			}
			return false;
		}
		if (entry.excluded) {
			entry.heardFrom(source);
			return false;
		}
		boolean back = entry.isBack(source, now, this.interval / 2);
		entry.heardFrom(source);
		entry.announces = true;
		if (back) {
			// The earlier attempts failed while the node was away, so reset the back-off
			entry.failedConnects = 0;
			entry.connectFrom = now;
			entry.refusedAddress = null;
		}
		if (entry.connecting) {
			entry.wanted |= back;
			return back;
		}
		long from = address.equals(entry.refusedAddress) ? MonotonicTime.later(entry.connectFrom, entry.refusedUntil)
				: entry.connectFrom;
		if (now - from >= 0) {
			connect(entry, now);
		}
		else {
			entry.wanted = true;
			entry.reconnectAt = from + Math.floorMod(-from, STEP);
		}
		return back;
	}

	/**
	 * A leave message does not remove a node that is linked or being dialled.
	 */
	@Override
	public boolean saidFarewell(MemberEntry entry) {
		return !entry.isUp() && !entry.connecting;
	}

	@Override
	public void linkUp(MemberEntry entry, InetAddress address, boolean introducesItself, long now) {
		entry.connecting = false;
		entry.wanted = false;
		entry.lost = false;
		entry.excluded = false;
		entry.failedConnects = 0;
		entry.lastAliveAt = now;
		boolean stays = entry.isAt(address) || isBehindProxy(entry, entry.snapshot().address());
		entry.announces = introducesItself || (entry.announces && stays);
		if (!stays) {
			entry.movedTo(address);
		}
		if (introducesItself && !entry.isUp()) {
			entry.upUntold = true;
			entry.introductionDue = now + INTRODUCTION_TIMEOUT;
		}
		this.transitions.up(entry, now);
	}

	/**
	 * Return whether to treat the source of a node's announcements as its address
	 * although its link comes from this machine, as it does through a sidecar proxy. If
	 * the node name contains an IP address, only that source is accepted.
	 */
	private static boolean isBehindProxy(MemberEntry entry, InetAddress source) {
		String host = entry.name.host();
		boolean hostName = !host.contains(":") && host.chars().anyMatch(Character::isLetter)
				&& !host.equals("localhost");
		return entry.localLink && !source.isLoopbackAddress() && (hostName || host.equals(source.getHostAddress()));
	}

	@Override
	public void linkDown(MemberEntry entry, String cause, long now) {
		if (entry.isUp()) {
			lost(entry, now);
		}
		this.transitions.down(entry, NodeDownReason.LINK_CLOSED, cause);
	}

	/**
	 * Back off exponentially, so that an unreachable node or a forged name costs little.
	 */
	@Override
	public void connectFailed(MemberEntry entry, String cause, long now) {
		if (endAttempt(entry, cause, now)) {
			return;
		}
		long wait = this.interval << Math.min(entry.failedConnects, MAX_DOUBLINGS);
		entry.failedConnects++;
		entry.connectFrom = now + this.random.nextLong(wait / 2, wait);
		entry.reconnectAt = entry.connectFrom;
	}

	/**
	 * Wait an interval before retrying this address: the same name from the same host
	 * would be refused again, at the cost of a look-up. An announcement from another host
	 * need not wait, because it may be genuine.
	 */
	@Override
	public void connectRefused(MemberEntry entry, String cause, long now) {
		if (endAttempt(entry, cause, now)) {
			return;
		}
		entry.refusedAddress = entry.triedAddress;
		entry.refusedUntil = now + this.interval;
		entry.reconnectAt = now + this.interval;
	}

	/**
	 * End the current attempt, and start another at once if the node came back during it.
	 * An outcome reported after its attempt has ended does not affect the next one.
	 * @return whether another attempt was started
	 */
	private boolean endAttempt(MemberEntry entry, String cause, long now) {
		boolean cameBack = entry.connecting && entry.wanted;
		entry.connecting = false;
		linkRefused(entry, cause);
		if (cameBack) {
			connect(entry, now);
		}
		return cameBack;
	}

	@Override
	public void linkRefused(MemberEntry entry, String cause) {
		if (!entry.isUp() && !entry.excluded) {
			entry.down(cause);
		}
	}

	@Override
	public void probeAnswered(MemberEntry entry, long now) {
		entry.lastAliveAt = now;
		if (entry.isUp()) {
			this.transitions.up(entry, now);
			this.transitions.tellUp(entry, now);
		}
	}

	@Override
	public void judge(MemberEntry entry, long now, boolean mayTakeDown) {
		if (!entry.announces) {
			entry.lastAliveAt = now;
			return;
		}
		long silence = now - entry.lastAliveAt;
		boolean owesIntroduction = entry.upUntold && now - introductionDue(entry) >= 0;
		if (owesIntroduction || (silence >= this.probeAfter && !entry.isProbed())) {
			entry.probedAt = now;
			entry.introductionDue = now + INTRODUCTION_TIMEOUT;
			this.transitions.probe(entry, false);
		}
		if (entry.state() == NodeState.CONNECTED) {
			if (silence >= this.suspectAfter) {
				entry.suspected();
				entry.downAt = now + this.probeTimeout;
				ask(entry, now);
			}
		}
		else if (now - entry.downAt >= 0 && mayTakeDown) {
			String cause = "no answer to a probe, and silent for " + Duration.ofNanos(silence).toMillis() + " ms";
			lost(entry, now);
			this.transitions.down(entry, NodeDownReason.UNRESPONSIVE, cause);
			this.transitions.close(entry, cause);
		}
		else if (now - entry.probedAt >= this.interval / ASKED_PER_INTERVAL) {
			ask(entry, now);
		}
	}

	private long introductionDue(MemberEntry entry) {
		return MonotonicTime.later(entry.introductionDue, MonotonicTime
			.earlier(this.transitions.arrivedAt() + INTRODUCTION_TIMEOUT, entry.introductionDue + INTRODUCTION_GRACE));
	}

	private void ask(MemberEntry entry, long now) {
		entry.probedAt = now;
		this.transitions.probe(entry, true);
	}

	@Override
	public long deadline(MemberEntry entry, long judgeFrom) {
		if (entry.state() == NodeState.CONNECTED) {
			long silent = entry.lastAliveAt + (entry.isProbed() ? this.suspectAfter : this.probeAfter);
			return (entry.upUntold) ? MonotonicTime.earlier(silent, introductionDue(entry)) : silent;
		}
		return MonotonicTime.earlier(entry.probedAt + this.interval / ASKED_PER_INTERVAL,
				MonotonicTime.later(entry.downAt, judgeFrom));
	}

	/**
	 * Reconnect a lost link even without an announcement, because multicast may have
	 * failed together with the link.
	 */
	@Override
	public long seek(MemberEntry entry, long now) {
		if (entry.connecting && now - entry.connectingUntil >= 0) {
			attemptLost(entry, now);
		}
		if (!entry.isSought(now)) {
			return now + this.forgetAfter;
		}
		if (now - entry.reconnectAt >= 0) {
			connect(entry, now);
			return now + this.forgetAfter;
		}
		return entry.reconnectAt;
	}

	/**
	 * Give up an attempt that has no outcome in time. The outcome can be lost when the
	 * process runs out of memory. A link may then be established but unreported, so close
	 * it too.
	 */
	private void attemptLost(MemberEntry entry, long now) {
		String cause = "no link was made within %d ms".formatted(Duration.ofNanos(this.patience).toMillis());
		this.transitions.close(entry, cause);
		connectFailed(entry, cause, now);
	}

	/**
	 * Start an attempt. During it, {@code reconnectRequested} is set only if the node comes back,
	 * which means that the attempt was aimed at its previous process.
	 */
	private void connect(MemberEntry entry, long now) {
		entry.connecting = true;
		entry.connectingUntil = now + this.patience;
		entry.wanted = false;
		entry.triedAddress = entry.snapshot().address();
		this.transitions.connect(entry);
	}

	/**
	 * Schedule reconnection after a lost link. An announcement shows that the node is
	 * running and may trigger an attempt at once. Otherwise the attempt is delayed,
	 * because the node may simply have stopped.
	 */
	private void lost(MemberEntry entry, long now) {
		entry.lost(now);
		entry.connectFrom = now;
		entry.reconnectAt = now + this.random.nextLong(this.interval / 2, this.interval);
		entry.keepUntil = now + this.forgetAfter;
	}

}
