/**
 * Runs or skips the calls of {@code @LeaderOnly} methods.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.job;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
