/**
 * What the jobs know of the election. A {@code JobGate} says whether a job may begin
 * here, and a {@code TaskLedger} knows which runs of a task the leaders have started.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.gate;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
