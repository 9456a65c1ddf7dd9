package io.macula.gossip.autoconfigure.cloud;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.cloud.HealthGroups;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.routing.Rotation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Takes this instance out of rotation while a health group is down, or has a status that
 * the endpoint reports as a server error. It polls on its own thread, because a health
 * indicator may block.
 */
final class HealthGroupMonitor
		implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>>, DisposableBean {

	private static final Log logger = LogFactory.getLog(Rotation.class);

	private static final int SERVER_ERROR = 500;

	private final String group;

	private final Duration interval;

	private final HealthGroups groups;

	private final Rotation rotation;

	private final OwnedThreads threads = new OwnedThreads();

	private final ScheduledExecutorService timer = this.threads.timer("gossip-health-");

	private final ScheduledExecutorService watchdogTimer = this.threads.timer("gossip-health-watchdog");

	private final HealthCheckWatchdog watchdog;

	private volatile @Nullable ScheduledFuture<?> checks;

	HealthGroupMonitor(String group, Duration interval, HealthGroups groups, Rotation rotation) {
		this.group = group;
		this.interval = interval;
		this.groups = groups;
		this.rotation = rotation;
		this.watchdog = new HealthCheckWatchdog(group, rotation);
	}

	@Override
	public void start() {
		if (this.group.isEmpty()) {
			// A test lacks the variable that names the group
			return;
		}
		if (!this.groups.hasEndpoint()) {
			throw new GossipConfigurationException("discovery.health-group",
					"The group '%s' cannot be evaluated, because the health endpoint is not exposed, or its access is none."
						.formatted(this.group),
					"Add health to management.endpoints.web.exposure.include, and do not exclude it. If access to endpoints is off, set management.endpoint.health.access=read-only.");
		}
		if (status() == null) {
			throw new GossipConfigurationException("discovery.health-group",
					"There is no health group named '%s'.".formatted(this.group),
					"Define it with management.endpoint.health.group.%s.include. For 'readiness', set management.endpoint.health.probes.enabled=true."
						.formatted(this.group));
		}
		this.checks = this.timer.scheduleWithFixedDelay(this::check, 0, this.interval.toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * The readiness group follows this event, so the instance need not wait for the next
	 * poll.
	 */
	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if (isRunning() && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
			this.timer.execute(this::check);
		}
	}

	private void check() {
		boolean down = true;
		try {
			String status = status();
			down = "DOWN".equals(status) || "OUT_OF_SERVICE".equals(status)
					|| (status != null && this.groups.httpStatus(this.group, status) >= SERVER_ERROR);
		}
		catch (RuntimeException | Error ex) {
			if (!this.rotation.has(Rotation.Reason.UNHEALTHY)) {
				logger.warn("Failed to evaluate the health group '%s'".formatted(this.group), ex);
			}
		}
		this.rotation.set(Rotation.Reason.UNHEALTHY, down);
	}

	private @Nullable String status() {
		this.watchdog.begun(System.nanoTime());
		ScheduledFuture<?> polls = this.watchdogTimer
			.scheduleWithFixedDelay(() -> this.watchdog.poll(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
		try {
			return this.groups.status(this.group);
		}
		finally {
			polls.cancel(false);
			this.watchdog.answered(System.nanoTime());
		}
	}

	@Override
	public void stop() {
		ScheduledFuture<?> running = this.checks;
		this.checks = null;
		if (running != null) {
			running.cancel(false);
		}
	}

	@Override
	public boolean isRunning() {
		return this.checks != null;
	}

	@Override
	public void destroy() {
		this.watchdogTimer.shutdownNow();
		this.threads.shutDown(this.timer);
	}

}
