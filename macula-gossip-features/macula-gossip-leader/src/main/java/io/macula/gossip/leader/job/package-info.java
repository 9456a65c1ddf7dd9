/**
 * Runs, skips or postpones each call of a <em>job</em>, a {@code @LeaderOnly} method.
 * What happens on a follower depends on the caller. A call that is part of a <em>run</em>
 * of a scheduler's task is left to the {@code task} package, which may start that run
 * late. A <em>start-up task</em>, such as a runner, is <em>postponed</em> until this
 * instance leads. A listener's call for a node that went down is <em>held</em> until it
 * is known who leads and, if the node fell silent, that this instance is not <em>cut
 * off</em> from the others. Any other call is skipped.
 * <p>
 * Start at {@code CallAdmission}, which decides by asking the election's {@code JobGate}.
 * {@code JobInvoker} makes the calls, and {@code CallsInProgress} lets a shutdown wait
 * for them.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.job;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
