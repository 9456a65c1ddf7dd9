package io.macula.gossip.service;

/**
 * Callback interface for beans that customize the auto-configured
 * {@link GossipClusterBuilder} after the properties have been applied.
 */
@FunctionalInterface
public interface GossipClusterBuilderCustomizer {

	/**
	 * Customize the builder.
	 * @param builder the builder to customize, a new instance for each injection point
	 */
	void customize(GossipClusterBuilder builder);

}
