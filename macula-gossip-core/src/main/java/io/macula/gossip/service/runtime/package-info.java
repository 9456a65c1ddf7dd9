/**
 * One run of the service: its sockets, its node name and the session under that name.
 */
@Internal
@NullMarked
package io.macula.gossip.service.runtime;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
