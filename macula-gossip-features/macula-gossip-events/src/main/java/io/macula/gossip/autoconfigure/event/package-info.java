/**
 * Auto-configuration for cluster events.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.event;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
