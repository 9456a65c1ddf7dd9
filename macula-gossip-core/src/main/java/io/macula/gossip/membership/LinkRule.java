package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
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
	private static final double MIN_PROBE_AFTER_INTERVALS = 1.2;

	/**
	 * The number of UDP probes sent to a suspected node per interval.
	 */
	private static final int UDP_PROBES_PER_INTERVAL = 8;

	/**
	 * How many suspected nodes get that many. More share them, because an overload makes
	 * many nodes late at once, and the probes would prolong it.
	 */
	private static final int FULLY_PROBED_NODES = 4;

	/**
	 * Reconnect times are rounded up to this step, so that one tick handles many nodes.
	 * There may be thousands, each with its own time.
	 */
	private static final long RECONNECT_STEP = Duration.ofMillis(10).toNanos();

	/**
	 * How long a newly linked node has to send its metadata before the link is probed.
	 * That takes only one message, but the node's application may fail to supply the
	 * metadata.
	 */
	private static final long METADATA_TIMEOUT = Duration.ofMillis(500).toNanos();

	/**
	 * The maximum extension of the metadata timeout while other nodes are linking or
	 * sending their metadata. When many nodes join at once, everything takes longer and
	 * probes would add to the delay.
	 */
	private static final long METADATA_GRACE = Duration.ofMillis(4500).toNanos();

	/**
	 * The minimum timeout of a connection attempt. With the default limits, an attempt
	 * takes longer only if it waits in a queue.
	 */
	private static final long MIN_CONNECT_TIMEOUT = Duration.ofSeconds(10).toNanos();

	/**
	 * The delay before a closed link is dialled again. It lets the other end notice the
	 * close too.
	 */
	private static final long REDIAL_DELAY = Duration.ofMillis(20).toNanos();

	/**
	 * How long a link must last to earn another immediate redial.
	 */
	private static final long STABLE_LINK = Duration.ofSeconds(1).toNanos();

	private final Transitions transitions;

	private final RandomGenerator random;

	private final long interval;

	private final long probeAfter;

	private final long suspectAfter;

	private final long probeTimeout;

	private final long forgetAfter;

	private final long connectTimeout;

	private final LongSupplier readDelay;

	private final IntSupplier suspects;

	LinkRule(Transitions transitions, RandomGenerator random, Duration interval, FailureDetection limits,
			LongSupplier readDelay, IntSupplier suspects) {
		this.suspects = suspects;
		this.readDelay = readDelay;
		this.transitions = transitions;
		this.random = random;
		this.interval = interval.toNanos();
		this.suspectAfter = limits.suspectAfter().toNanos();
		this.probeAfter = Math.min(this.suspectAfter, Math.max((long) (this.interval * MIN_PROBE_AFTER_INTERVALS),
				this.suspectAfter - (long) (this.interval * PROBE_LEAD_INTERVALS)));
		this.probeTimeout = limits.probeTimeout().toNanos();
		this.forgetAfter = limits.forgetAfter().toNanos();
		this.connectTimeout = Math.max(this.interval << MAX_DOUBLINGS, MIN_CONNECT_TIMEOUT);
	}

	/**
	 * While a node is linked, the link determines its address. An announcement of its
	 * name from another address is not a sign of life, because anyone can send one. An
	 * announcement that arrives during back-off triggers an attempt as soon as the
	 * back-off ends, because the next one could be up to an interval later.
	 */
	@Override
	public boolean announcementReceived(MemberEntry entry, InetSocketAddress source, long now) {
		InetAddress address = source.getAddress();
		if (entry.isUp()) {
			if (entry.isAt(address) || isBehindProxy(entry, address)) {
				entry.recordSource(source);
				entry.lastAliveAt = now;
				entry.announces = true;
				this.transitions.up(entry, now);
			}
			return false;
		}
		if (entry.excluded) {
			entry.recordSource(source);
			return false;
		}
		boolean back = entry.isBack(source, now, this.interval / 2);
		entry.recordSource(source);
		entry.announces = true;
		if (back) {
			// The earlier attempts failed while the node was away, so reset the back-off
			entry.failedConnects = 0;
			entry.connectFrom = now;
			entry.refusedAddress = null;
		}
		if (entry.connecting) {
			entry.reconnectRequested |= back;
			return back;
		}
		long from = address.equals(entry.refusedAddress) ? MonotonicTime.later(entry.connectFrom, entry.refusedUntil)
				: entry.connectFrom;
		if (now - from >= 0) {
			connect(entry, now);
		}
		else {
			entry.reconnectRequested = true;
			entry.reconnectAt = from + Math.floorMod(-from, RECONNECT_STEP);
		}
		return back;
	}

	/**
	 * A leave message does not remove a node that is linked or being dialled.
	 */
	@Override
	public boolean leaveReceived(MemberEntry entry) {
		return !entry.isUp() && !entry.connecting;
	}

	@Override
	public void linkUp(MemberEntry entry, InetAddress address, boolean sendsMetadata, long now) {
		entry.connecting = false;
		entry.reconnectRequested = false;
		entry.lost = false;
		entry.excluded = false;
		entry.failedConnects = 0;
		entry.afterRedialAt = null;
		entry.sendsLeave = sendsMetadata;
		entry.lastAliveAt = now;
		boolean sameAddress = entry.isAt(address) || isBehindProxy(entry, entry.snapshot().address());
		entry.announces = sendsMetadata || (entry.announces && sameAddress);
		if (!sameAddress) {
			entry.movedTo(address);
		}
		if (sendsMetadata && !entry.isUp()) {
			entry.upEventPending = true;
			entry.metadataOverdue = false;
			entry.metadataDeadline = now + METADATA_TIMEOUT;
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
	public void linkDown(MemberEntry entry, NodeDownReason reason, String cause, long now) {
		if (entry.isUp()) {
			lost(entry, now);
			if (reason == NodeDownReason.LINK_CLOSED && mayRedialAtOnce(entry, now)) {
				entry.redialled = true;
				entry.afterRedialAt = entry.reconnectAt;
				entry.reconnectAt = MonotonicTime.earlier(entry.reconnectAt, now + REDIAL_DELAY);
			}
		}
		this.transitions.down(entry, reason, cause);
	}

	/**
	 * A proxy or firewall may have reset the link of a healthy node. A BEAM node sends no
	 * leave message, so its closed link is usually a stop.
	 */
	private static boolean mayRedialAtOnce(MemberEntry entry, long now) {
		Long connectedAt = entry.snapshot().connectedAt();
		return entry.sendsLeave && connectedAt != null && (!entry.redialled || now - connectedAt >= STABLE_LINK);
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
	 * An outcome reported after its attempt has ended does not affect the next one, and
	 * an immediate redial does not count towards the back-off.
	 * @return whether the next attempt has been started or scheduled
	 */
	private boolean endAttempt(MemberEntry entry, String cause, long now) {
		boolean cameBack = entry.connecting && entry.reconnectRequested;
		Long afterRedialAt = entry.afterRedialAt;
		entry.afterRedialAt = null;
		entry.connecting = false;
		linkRefused(entry, cause);
		if (cameBack) {
			connect(entry, now);
		}
		else if (afterRedialAt != null) {
			entry.reconnectAt = afterRedialAt;
		}
		return cameBack || afterRedialAt != null;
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
			// With a short interval, silence causes a probe before the metadata is due
			if (entry.metadataOverdue) {
				this.transitions.emitPendingUp(entry, now);
			}
		}
	}

	@Override
	public void checkLiveness(MemberEntry entry, long now, boolean mayTakeDown) {
		if (!entry.announces) {
			entry.lastAliveAt = now;
			return;
		}
		long silence = now - entry.lastAliveAt;
		boolean metadataOverdue = entry.upEventPending && now - metadataDeadline(entry) >= 0;
		if (metadataOverdue) {
			entry.metadataOverdue = true;
			entry.metadataDeadline = now + METADATA_TIMEOUT;
		}
		if (metadataOverdue || (silence >= this.probeAfter && !entry.isProbed())) {
			entry.probedAt = now;
			this.transitions.probe(entry, false);
		}
		if (entry.state() == NodeState.CONNECTED) {
			if (silence >= suspectAfter()) {
				entry.suspected();
				entry.downAt = now + this.probeTimeout;
				probeByDatagram(entry, now);
			}
		}
		else if (now - entry.downAt >= 0 && mayTakeDown) {
			String cause = "no answer to a probe, and silent for " + Duration.ofNanos(silence).toMillis() + " ms";
			lost(entry, now);
			this.transitions.down(entry, NodeDownReason.UNRESPONSIVE, cause);
			this.transitions.close(entry, cause);
		}
		else if (now - entry.probedAt >= datagramGap()) {
			probeByDatagram(entry, now);
		}
	}

	/**
	 * The last announcement may have arrived earlier than it was read.
	 */
	private long suspectAfter() {
		return this.suspectAfter - this.readDelay.getAsLong();
	}

	private long metadataDeadline(MemberEntry entry) {
		return MonotonicTime.later(entry.metadataDeadline, MonotonicTime
			.earlier(this.transitions.arrivedAt() + METADATA_TIMEOUT, entry.metadataDeadline + METADATA_GRACE));
	}

	private long datagramGap() {
		return this.interval / UDP_PROBES_PER_INTERVAL * Math.max(FULLY_PROBED_NODES, this.suspects.getAsInt())
				/ FULLY_PROBED_NODES;
	}

	private void probeByDatagram(MemberEntry entry, long now) {
		entry.probedAt = now;
		this.transitions.probe(entry, true);
	}

	@Override
	public long deadline(MemberEntry entry, long detectFrom) {
		if (entry.state() == NodeState.CONNECTED) {
			long silent = entry.lastAliveAt + (entry.isProbed() ? suspectAfter() : this.probeAfter);
			return (entry.upEventPending) ? MonotonicTime.earlier(silent, metadataDeadline(entry)) : silent;
		}
		return MonotonicTime.earlier(entry.probedAt + datagramGap(), MonotonicTime.later(entry.downAt, detectFrom));
	}

	/**
	 * Reconnect a lost link even without an announcement, because multicast may have
	 * failed together with the link.
	 */
	@Override
	public long reconnectIfDue(MemberEntry entry, long now) {
		if (entry.connecting && now - entry.connectingUntil >= 0) {
			attemptTimedOut(entry, now);
		}
		if (!entry.shouldReconnect(now)) {
			return now + this.forgetAfter;
		}
		if (now - entry.reconnectAt >= 0) {
			connect(entry, now);
			return now + this.forgetAfter;
		}
		return entry.reconnectAt;
	}

	/**
	 * Give up an attempt that has no outcome in time. The outcome can be lost when a
	 * thread fails. A link may then be established but unreported, so close it too.
	 */
	private void attemptTimedOut(MemberEntry entry, long now) {
		String cause = "no link was made within %d ms".formatted(Duration.ofNanos(this.connectTimeout).toMillis());
		this.transitions.close(entry, cause);
		connectFailed(entry, cause, now);
	}

	/**
	 * Start an attempt. During it, {@code reconnectRequested} is set only if the node
	 * comes back, which means that the attempt was aimed at its previous process.
	 */
	private void connect(MemberEntry entry, long now) {
		entry.connecting = true;
		entry.connectingUntil = now + this.connectTimeout;
		entry.reconnectRequested = false;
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
