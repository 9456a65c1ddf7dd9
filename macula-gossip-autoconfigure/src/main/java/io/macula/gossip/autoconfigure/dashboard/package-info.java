/**
 * Auto-configuration for the dashboard.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.dashboard;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
