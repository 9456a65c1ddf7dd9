package io.macula.gossip.autoconfigure.lifecycle;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.metadata.ServerMetadata;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.autoconfigure.metadata.WebServers;
import io.macula.gossip.feature.ShutdownParticipant;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;

/**
 * Passes the application's readiness to its clusters, and drains them when shutdown
 * begins. It runs before other listeners, so that executors still accept the requests
 * that arrive meanwhile.
 */
@Internal
public class ReadinessListener implements SmartApplicationListener {

	private final ApplicationContext context;

	private final WebServers servers;

	private final Duration timeout;

	private final Duration delay;

	private volatile boolean ready;

	private volatile boolean wasReady;

	private volatile boolean closing;

	public ReadinessListener(ApplicationContext context, WebServerMetadata web, Duration timeout, Duration delay) {
		this.servers = web.servers();
		this.context = context;
		this.timeout = check("timeout", timeout);
		this.delay = check("delay", delay);
	}

	private static Duration check(String name, Duration value) {
		if (value.isNegative() || value.compareTo(Duration.ofHours(1)) > 0) {
			throw new GossipConfigurationException("drain." + name, value + " is out of range.",
					"Use a duration from 0s to 1h.");
		}
		return value;
	}

	public boolean isReady() {
		return this.ready;
	}

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return AvailabilityChangeEvent.class.isAssignableFrom(type) || ContextClosedEvent.class.isAssignableFrom(type);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof AvailabilityChangeEvent<?> change && change.getState() instanceof ReadinessState state) {
			boolean accepting = state == ReadinessState.ACCEPTING_TRAFFIC;
			if (!this.servers.update(event.getSource(), accepting) || accepting) {
				setReady(accepting);
			}
		}
		else if (event instanceof ContextClosedEvent closed
				&& (event.getSource() == this.context || this.servers.isPublished(closed.getApplicationContext()))) {
			if (event.getSource() == this.context) {
				this.closing = true;
				// The successor is elected while the drain blocks this event
				this.context.getBeansOfType(ShutdownParticipant.class, false, false)
					.values()
					.forEach(ShutdownParticipant::closing);
			}
			if (this.servers.update(event.getSource(), false)) {
				// Only the port is withdrawn, and a caller may just have chosen it
				pause(Math.min(this.delay.toNanos(), this.timeout.toNanos()));
			}
			else {
				setReady(false);
				drain();
			}
		}
	}

	private synchronized void setReady(boolean accepting) {
		this.ready = accepting && !this.closing;
		this.wasReady |= this.ready;
		services().forEach((service) -> service.setReady(this.ready));
	}

	private void drain() {
		long deadline = System.nanoTime() + this.timeout.toNanos();
		for (GossipClusterService service : services()) {
			service.drain(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
		}
		if (this.wasReady && hasServer() && services().stream().anyMatch((each) -> !each.getConnected().isEmpty())) {
			// A caller may have chosen this instance just before its node acknowledged
			pause(Math.min(this.delay.toNanos(), deadline - System.nanoTime()));
		}
	}

	private boolean hasServer() {
		if (this.context.getEnvironment().containsProperty("local.server.port")
				|| WebServerMetadata.isInContainer(this.context)) {
			return true;
		}
		for (ServerMetadata server : this.context.getBeansOfType(ServerMetadata.class, false, false).values()) {
			if (!server.entries().isEmpty()) {
				return true;
			}
		}
		return false;
	}

	private static void pause(long nanos) {
		long end = System.nanoTime() + nanos;
		while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

	private Collection<GossipClusterService> services() {
		return this.context.getBeansOfType(GossipClusterService.class, false, false).values();
	}

}
