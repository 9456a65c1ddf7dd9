package io.macula.gossip.cloud;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.NodeUpEvent;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Publishes the events that discovery health, Gateway and Spring Boot Admin wait for: an
 * {@link InstanceRegisteredEvent} once the node is ready, then a {@link HeartbeatEvent}
 * with a new value whenever the instances change.
 */
public class DiscoveryEventPublisher implements SmartApplicationListener {

	private final ApplicationContext context;

	private final GossipClusterService cluster;

	private final ServiceCatalog catalog;

	private final AtomicBoolean registered = new AtomicBoolean();

	private final AtomicReference<Map<String, List<ServiceInstance>>> published = new AtomicReference<>(Map.of());

	private final AtomicLong version = new AtomicLong();

	private volatile boolean closed;

	/**
	 * Create a publisher.
	 * @param context receives the events
	 * @param cluster the cluster
	 * @param catalog its instances
	 */
	public DiscoveryEventPublisher(ApplicationContext context, GossipClusterService cluster, ServiceCatalog catalog) {
		this.context = context;
		this.cluster = cluster;
		this.catalog = catalog;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return Stream
			.of(NodeUpEvent.class, NodeDownEvent.class, NodeMetadataEvent.class, NodeReadinessEvent.class,
					AvailabilityChangeEvent.class, ContextClosedEvent.class)
			.anyMatch((supported) -> supported.isAssignableFrom(type));
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ContextClosedEvent closing && closing.getApplicationContext() == this.context) {
			this.closed = true;
		}
		if (this.closed) {
			return;
		}
		if (this.cluster.isReady() && this.registered.compareAndSet(false, true)) {
			this.context.publishEvent(new InstanceRegisteredEvent<>(this, this.cluster));
		}
		if (this.registered.get()) {
			Map<String, List<ServiceInstance>> instances = this.catalog.all();
			if (!instances.equals(this.published.getAndSet(instances))) {
				this.context.publishEvent(new HeartbeatEvent(this, this.version.incrementAndGet()));
			}
		}
	}

}
