/**
 * Shared networking code: address parsing, local address checks, per-host limits and
 * retry backoff. Uses no third-party library at run time.
 */
@Internal
@NullMarked
package io.macula.gossip.net;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
