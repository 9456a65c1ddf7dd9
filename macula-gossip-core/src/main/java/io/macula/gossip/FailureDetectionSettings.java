package io.macula.gossip;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Timeouts for failure detection. Values that are not set are derived from the
 * announcement interval, which counts as at least 5 seconds with the libcluster protocol.
 * Not thread-safe. The settings are validated when the service is built.
 * <p>
 * The shortest timeout among the nodes decides how long a node may pause.
 */
public class FailureDetectionSettings {

	/**
	 * Time without announcements after which a node is suspected. Its link is probed
	 * shortly before. 2.1 intervals if not set. A shorter time detects a crash sooner,
	 * but tolerates only shorter pauses.
	 */
	private @Nullable Duration suspectAfter;

	/**
	 * Time without announcements after which a node is down in connection mode heartbeat.
	 * 3.2 intervals if not set; with the libcluster protocol, an interval counts as at
	 * least 5 s. A longer time tolerates longer pauses and more lost announcements, but
	 * detects a crash later. The timer restarts, for up to 10 intervals, whenever
	 * datagrams arrive faster than this node can read them.
	 */
	private @Nullable Duration downAfter;

	/**
	 * Time for which a node stays listed after it went down, or after it was discovered
	 * without coming up. 20 intervals if not set. A longer time keeps such nodes visible,
	 * but they occupy entries in the node table.
	 */
	private @Nullable Duration forgetAfter;

	/**
	 * Time that a suspected node has to respond to a probe, over its link or by datagram,
	 * before it is down. 1.2 intervals if not set. A shorter time detects a crash sooner,
	 * but tolerates only shorter pauses.
	 */
	private @Nullable Duration probeTimeout;

	/**
	 * Create settings with all values derived from the announcement interval.
	 */
	public FailureDetectionSettings() {
	}

	/**
	 * Create a copy.
	 * @param other the settings to copy
	 */
	public FailureDetectionSettings(FailureDetectionSettings other) {
		this.suspectAfter = other.suspectAfter;
		this.downAfter = other.downAfter;
		this.forgetAfter = other.forgetAfter;
		this.probeTimeout = other.probeTimeout;
	}

	/**
	 * Return how long a node may be silent before it is suspected.
	 * @return the duration, or {@code null} for 2.1 intervals
	 */
	public @Nullable Duration getSuspectAfter() {
		return this.suspectAfter;
	}

	/**
	 * Set how long a node may be silent before it is suspected.
	 * @param suspectAfter a duration shorter than {@link #getDownAfter()}, or {@code
	 * null} for 2.1 intervals
	 */
	public void setSuspectAfter(@Nullable Duration suspectAfter) {
		this.suspectAfter = suspectAfter;
	}

	/**
	 * Return how long a node may be silent before it is considered down in heartbeat
	 * mode.
	 * @return the duration, or {@code null} for 3.2 intervals
	 */
	public @Nullable Duration getDownAfter() {
		return this.downAfter;
	}

	/**
	 * Set how long a node may be silent before it is considered down in heartbeat mode.
	 * @param downAfter a duration longer than one interval, or {@code null} for 3.2
	 * intervals
	 */
	public void setDownAfter(@Nullable Duration downAfter) {
		this.downAfter = downAfter;
	}

	/**
	 * Return how long a node that is not up remains listed.
	 * @return the duration, or {@code null} for 20 intervals
	 */
	public @Nullable Duration getForgetAfter() {
		return this.forgetAfter;
	}

	/**
	 * Set how long a node remains listed if it is down, or was discovered but never came
	 * up.
	 * @param forgetAfter a duration longer than {@link #getDownAfter()}, or {@code null}
	 * for 20 intervals
	 */
	public void setForgetAfter(@Nullable Duration forgetAfter) {
		this.forgetAfter = forgetAfter;
	}

	/**
	 * Return how long a suspected node has to respond to a probe of its link.
	 * @return the timeout, or {@code null} for 1.2 intervals
	 */
	public @Nullable Duration getProbeTimeout() {
		return this.probeTimeout;
	}

	/**
	 * Set how long a suspected node has to respond to a probe of its link before it is
	 * considered down.
	 * @param probeTimeout the timeout, or {@code null} for 1.2 intervals
	 */
	public void setProbeTimeout(@Nullable Duration probeTimeout) {
		this.probeTimeout = probeTimeout;
	}

}
