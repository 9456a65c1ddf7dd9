/**
 * Gives the election its threads and its lifecycle.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.runner;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
