package io.macula.gossip.service.loop;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.ReentrantLock;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.membership.AnnouncementOutcome;
import io.macula.gossip.membership.AnnouncementSchedule;
import io.macula.gossip.membership.Effect;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.MonotonicTime;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Drives the membership state machine of one session. Inputs come from the receiving
 * thread, from the links and from ticks on the {@code TaskScheduler}, and a lock
 * serializes them. Their effects run in order after the lock is released. Queries read a
 * snapshot without the lock. Thread-safe.
 */
public final class GossipLoop {

	/**
	 * How long closing waits for effects that are running on another thread.
	 */
	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private static final long ERROR_BACKOFF_NANOS = Duration.ofMillis(500).toNanos();

	private final ReentrantLock lock = new ReentrantLock();

	private final Membership membership;

	private final AnnouncementSchedule schedule;

	private final MembershipLog membershipLog;

	private final LoopTicks ticks;

	private final EffectQueue effectQueue;

	private final Reporting reporting;

	private final Transport transport;

	private final Owner owner;

	private boolean opened;

	private boolean closed;

	/**
	 * Create a loop that is idle until {@link #open()}.
	 * @param settings the settings
	 * @param firstAt when the first announcement is due
	 * @param reporting receives errors and membership changes for the log
	 * @param owner runs the effects
	 * @param now the current monotonic time, in nanoseconds
	 */
	public GossipLoop(GossipSettings settings, long firstAt, Reporting reporting, Owner owner, long now) {
		this.transport = settings.transport();
		SplittableRandom random = new SplittableRandom();
		this.membershipLog = new MembershipLog(settings.cluster(), now);
		this.membership = new Membership(settings.membership(), random, this::queueEffect, now);
		this.schedule = new AnnouncementSchedule(settings.interval(), random, firstAt);
		this.ticks = new LoopTicks(this.transport.scheduler(settings.collaborators().taskScheduler()),
				this.transport::nanoTime, settings.interval(), this::tick, this::schedulerRejected);
		this.effectQueue = new EffectQueue(this::failed);
		this.reporting = reporting;
		this.owner = owner;
	}

	public void open() {
		input((membership, now) -> this.opened = true);
	}

	/**
	 * Mark all nodes that are up as down, and ignore further inputs. Returns when the
	 * effects have run, or the wait for them has timed out.
	 */
	public void close() {
		String line;
		this.lock.lock();
		try {
			this.closed = true;
			this.membership.stop();
			this.effectQueue.add(this.ticks::cancel);
			line = this.membershipLog.takeLastLine();
		}
		finally {
			this.lock.unlock();
		}
		this.effectQueue.finish(CLOSE_TIMEOUT);
		log(line);
	}

	/**
	 * Return a read-only view of the members.
	 */
	public MembershipView view() {
		return this.membership.view();
	}

	/**
	 * Process an announcement. A known node needs no further handling.
	 */
	public AnnouncementOutcome announcementReceived(Decoded.Announcement announcement, InetSocketAddress source) {
		AnnouncementOutcome outcome;
		this.lock.lock();
		try {
			if (this.closed) {
				return AnnouncementOutcome.KNOWN;
			}
			long now = this.transport.nanoTime();
			long due = this.membership.nextDeadline();
			outcome = this.membership.announcementReceived(announcement.node(), source, announcement.linkPort(), now);
			if (outcome == AnnouncementOutcome.NEWCOMER) {
				this.schedule.replyToNewcomer(this.membership.view().size(), now);
			}
			else if (outcome == AnnouncementOutcome.CONTACTED) {
				this.schedule.replyToDialledNewcomer(this.membership.view().size(), now);
			}
			if (outcome != AnnouncementOutcome.KNOWN || this.membership.nextDeadline() != due) {
				requestTick(now);
			}
			else {
				scheduleTick(this.ticks.replaceLost(now));
			}
		}
		finally {
			this.lock.unlock();
		}
		this.effectQueue.drain();
		return outcome;
	}

	/**
	 * Apply any other input to the membership.
	 */
	public void input(Input input) {
		this.lock.lock();
		try {
			if (this.closed) {
				return;
			}
			long now = this.transport.nanoTime();
			input.apply(this.membership, now);
			requestTick(now);
		}
		finally {
			this.lock.unlock();
		}
		announceIfOverdue();
		this.effectQueue.drain();
	}

	/**
	 * Record that an announcement has just been sent.
	 */
	public void announced() {
		input((membership, now) -> this.schedule.announced(now));
	}

