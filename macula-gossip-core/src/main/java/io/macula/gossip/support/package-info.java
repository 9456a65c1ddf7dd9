/**
 * Internal types that the service shares with the <em>features</em> built on it, such as
 * events, caches and the leader election. A feature must work with any
 * {@code GossipClusterService}, including a mock or an application's own implementation.
 * It gets what the API does not offer from {@code ServiceInternals}, which falls back to
 * the API for such a service. Start there.
 * <p>
 * A node is <em>joining</em> while it has just started, and may not have found the
 * others. The sub-packages {@code context}, {@code conversion} and {@code logging} hold
 * small utilities.
 */
@Internal
@NullMarked
package io.macula.gossip.support;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
