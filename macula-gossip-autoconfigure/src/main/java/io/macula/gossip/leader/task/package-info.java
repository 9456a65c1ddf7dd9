/**
 * Follows the tasks of Spring's scheduler, so that a run which a failover skips starts
 * late, once. {@code TrackingScheduler} wraps each task. Start at {@code TrackedTask},
 * which keeps the latest skipped run, and {@code TaskRun}, in which the first
 * {@code @LeaderOnly} call decides for all.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.task;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
