package io.macula.gossip.cloud;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.routing.Rotation;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.util.Assert;

/**
 * {@link ServiceRegistry} that puts this instance in and out of rotation. A node can
 * register only itself. Thread-safe.
 */
public class GossipServiceRegistry implements ServiceRegistry<Registration>, AutoServiceRegistration {

	private static final String UP = "UP";

	private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

	private static final String DOWN = "DOWN";

	private final GossipClusterService cluster;

	private final Rotation rotation;

	private volatile String status = UP;

	/**
	 * Create a registry.
	 * @param cluster the cluster
	 * @param rotation the state of this instance
	 */
	public GossipServiceRegistry(GossipClusterService cluster, Rotation rotation) {
		this.cluster = cluster;
		this.rotation = rotation;
	}

	@Override
	public void register(@Nullable Registration registration) {
		check(registration);
		this.rotation.set(Rotation.Reason.UNREGISTERED, false);
	}

	@Override
	public void deregister(@Nullable Registration registration) {
		check(registration);
		this.rotation.set(Rotation.Reason.UNREGISTERED, true);
	}

	/**
	 * Accept the statuses of Eureka. Any but {@code UP} takes the instance out of
	 * rotation, and {@code CANCEL_OVERRIDE} undoes that. {@code UP} also registers an
	 * instance that is not registered.
	 */
	@Override
	public synchronized void setStatus(Registration registration, String status) {
		check(registration);
		String name = status.strip().toUpperCase(Locale.ROOT).replace("CANCEL_OVERRIDE", UP);
		if (!Set.of(UP, OUT_OF_SERVICE, DOWN, "STARTING", "UNKNOWN").contains(name)) {
			throw new IllegalArgumentException("Unknown status. Use UP, OUT_OF_SERVICE or DOWN.");
		}
		this.status = name;
		this.rotation.set(Rotation.Reason.OUT_OF_SERVICE, !name.equals(UP));
		if (status.strip().equalsIgnoreCase(UP)) {
			this.rotation.set(Rotation.Reason.UNREGISTERED, false);
		}
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> T getStatus(Registration registration) {
		return (T) Map.of("status", status());
	}

	private String status() {
		if (!this.status.equals(UP)) {
			return this.status;
		}
		if (this.rotation.has(Rotation.Reason.UNHEALTHY)) {
			return DOWN;
		}
		return (this.rotation.describe() == null && this.cluster.isReady()) ? UP : OUT_OF_SERVICE;
	}

	@Override
	public void close() {
	}

	private static void check(@Nullable Registration registration) {
		Assert.isTrue(registration instanceof GossipRegistration,
				"A node can register only itself. Pass the application's Registration bean.");
	}

}
