/**
 * The interface and settings of links over the Erlang distribution protocol.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
