/**
 * Internal types that the service shares with the integrations.
 */
@Internal
@NullMarked
package io.macula.gossip.support;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
