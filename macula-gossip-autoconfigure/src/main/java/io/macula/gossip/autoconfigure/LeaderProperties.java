package io.macula.gossip.autoconfigure;

/**
 * Configuration properties for the leader of an application's instances.
 */
public class LeaderProperties {

	/**
	 * Whether this instance takes part in electing a leader among the instances of its
	 * application.
	 */
	private boolean enabled;

	/**
	 * Number of instances with leadership enabled, including the leader, that must
	 * support it.
	 */
	private int minimumNodes = 1;

	/**
	 * Role in the leadership events that are published for Spring Integration.
	 */
	private String role = "leader";

	public boolean isEnabled() {
		return this.enabled;
	}

	public void setEnabled(boolean enabled) {
		this.enabled = enabled;
	}

	public int getMinimumNodes() {
		return this.minimumNodes;
	}

	public void setMinimumNodes(int minimumNodes) {
		this.minimumNodes = minimumNodes;
	}

	public String getRole() {
		return this.role;
	}

	public void setRole(String role) {
		this.role = role;
	}

}
