package io.macula.gossip.autoconfigure;

import java.time.Duration;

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
	 * Whether this instance may become the leader. If not, it skips every leader job and
	 * does not count towards the minimum number of nodes.
	 */
	private boolean candidate = true;

	/**
	 * Number of candidates, including the leader, that must support it.
	 */
	private int minimumNodes = 1;

	/**
	 * Time for which an instance does not lead after most of the candidates have gone
	 * silent, because it may be the one that is cut off. Increase it to outlast longer
	 * partitions. Reduce it to resume jobs sooner after most hosts have failed.
	 */
	private Duration minorityWait = Duration.ofMinutes(5);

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

	public boolean isCandidate() {
		return this.candidate;
	}

	public void setCandidate(boolean candidate) {
		this.candidate = candidate;
	}

	public int getMinimumNodes() {
		return this.minimumNodes;
	}

	public void setMinimumNodes(int minimumNodes) {
		this.minimumNodes = minimumNodes;
	}

	public Duration getMinorityWait() {
		return this.minorityWait;
	}

	public void setMinorityWait(Duration minorityWait) {
		this.minorityWait = minorityWait;
	}

	public String getRole() {
		return this.role;
	}

	public void setRole(String role) {
		this.role = role;
	}

}
