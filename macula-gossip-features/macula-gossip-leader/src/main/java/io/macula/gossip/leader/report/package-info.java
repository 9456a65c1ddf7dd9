/**
 * What the candidates of an election share about their <em>jobs</em>, the
 * {@code @LeaderOnly} methods, so that a new leader neither repeats work nor overlaps
 * with it. A <em>report</em> travels with each election message, the <em>claim</em>. It
 * lists the jobs that an instance has, has started and still runs. For each scheduled
 * task, it also has the last due time that is <em>accounted for</em>: that run has
 * started on some leader, or never will. Start at {@code JobState}, this instance's
 * state, and {@code JobReport}, its wire form.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.report;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
