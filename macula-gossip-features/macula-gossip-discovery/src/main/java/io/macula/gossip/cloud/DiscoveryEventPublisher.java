package io.macula.gossip.cloud;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.feature.FeatureNode;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/**
 * Publishes the events that discovery health, Gateway and Spring Boot Admin wait for: an
 * {@link InstanceRegisteredEvent} once the node is ready, unless another registry
 * publishes it, then a {@link HeartbeatEvent} with a new value whenever the instances
 * change.
 */
public class DiscoveryEventPublisher implements SmartApplicationListener, DisposableBean {

	private final ApplicationContext context;

	private final FeatureNode cluster;

	private final ServiceCatalog catalog;

	private final AtomicBoolean registered = new AtomicBoolean();

	private final HeartbeatRepeater repeater = new HeartbeatRepeater();

	private final AtomicLong version = new AtomicLong();

	private Map<String, List<ServiceInstance>> published = Map.of();

	private volatile boolean closed;

	/**
	 * Create a publisher.
	 * @param context receives the events
	 * @param cluster the cluster
	 * @param catalog its instances
	 */
	public DiscoveryEventPublisher(ApplicationContext context, FeatureNode cluster, ServiceCatalog catalog) {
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
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (!this.registered.get() || !(event.getSource() instanceof GossipClusterService)) {
			update(event);
		}
	}

	private void update(ApplicationEvent event) {
		if (event instanceof ContextClosedEvent closing && closing.getApplicationContext() == this.context) {
			destroy();
		}
		if (this.closed || this.cluster.service().isReady()) {
			this.catalog.started();
		}
		if (this.closed) {
			return;
		}
		boolean registers = this.cluster.service().isReady() && this.registered.compareAndSet(false, true);
		if (registers) {
			// From now on, membership changes do not wait for the application's listeners
			this.cluster.observe(this.context, this::update, this.repeater.start());
			if (!hasAnotherRegistry()) {
				this.context.publishEvent(new NodeRegisteredEvent(this, this.cluster.service()));
			}
		}
		boolean changed = this.registered.get() && takeChange();
		if (changed) {
			publishHeartbeat();
		}
		if ((registers || changed) && GatewayRoutes.mayDependOnInstances(this.context)) {
			this.repeater.restart(this::publishHeartbeat);
		}
	}

	/**
	 * The context's closing event does not arrive if an earlier listener throws.
	 */
	@Override
	public void destroy() {
		this.closed = true;
		this.repeater.close();
	}

	/**
	 * Read and compare in one step, or an older list could replace a newer one and hide
	 * the next change.
	 */
	private synchronized boolean takeChange() {
		Map<String, List<ServiceInstance>> before = this.published;
		this.published = this.catalog.all();
		return !this.published.equals(before);
	}

	private void publishHeartbeat() {
		this.context.publishEvent(new HeartbeatEvent(this, this.version.incrementAndGet()));
	}

	private boolean hasAnotherRegistry() {
		return this.context.getBeansOfType(AutoServiceRegistration.class, false, false)
			.values()
			.stream()
			.anyMatch((registry) -> !(registry instanceof GossipServiceRegistry));
	}

	/**
	 * Declares its type argument, so that Spring Cloud 2025.0 does not pass it to a
	 * listener for another registry's event.
	 */
	private static final class NodeRegisteredEvent extends InstanceRegisteredEvent<GossipClusterService>
			implements ResolvableTypeProvider {

		NodeRegisteredEvent(Object source, GossipClusterService cluster) {
			super(source, cluster);
		}

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(InstanceRegisteredEvent.class, GossipClusterService.class);
		}

	}

}
