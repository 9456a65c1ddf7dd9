/**
 * One leader among the instances of an application, for jobs that tolerate a rare
 * duplicate. {@link io.macula.gossip.leader.LeaderOnly @LeaderOnly} runs a method only on
 * the leader. {@link io.macula.gossip.leader.Leadership} tells who leads, and two events
 * report this instance's changes. Leadership is not a lock, because each side of a
 * partition can have its own leader.
 * <p>
 * The sub-packages are internal. {@code election} decides who leads, {@code runner} gives
 * it threads and a lifecycle, and {@code report} holds what the instances share about
 * their jobs. {@code proxy} intercepts the annotated methods, {@code job} runs or skips
 * each call, and {@code task} starts a skipped scheduled run late. The last two know the
 * election only through {@code gate}. Maintainers start at {@code election.Election} and
 * {@code job.CallAdmission}.
 */
@NullMarked
package io.macula.gossip.leader;

import org.jspecify.annotations.NullMarked;
