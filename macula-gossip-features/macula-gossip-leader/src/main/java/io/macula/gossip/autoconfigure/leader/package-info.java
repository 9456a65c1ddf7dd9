/**
 * Auto-configuration for the leader.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.leader;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
