/**
 * The interfaces through which {@code @LeaderOnly} calls consult the election, so that
 * neither side depends on the other. A <em>job</em> is a {@code @LeaderOnly} method. A
 * <em>task</em> is what Spring's scheduler executes, and may call several jobs. A
 * <em>run</em> is one execution of a task, and has a <em>due time</em> if all instances
 * share its schedule, as with cron. Start at {@code JobGate}, which says whether a job
 * may begin here. Its {@code TaskLedger} knows which runs the leaders have started.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.gate;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
