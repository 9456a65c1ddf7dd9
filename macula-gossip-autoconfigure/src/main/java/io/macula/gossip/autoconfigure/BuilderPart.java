package io.macula.gossip.autoconfigure;

import io.macula.gossip.service.GossipClusterBuilder;

/**
 * What a configuration that {@link GossipAutoConfiguration} imports adds to each builder.
 * It is no customizer, because an application can inject those and order its own before
 * them.
 * <p>
 * Such a configuration has no constructor parameters, because Spring cannot inject them
 * for its first post-processors. It has no {@code @Configuration}, with which a component
 * scan of {@code io.macula} would register it although the starter is disabled.
 */
interface BuilderPart {

	void addTo(GossipClusterBuilder builder);

}
