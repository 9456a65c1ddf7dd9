package io.macula.gossip.autoconfigure;

/**
 * Configuration properties for the discovery of Hazelcast members.
 */
public class HazelcastDiscoveryProperties {

	/**
	 * Whether the embedded Hazelcast member finds the other members through this cluster.
	 */
	private boolean enabled;

	public boolean isEnabled() {
		return this.enabled;
	}

	public void setEnabled(boolean enabled) {
		this.enabled = enabled;
	}

}
