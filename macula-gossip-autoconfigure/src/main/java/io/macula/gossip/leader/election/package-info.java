/**
 * Elects the leader, and shares the state of its jobs between the candidates.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.election;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
