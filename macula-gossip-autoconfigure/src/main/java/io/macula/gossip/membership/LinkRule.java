package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.random.RandomGenerator;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeState;

/**
 * A node is up while a link to it stands. Silence is only a suspicion: the link is
 * probed, and only a probe without an answer takes the node down. It is probed before the
 * node is suspected, so that an announcement that was lost leaves it no less time to
 * stand still afterwards. Once it is suspected it is asked by datagram as well, again and
 * again: the longer a link's packets are lost, the longer it waits before it sends them
 * again. One that is no JVM node and never announced itself is not suspected: the ticks
 * of its link keep it, or do not.
 */
final class LinkRule implements ConnectionRule {

	private static final int MAX_DOUBLINGS = 4;

	/**
	 * How long before it is suspected a node is probed. With the usual limits that is as
	 * soon as one announcement did not come; with longer ones TCP would not send a probe
	 * again in time that was lost much earlier. With shorter ones it is less.
	 */
	private static final double PROBE_LEAD_INTERVALS = 0.9;

	/**
	 * For how long no node is probed since its last sign of life, however soon it is
	 * suspected: its next announcement is not late yet.
	 */
	private static final double ANNOUNCED_INTERVALS = 1.2;

	/**
	 * How many times in an interval a suspected node is asked by datagram.
	 */
	private static final int ASKED_PER_INTERVAL = 8;

	/**
	 * All that may be connected to again within this time are looked at at once: there
	 * may be thousands, each with a time of its own.
	 */
	private static final long STEP = Duration.ofMillis(10).toNanos();

	/**
	 * How long a node that is up has to tell of itself before its link is probed: it
	 * takes one message, but its application may not say what to tell.
	 */
	private static final long INTRODUCTION_TIMEOUT = Duration.ofMillis(500).toNanos();

	/**
	 * How much longer it has at most while other nodes link or tell of themselves: where
	 * many are new at once, all of it takes longer, and probes would hold it up.
	 */
	private static final long INTRODUCTION_GRACE = Duration.ofMillis(4500).toNanos();

	/**
	 * How long an attempt may take at least before it counts as lost: with the usual
	 * limits none takes longer but by waiting for its turn.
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
	 * Where the node is told by its link, as long as there is one: what comes from
	 * elsewhere under its name is no sign of life, since anybody can send it. An
	 * announcement that comes while no attempt may be made leads to one as soon as it
	 * may: the next announcement would come up to an interval later.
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
			// What failed before did while it was away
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
	 * A link that stands or is being made outlasts a farewell.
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
	 * Return whether a node is at the source of its announcements although its link comes
	 * from this machine, as it does through a sidecar proxy. If the name has an address,
	 * no other source counts.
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
	 * Wait before the next attempt, for longer the more have failed: a node that stays
	 * unreachable, or a name that was forged, costs little.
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
	 * The same name from the same host would be refused again, which costs a look-up: it
	 * waits for an interval. From another host it may be the node's own.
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
	 * Say whether another attempt has begun at once: the node came back while this one
	 * went on. What comes of an attempt after its end changes nothing about the next.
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
	 * A link that was lost is made again whether its node is heard or not: multicast may
	 * be what was lost with it.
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
	 * What has become of an attempt is not told where a process had no memory for it, nor
	 * perhaps of a link that stands.
	 */
	private void attemptLost(MemberEntry entry, long now) {
		String cause = "no link was made within %d ms".formatted(Duration.ofNanos(this.patience).toMillis());
		this.transitions.close(entry, cause);
		connectFailed(entry, cause, now);
	}

	/**
	 * What makes a node wanted while this goes on is that it came back meanwhile: then
	 * this was an attempt at its former process.
	 */
	private void connect(MemberEntry entry, long now) {
		entry.connecting = true;
		entry.connectingUntil = now + this.patience;
		entry.wanted = false;
		entry.triedAddress = entry.snapshot().address();
		this.transitions.connect(entry);
	}

	/**
	 * An announcement, which shows that the node is there, may lead to a link at once.
	 * Without one there is no hurry: it may just have stopped.
	 */
	private void lost(MemberEntry entry, long now) {
		entry.lost(now);
		entry.connectFrom = now;
		entry.reconnectAt = now + this.random.nextLong(this.interval / 2, this.interval);
		entry.keepUntil = now + this.forgetAfter;
	}

}
