/**
 * Runs a clean-up when an application context ends.
 */
@Internal
@NullMarked
package io.macula.gossip.support.context;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
