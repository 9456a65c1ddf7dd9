/**
 * What Erlang processes expect of a node: named mailboxes, calls and monitors.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.process;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
