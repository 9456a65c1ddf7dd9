/**
 * Feeds inputs and timer ticks to the membership state machine and runs its effects.
 */
@Internal
@NullMarked
package io.macula.gossip.service.loop;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
