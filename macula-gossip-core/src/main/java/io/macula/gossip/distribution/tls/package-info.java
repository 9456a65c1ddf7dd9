/**
 * Encrypts links with TLS 1.3 and keys that are derived from the cookies.
 */
@Internal
@NullMarked
package io.macula.gossip.distribution.tls;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
