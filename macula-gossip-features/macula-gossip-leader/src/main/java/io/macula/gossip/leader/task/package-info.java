/**
 * Tracks the tasks of Spring's scheduler, so that a run which a failover skips starts
 * late, once. A <em>task</em> is what the scheduler executes, and may call several
 * <em>jobs</em>, the {@code @LeaderOnly} methods. A <em>run</em> is one execution of a
 * task. It has a <em>due time</em> if all instances share its schedule, as with cron.
 * Every instance runs its tasks, but a follower skips their jobs and remembers the latest
 * skipped run. That run is <em>owed</em> until some leader has started it, and a new
 * leader submits an owed run as a <em>late run</em>. Due times that had no run anywhere
 * are reported as <em>missed</em>.
 * <p>
 * Start at {@code TrackedTask} and {@code TaskRun}. {@code TrackingScheduler} wraps each
 * task.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.task;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
