package io.macula.gossip.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.JoinProgress;
import io.macula.gossip.support.JoinWindow;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.function.SingletonSupplier;

/**
 * The ready, trusted nodes of a cluster, grouped by service. A query reads a snapshot,
 * which is rebuilt by the first query after a change. Thread-safe.
 */
public final class ServiceCatalog {

	private static final Log logger = LogFactory.getLog(ServiceCatalog.class);

	private final FeatureNode cluster;

	private final Runnable startCluster;

	/** Opens with the first empty look-up, because the service may be starting too. */
	private final Supplier<JoinWindow> window;

	private volatile boolean starting = true;

	private volatile Snapshot snapshot = new Snapshot(List.of(), Map.of(), List.of(), Set.of());

	/**
	 * Create a catalog that can be used while the application is starting.
	 * @param cluster the cluster whose nodes are listed
	 * @param startCluster starts it, unless the application does so itself
	 */
	public ServiceCatalog(FeatureNode cluster, Runnable startCluster, Duration interval) {
		this.window = SingletonSupplier.of(() -> new JoinWindow(interval, Duration.ZERO, () -> false,
				cluster.service()::isConnecting, System.nanoTime()));
		this.cluster = cluster;
		this.startCluster = startCluster;
	}

	/**
	 * The application is ready or has closed, so look-ups return at once from now on.
	 */
	void started() {
		this.starting = false;
	}

	void startNode() {
		if (this.starting) {
			this.startCluster.run();
		}
	}

	boolean isStarting() {
		return this.starting;
	}

	/**
	 * Return whether a look-up has its result. One that finds nothing during start-up, as
	 * in a {@code @PostConstruct} method, starts the node and waits for the others.
	 */
	boolean isAnswered(Supplier<? extends List<?>> lookUp) {
		if (!this.starting || !lookUp.get().isEmpty()) {
			return true;
		}
		startNode();
		return !this.cluster.service().isRunning() || this.cluster.isStandalone()
				|| !this.window.get().isOpen(System.nanoTime());
	}

	<T> List<T> await(Supplier<List<T>> lookUp) {
		JoinProgress.await(() -> isAnswered(lookUp));
		return lookUp.get();
	}

	List<ServiceInstance> instances(String serviceId) {
		Snapshot current = snapshot();
		List<ServiceInstance> exact = current.instances().get(ServiceNames.key(serviceId));
		return (exact != null) ? exact
				: current.instances().getOrDefault(ServiceNames.resolve(serviceId, current.nodes()), List.of());
	}

	List<String> services() {
		return snapshot().services();
	}

	/**
	 * Return all instances by their lower-case service id.
	 */
	Map<String, List<ServiceInstance>> all() {
		return snapshot().instances();
	}

	private Snapshot snapshot() {
		Snapshot current = this.snapshot;
		return (current.nodes() == this.cluster.service().getTrustedNodes()) ? current : rebuild();
	}

	private synchronized Snapshot rebuild() {
		List<GossipNode> nodes = this.cluster.service().getTrustedNodes();
		if (this.snapshot.nodes() == nodes) {
			return this.snapshot;
		}
		Map<String, List<ServiceInstance>> instances = new HashMap<>();
		Set<String> problems = new HashSet<>();
		for (GossipNode node : nodes) {
			String serviceId = node.application();
			if (!node.isReady() || !node.metadata().containsKey(ServiceMetadata.HTTP_PORT)) {
				continue;
			}
			if (serviceId != null) {
				try {
					ServiceInstance instance = GossipServiceInstance.of(node, serviceId);
					instances.computeIfAbsent(ServiceNames.key(serviceId), (id) -> new ArrayList<>()).add(instance);
				}
				catch (IllegalArgumentException ex) {
					problems.add("Leaving %s out of service discovery: %s.".formatted(node.name(), ex.getMessage()));
				}
			}
			else if (!node.name().equals(this.cluster.service().getNodeName())) {
				problems.add("Leaving %s out of service discovery: it has no spring.application.name."
					.formatted(node.name()));
			}
		}
		problems.stream().filter((problem) -> !this.snapshot.problems().contains(problem)).forEach(logger::warn);
		instances.replaceAll((id, list) -> List.copyOf(list));
		List<String> services = instances.values().stream().map((list) -> list.get(0).getServiceId()).sorted().toList();
		this.snapshot = new Snapshot(nodes, Map.copyOf(instances), services, problems);
		return this.snapshot;
	}

	private record Snapshot(List<GossipNode> nodes, Map<String, List<ServiceInstance>> instances, List<String> services,
			Set<String> problems) {

	}

}
