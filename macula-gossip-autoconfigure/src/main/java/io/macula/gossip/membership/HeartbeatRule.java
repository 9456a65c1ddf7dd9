package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeState;

/**
 * A node is up while its announcements keep coming. One whose interval is longer than
 * ours has more time, by the gaps between its last announcements. So has one whose
 * announcements this node may have lost in a flood.
 */
final class HeartbeatRule implements ConnectionRule {

	/**
	 * The longest gap that limits follow, in our intervals.
	 */
	private static final int MAX_GAP_INTERVALS = 8;

	/**
	 * For how long a node is where it was last heard, where anybody can announce it from
	 * elsewhere: from there he cannot say farewell in its name.
	 */
	private static final int STAYS_INTERVALS = 2;

	/**
	 * By how many intervals whoever overloads this node can delay a Down.
	 */
	private static final int MAX_GRACE_INTERVALS = 10;

	/**
	 * From how many names of one address on those that were heard only once are taken for
	 * the flood itself, and have no grace: they would hold their places for longer.
	 */
	private static final int MANY_NAMES = 64;

	private static final double LONG_GAP = 1.5;

	private static final double DELAYED_GAP = 1.25;

	private final Transitions transitions;

	private final LocalHealth attention;

	private final long interval;

	private final long stays;

	/**
	 * The interval for which the limits are made.
	 */
	private final long expectedGap;

	private final long suspectAfter;

	private final long downAfter;

	private final long forgetAfter;

	HeartbeatRule(Transitions transitions, LocalHealth attention, MembershipSettings settings) {
		FailureDetection limits = settings.limits();
		this.transitions = transitions;
		this.attention = attention;
		this.interval = settings.interval().toNanos();
		this.stays = settings.forgeable() ? STAYS_INTERVALS * this.interval : 0;
		this.expectedGap = Math.max(this.interval, FailureDetection.intervalFor(limits.downAfter()));
		this.suspectAfter = limits.suspectAfter().toNanos();
		this.downAfter = limits.downAfter().toNanos();
		this.forgetAfter = limits.forgetAfter().toNanos();
	}

	@Override
	public boolean heard(MemberEntry entry, InetSocketAddress source, long now) {
		long gap = now - entry.lastAliveAt;
		if (gap > this.interval / 2) {
			learn(entry, gap);
		}
		entry.lastAliveAt = now;
		entry.heardFrom(source.getAddress(), now, this.stays);
		this.transitions.up(entry, now);
		return false;
	}

	@Override
	public boolean saidFarewell(MemberEntry entry) {
		return true;
	}

	/**
	 * Links count for nothing here.
	 */
	@Override
	public void linkUp(MemberEntry entry, InetAddress address, boolean introducesItself, long now) {
	}

	@Override
	public void linkDown(MemberEntry entry, String cause, long now) {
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

	@Override
	public void judge(MemberEntry entry, long now, boolean mayTakeDown) {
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
	public long deadline(MemberEntry entry, long judgeFrom) {
		return (entry.state() == NodeState.CONNECTED) ? entry.lastAliveAt + suspectAfter(entry)
				: MonotonicTime.later(entry.lastAliveAt + downAfter(entry) + grace(entry), judgeFrom);
	}

	private void learn(MemberEntry entry, long gap) {
		ArrivalIntervals gaps = entry.gaps();
		gaps.add(gap, (long) (LONG_GAP * this.expectedGap));
		long usual = Math.min(gaps.usual(), MAX_GAP_INTERVALS * this.interval);
		entry.usualGap = (usual > DELAYED_GAP * this.interval) ? usual : 0;
		long differs = gaps.interval();
		if (differs == 0) {
			entry.announcesEvery(null);
		}
		else if (entry.announcesEvery() == null) {
			Duration every = Duration.ofNanos(differs);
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
	 * Return how much of the node's silence does not count, since this one was
	 * overloaded.
	 */
	private long grace(MemberEntry entry) {
		long unheard = this.attention.overloadedAt() - entry.lastAliveAt;
		if (unheard <= 0 || isPartOfFlood(entry)) {
			return 0;
		}
		return Math.min(unheard, MAX_GRACE_INTERVALS * this.interval);
	}

	private static boolean isPartOfFlood(MemberEntry entry) {
		return entry.source.names >= MANY_NAMES && entry.gaps().isEmpty();
	}

	/**
	 * Only its own announcements bring it back.
	 */
	@Override
	public long seek(MemberEntry entry, long now) {
		return now + this.forgetAfter;
	}

}
