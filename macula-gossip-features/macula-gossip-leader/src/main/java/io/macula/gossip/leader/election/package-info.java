/**
 * Decides which instance leads. A <em>candidate</em> is an instance that takes part. When
 * it is ready, it takes a <em>ticket</em>, a number above all that it has seen, and the
 * lowest ticket is next to lead. Each candidate sends the others its <em>claim</em>: its
 * ticket, its vote, whether it leads, and a report on its <em>jobs</em>, the
 * {@code @LeaderOnly} methods. The response <em>confirms</em> that version of the claim.
 * A <em>step</em> makes all decisions from the current links and claims.
 * <p>
 * A candidate's <em>reach</em> is the number of candidates that it is linked with,
 * including itself. It may be <em>cut off</em> if others go silent and leave it with
 * fewer than half. In this package, a <em>peer</em> is a linked instance of the
 * application, and not an address in {@code macula.gossip.peers}.
 * <p>
 * The rules have no I/O, thread or clock, so a simulation runs them too. The
 * {@code runner} package supplies those, and the election's lock. Start at
 * {@code Election}. {@code Candidate} adds handovers, pauses and partitions to it, and
 * {@code ElectionLoop} drives both.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.election;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
