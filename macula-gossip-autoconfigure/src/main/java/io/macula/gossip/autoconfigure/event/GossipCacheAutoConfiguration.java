package io.macula.gossip.autoconfigure.event;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * The former name of an auto-configuration. Excluding or importing it has the same effect
 * as for the current one.
 *
 * @deprecated in favor of
 * {@link io.macula.gossip.autoconfigure.cache.GossipCacheAutoConfiguration}
 */
@Deprecated
@AutoConfiguration(after = GossipAutoConfiguration.class)
@Import(io.macula.gossip.autoconfigure.cache.GossipCacheAutoConfiguration.class)
public final class GossipCacheAutoConfiguration {

}