	/**
	 * Request an immediate announcement.
	 */
	public void announceAtOnce() {
		input((membership, now) -> this.schedule.announceAtOnce(now));
	}

	/**
	 * Request an early announcement. Repeated requests are coalesced.
	 */
	public void announceSoon() {
		input((membership, now) -> this.schedule.replyToNewcomer(membership.view().size(), now));
	}

	/**
	 * Replace the pending tick if the scheduler has lost it, even if no datagrams arrive.
	 */
	public void keepTicking() {
		input((membership, now) -> {
		});
	}

	private void tick(long number) {
		boolean announce = false;
		String line = null;
		Throwable failure = null;
		this.lock.lock();
		try {
			long now = this.transport.nanoTime();
			if (this.closed || !this.ticks.arrived(number, now)) {
				return;
			}
			announce = now - this.schedule.nextAt() >= 0;
			if (announce) {
				this.schedule.announced(now);
			}
			this.membership.tick(now);
			line = this.membershipLog.takeLine(now);
			requestTick(now);
		}
		catch (RuntimeException | Error ex) {
			failure = ex;
			long now = this.transport.nanoTime();
			scheduleTick(this.ticks.request(now + ERROR_BACKOFF_NANOS, now));
		}
		finally {
			this.lock.unlock();
		}
		if (announce) {
			announce();
		}
		this.owner.ticked(this.transport.nanoTime());
		this.effectQueue.drain();
		log(line);
		if (failure != null) {
			failed(failure);
		}
		this.reporting.warnings().flush();
	}

	/**
	 * A tick may be delayed by many effects or by slow logging. Without an announcement,
	 * the other nodes would all probe this one just when it is overloaded.
	 */
	private void announceIfOverdue() {
		this.lock.lock();
		try {
			long now = this.transport.nanoTime();
			if (!this.opened || this.closed || !this.schedule.isOverdue(now)) {
				return;
			}
			this.schedule.announced(now);
		}
		finally {
			this.lock.unlock();
		}
		announce();
	}

	private void announce() {
		try {
			this.owner.announce();
		}
		catch (RuntimeException | Error ex) {
			failed(ex);
		}
	}

	/**
	 * Request a tick for the next deadline. Call with the lock held.
	 */
	private void requestTick(long now) {
		if (!this.opened) {
			return;
		}
		long wanted = MonotonicTime.earlier(this.schedule.nextAt(), this.membership.nextDeadline());
		if (this.membershipLog.hasPendingChanges()) {
			wanted = MonotonicTime.earlier(wanted, this.membershipLog.nextLineAt());
		}
		scheduleTick(this.ticks.request(wanted, now));
	}

	private void scheduleTick(LoopTicks.@Nullable Tick tick) {
		if (tick != null) {
			this.effectQueue.add(() -> this.ticks.schedule(tick));
		}
	}

	/**
	 * Queue an effect of an input. Called with the lock held.
	 */
	private void queueEffect(Effect effect) {
		if (effect instanceof Effect.Up up) {
			this.membershipLog.add(MembershipLog.describe(up.member()) + " is up");
		}
		else if (effect instanceof Effect.Down down && down.reason() != NodeDownReason.STOPPED) {
			this.membershipLog
				.add(MembershipLog.describe(down.member()) + " is down (" + down.member().downCause() + ")");
		}
		this.effectQueue.add(() -> {
			effect.execute(this.owner);
			announceIfOverdue();
		});
	}

	private void log(@Nullable String line) {
		if (line != null) {
			this.reporting.logger().info(line);
		}
	}

	private void failed(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		this.reporting.warnings().defer("Unexpected error in the gossip loop; continuing", failure);
	}

	private void schedulerRejected(Throwable failure) {
		this.reporting.warnings()
			.defer(RateLimitedLog.Kind.SCHEDULER,
					() -> "The TaskScheduler rejected the gossip loop; retrying: " + failure);
	}

	/**
	 * An event to apply to the membership, under the lock.
	 */
	public interface Input {

		void apply(Membership membership, long now);

	}

	/**
	 * Runs the effects of inputs. It is called without the state lock, and must not
	 * block.
	 */
	public interface Owner extends Effect.Executor {

		/**
		 * Called on each tick of the loop.
		 */
		void ticked(long now);

		/**
		 * Announce this node. Any thread that submits an input may call this, and calls
		 * may be concurrent.
		 */
		void announce();

	}

}
