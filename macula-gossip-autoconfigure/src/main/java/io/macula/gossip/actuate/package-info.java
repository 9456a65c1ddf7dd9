/**
 * Actuator support: endpoint, health indicator, metrics and observations.
 */
@Internal
@NullMarked
package io.macula.gossip.actuate;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
