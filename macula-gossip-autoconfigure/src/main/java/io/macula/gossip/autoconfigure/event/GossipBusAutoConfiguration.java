package io.macula.gossip.autoconfigure.event;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * The former name of an auto-configuration. Excluding or importing it has the same effect
 * as for the current one.
 *
 * @deprecated in favor of
 * {@link io.macula.gossip.autoconfigure.bus.GossipBusAutoConfiguration}
 */
@Deprecated
@AutoConfiguration(after = GossipAutoConfiguration.class,
		beforeName = "org.springframework.cloud.bus.BusAutoConfiguration")
@Import(io.macula.gossip.autoconfigure.bus.GossipBusAutoConfiguration.class)
public final class GossipBusAutoConfiguration {

}
