/**
 * Auto-configuration for Spring Cloud Bus.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.bus;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
