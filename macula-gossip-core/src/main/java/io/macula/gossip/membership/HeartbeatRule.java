package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeState;

/**
 * The rule of heartbeat mode: a node is up while its announcements keep arriving.
 * <p>
 * Timeouts are extended for a node whose interval is longer than the local one, based on
 * the gaps between its latest announcements. They are also extended when this node may
 * have dropped announcements in a flood.
 */
final class HeartbeatRule implements ConnectionRule {

	/**
	 * The longest gap to which the timeouts adapt, in local intervals.
	 */
	private static final int MAX_GAP_INTERVALS = 8;

	/**
	 * How many intervals a node stays pinned to its last address when announcements can
	 * be forged. This keeps a forger from moving the node to another address and sending
	 * a leave message in its name from there.
	 */
	private static final int ADDRESS_PIN_INTERVALS = 2;

	/**
	 * The maximum number of intervals by which an overload of this node can delay
	 * declaring a node down.
	 */
	private static final int MAX_GRACE_INTERVALS = 10;

	/**
	 * Once an address has this many names, those announced only once count as part of the
	 * flood. They get no grace period, which would let them hold their slots for longer.
	 */
	private static final int FLOOD_NAMES = 64;

	private static final double LONG_GAP = 1.5;

	private static final double DELAYED_GAP = 1.25;

	private final Transitions transitions;

	private final LocalHealth localHealth;

	private final long interval;

	private final long addressPinNanos;

	/**
	 * The announcement interval that the configured timeouts assume.
	 */
	private final long expectedGap;

	private final long suspectAfter;

	private final long downAfter;

	private final long forgetAfter;

	HeartbeatRule(Transitions transitions, LocalHealth localHealth, MembershipSettings settings) {
		FailureDetection limits = settings.limits();
		this.transitions = transitions;
		this.localHealth = localHealth;
		this.interval = settings.interval().toNanos();
		this.addressPinNanos = settings.forgeable() ? ADDRESS_PIN_INTERVALS * this.interval : 0;
		this.expectedGap = Math.max(this.interval, FailureDetection.intervalFor(limits.downAfter()));
		this.suspectAfter = limits.suspectAfter().toNanos();
		this.downAfter = limits.downAfter().toNanos();
		this.forgetAfter = limits.forgetAfter().toNanos();
	}

	@Override
	public boolean announcementReceived(MemberEntry entry, InetSocketAddress source, long now) {
		long gap = now - entry.lastAliveAt;
		if (gap > this.interval / 2) {
			recordGap(entry, gap);
		}
		entry.lastAliveAt = now;
		entry.recordSource(source.getAddress(), now, this.addressPinNanos);
		this.transitions.up(entry, now);
		return false;
	}

	@Override
	public boolean leaveReceived(MemberEntry entry) {
		return true;
	}

	@Override
	public void checkLiveness(MemberEntry entry, long now, boolean mayTakeDown) {
		long silence = now - entry.lastAliveAt;
		long grace = grace(entry);
		if (silence >= downAfter(entry) + grace && mayTakeDown) {
			entry.keepUntil = now + this.forgetAfter;
			this.transitions.down(entry, NodeDownReason.SILENT, "no announcement for "
					+ Duration.ofNanos(silence).toMillis() + " ms"
					+ ((grace > 0) ? ", during which datagrams arrived faster than this node could read them" : ""));
		}
		else if (silence >= suspectAfter(entry)) {
			entry.suspected();
		}
	}

	@Override
	public long deadline(MemberEntry entry, long detectFrom) {
		return (entry.state() == NodeState.CONNECTED) ? entry.lastAliveAt + suspectAfter(entry)
				: MonotonicTime.later(entry.lastAliveAt + downAfter(entry) + grace(entry), detectFrom);
	}

	private void recordGap(MemberEntry entry, long gap) {
		ArrivalIntervals gaps = entry.gaps();
		gaps.add(gap, (long) (LONG_GAP * this.expectedGap));
		long usual = Math.min(gaps.expectedGap(), MAX_GAP_INTERVALS * this.interval);
		entry.usualGap = (usual > DELAYED_GAP * this.interval) ? usual : 0;
		long observedInterval = gaps.interval();
		if (observedInterval == 0) {
			entry.announcesEvery(null);
		}
		else if (entry.announcesEvery() == null) {
			Duration every = Duration.ofNanos(observedInterval);
			entry.announcesEvery(every);
			this.transitions.slower(entry, every);
		}
	}

	private long suspectAfter(MemberEntry entry) {
		return Math.max(this.suspectAfter, FailureDetection.suspectNanos(entry.usualGap));
	}

	private long downAfter(MemberEntry entry) {
		return Math.max(this.downAfter, FailureDetection.downNanos(entry.usualGap));
	}

	/**
	 * Return how much of the node's silence to discount because this node was overloaded.
	 */
	private long grace(MemberEntry entry) {
		long overloadedSilence = this.localHealth.overloadedAt() - entry.lastAliveAt;
		if (overloadedSilence <= 0 || isPartOfFlood(entry)) {
			return 0;
		}
		return Math.min(overloadedSilence, MAX_GRACE_INTERVALS * this.interval);
	}

	private static boolean isPartOfFlood(MemberEntry entry) {
		return entry.source.names >= FLOOD_NAMES && entry.gaps().isEmpty();
	}

	/**
	 * Only an announcement brings a node back, so there is nothing to do.
	 */
	@Override
	public long reconnectIfDue(MemberEntry entry, long now) {
		return now + this.forgetAfter;
	}

	// Nodes do not link in this mode

	@Override
	public void linkUp(MemberEntry entry, InetAddress address, boolean sendsMetadata, long now) {
	}

	@Override
	public void linkDown(MemberEntry entry, NodeDownReason reason, String cause, long now) {
	}

	@Override
	public void connectFailed(MemberEntry entry, String cause, long now) {
	}

	@Override
	public void connectRefused(MemberEntry entry, String cause, long now) {
	}

	@Override
	public void linkRefused(MemberEntry entry, String cause) {
	}

	@Override
	public void probeAnswered(MemberEntry entry, long now) {
	}

}
