/**
 * Resolves the hosts that receive announcements by unicast.
 */
@Internal
@NullMarked
package io.macula.gossip.service.peers;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
