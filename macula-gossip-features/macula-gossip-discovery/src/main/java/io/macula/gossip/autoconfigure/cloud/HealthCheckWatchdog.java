package io.macula.gossip.autoconfigure.cloud;

import java.util.concurrent.TimeUnit;

import io.macula.gossip.routing.Rotation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Acts on a health check that blocks, as on a dead database: it warns after 10 s, and
 * takes the instance out of rotation after 30 s. Thread-safe.
 */
final class HealthCheckWatchdog {

	private static final Log logger = LogFactory.getLog(Rotation.class);

	private static final int WARNING_SECONDS = 10;

	private static final int TIMEOUT_SECONDS = 30;

	private final String group;

	private final Rotation rotation;

	private boolean checking;

	private long since;

	/** Whether the warning was logged, and no check has answered in time since. */
	private boolean warned;

	HealthCheckWatchdog(String group, Rotation rotation) {
		this.group = group;
		this.rotation = rotation;
	}

	synchronized void begun(long now) {
		this.checking = true;
		this.since = now;
	}

	synchronized void answered(long now) {
		this.warned &= hasTaken(WARNING_SECONDS, now);
		this.checking = false;
	}

	synchronized void poll(long now) {
		if (!this.warned && hasTaken(WARNING_SECONDS, now)) {
			this.warned = true;
			logger.warn(
					"The health group '%s' has not answered for %d s. After %d s, this instance is out of rotation until it does. Give its indicators a timeout."
						.formatted(this.group, WARNING_SECONDS, TIMEOUT_SECONDS));
		}
		if (hasTaken(TIMEOUT_SECONDS, now)) {
			this.rotation.set(Rotation.Reason.UNHEALTHY, true);
		}
	}

	private boolean hasTaken(int seconds, long now) {
		return this.checking && now - this.since >= TimeUnit.SECONDS.toNanos(seconds);
	}

}
