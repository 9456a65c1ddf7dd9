/**
 * Intercepts <em>direct</em> calls: those that application code, or JCache's annotations,
 * make on a {@code Cache}. Cache managers are proxied so that they return a
 * <em>wrapper</em> for each <em>covered</em> cache, one that takes part in eviction. The
 * wrapper sends each change to the other instances as an eviction.
 * <p>
 * A {@code put} that follows a miss of its key is a <em>load</em>. Any other is sent with
 * the digest of its value, so that an instance which holds an equal value keeps it. Start
 * at {@code DirectEvictionPostProcessor} for the wrapping, and at {@code DirectCache} for
 * the calls.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.direct;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
