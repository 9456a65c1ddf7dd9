package io.macula.gossip.benchmarks;

import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cloud.GossipDiscoveryClient;
import io.macula.gossip.cloud.ServiceCatalog;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.test.GossipTestNetwork;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * The cost of {@code getInstances} in a stable cluster, by its size. The client and the
 * service are real, and the network is in memory. Threads share the client, so
 * {@code -t 2} shows contention.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class DiscoveryBenchmark {

	/**
	 * Number of other nodes. All are instances of the service.
	 */
	@Param({ "10", "100" })
	public int nodes;

	private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

	// Not final, so that the compiler cannot fold the look-up
	private String serviceId = "orders";

	private GossipClusterService cluster;

	private DiscoveryClient client;

	/**
	 * Start the service and add the instances.
	 */
	@Setup
	public void start() {
		this.scheduler.initialize();
		GossipTestNetwork network = new GossipTestNetwork();
		GossipClusterBuilder builder = new GossipClusterBuilder(this.scheduler).nodeName("caller@127.0.0.1");
		network.customize(builder);
		this.cluster = builder.build();
		this.cluster.start();
		for (int i = 0; i < this.nodes; i++) {
			network.addInstance(this.serviceId, URI.create("http://127.0.0.1:" + (8000 + i)));
		}
		this.client = new GossipDiscoveryClient(new ServiceCatalog(this.cluster), 0);
	}

	/**
	 * Stop the service, and fail if the client did not list every instance.
	 */
	@TearDown
	public void stop() {
		int listed = getInstances().size();
		this.cluster.stop();
		this.scheduler.shutdown();
		if (listed != this.nodes) {
			throw new IllegalStateException("Expected %d instances, but found %d".formatted(this.nodes, listed));
		}
	}

	/**
	 * Look up the service.
	 * @return its instances
	 */
	@Benchmark
	public List<ServiceInstance> getInstances() {
		return this.client.getInstances(this.serviceId);
	}

}
