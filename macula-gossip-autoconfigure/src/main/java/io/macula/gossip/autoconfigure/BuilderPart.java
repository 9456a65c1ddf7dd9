package io.macula.gossip.autoconfigure;

import io.macula.gossip.service.GossipClusterBuilder;

/**
 * A configuration that {@link GossipAutoConfiguration} imports, and that adds its part to
 * each builder. It is no customizer, because an application can inject those and order
 * its own before them.
 * <p>
 * Its bean methods are static, so that its constructor can take their beans. It has no
 * {@code @Configuration}, with which a component scan of {@code io.macula} would register
 * it although the starter is disabled.
 */
interface BuilderPart {

	void addTo(GossipClusterBuilder builder);

}
