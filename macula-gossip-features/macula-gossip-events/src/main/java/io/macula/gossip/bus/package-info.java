/**
 * The transport for Spring Cloud Bus.
 */
@Internal
@NullMarked
package io.macula.gossip.bus;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
