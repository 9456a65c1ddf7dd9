/**
 * The Erlang Port Mapper Daemon (EPMD), which BEAM nodes use to find a node's port.
 * Contains a client, an embedded server for hosts without EPMD, and a registrar that
 * keeps a node registered with the host's EPMD. Independent of links.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "EPMD Protocol".
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.epmd;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
