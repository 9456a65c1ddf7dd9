package io.macula.gossip.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.feature.LeaderView;
import io.macula.gossip.service.ServiceHooks;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.util.Assert;

/**
 * Runs several instances of an application in the test's JVM. They link over real sockets
 * on the loopback interface, with free ports, so they join no other cluster.
 * <pre class="code">
 * try (GossipTestCluster cluster = GossipTestCluster.start(3, OrdersApplication.class)) {
 *     cluster.crash(cluster.awaitLeader());
 *     ConfigurableApplicationContext successor = cluster.awaitLeader();
 * }
 * </pre>
 * <p>
 * The network settings are overridden as by {@link EnableGossip}, also those of a
 * customizer. Only a service that your code builds keeps what that code sets. Each
 * instance also gets a node name of its own, and free ports for its web, management and
 * gRPC servers. The instances share whatever is static, such as a JCache provider's
 * managers. A method waits for at most a minute, and then throws an
 * {@link IllegalStateException}. Use it from one thread.
 */
public final class GossipTestCluster implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final LoopbackNetwork network = new LoopbackNetwork();

	private final List<TestInstance> instances = new CopyOnWriteArrayList<>();

	private final Supplier<SpringApplicationBuilder> application;

	private final List<String> properties;

	private GossipTestCluster(Supplier<SpringApplicationBuilder> application, String... properties) {
		this.application = application;
		this.properties = List.of(properties);
	}

	/**
	 * Start instances one after another, and wait until all are connected.
	 * @param instances how many, 1 or more
	 * @param application the application's main class
	 * @param properties as {@code name=value}; they override the application's own
	 * @return the cluster, which the test must close
	 */
	public static GossipTestCluster start(int instances, Class<?> application, String... properties) {
		return start(instances, () -> new SpringApplicationBuilder(application), properties);
	}

	/**
	 * Start instances that need more than a main class, such as a test's configuration.
	 * @param instances how many, 1 or more
	 * @param application returns a new builder for each instance
	 * @param properties as {@code name=value}; they override the application's own
	 * @return the cluster, which the test must close
	 */
	public static GossipTestCluster start(int instances, Supplier<SpringApplicationBuilder> application,
			String... properties) {
		Assert.isTrue(instances >= 1, "'instances' must be 1 or more");
		GossipTestCluster cluster = new GossipTestCluster(application, properties);
		try {
			for (int i = 0; i < instances; i++) {
				cluster.addInstance();
			}
		}
		catch (RuntimeException | Error ex) {
			Teardown.after(ex, cluster::close);
			throw ex;
		}
		return cluster;
	}

	/**
	 * Start one more instance, and wait until it is connected with the others.
	 * @param properties further properties for this instance, as {@code name=value}
	 * @return its context
	 */
	public ConfigurableApplicationContext addInstance(String... properties) {
		TestInstance instance = TestInstance.start(this.application.get(), arguments(properties), this.network);
		if (instance.context().getBeanProvider(GossipClusterService.class).getIfUnique() == null) {
			instance.close();
			throw new IllegalStateException(
					"The application has no GossipClusterService. Pass the class that has @SpringBootApplication, and do not set macula.gossip.enabled=false.");
		}
		this.instances.add(instance);
		await("The instances did not connect", () -> instances().stream().allMatch(this::seesTheOthers),
				this::describeLinks);
		return instance.context();
	}

	/**
	 * Spring would join the values of a repeated argument.
	 */
	private String[] arguments(String... own) {
		Map<String, String> arguments = new LinkedHashMap<>();
		for (String property : Stream.concat(this.properties.stream(), Stream.of(own)).toList()) {
			Assert.isTrue(property.matches("(?s)[^-=][^=]*=.*"),
					() -> "'%s' is not a property. Use the form name=value.".formatted(property));
			arguments.put(property.substring(0, property.indexOf('=')), "--" + property);
		}
		return arguments.values().toArray(String[]::new);
	}

	/**
	 * Return the running instances.
	 * @return their contexts, in the order in which they started
	 */
	public List<ConfigurableApplicationContext> instances() {
		return this.instances.stream()
			.map(TestInstance::context)
			.filter(ConfigurableApplicationContext::isActive)
			.toList();
	}

	/**
	 * Return a bean of each running instance.
	 * @param <T> the bean's type
	 * @param type the bean's type
	 * @return the beans, in the order of {@link #instances()}
	 */
	public <T> List<T> beans(Class<T> type) {
		return instances().stream().map((instance) -> instance.getBean(type)).toList();
	}

	/**
	 * Wait until one instance leads, and the others know that. Its listeners and jobs may
	 * not have run yet. Of several applications, that of the oldest instance counts.
	 * @return the leader's context
	 * @throws IllegalStateException if the leader is not enabled
	 */
	public ConfigurableApplicationContext awaitLeader() {
		List<ConfigurableApplicationContext> enabled = instances().stream()
			.filter((instance) -> instance.getBeanProvider(LeaderView.class).stream().anyMatch(LeaderView::isEnabled))
			.toList();
		Assert.state(!enabled.isEmpty(), "No running instance has a leader. Set macula.gossip.leader.enabled=true.");
		List<ConfigurableApplicationContext> electing = enabled.stream()
			.filter((instance) -> applicationOf(instance).equalsIgnoreCase(applicationOf(enabled.get(0))))
			.toList();
		List<ConfigurableApplicationContext> leaders = new ArrayList<>();
		await("The instances did not agree on a leader", () -> {
			leaders.clear();
			electing.stream().filter((instance) -> instance.getBean(LeaderView.class).isLeader()).forEach(leaders::add);
			return leaders.size() == 1 && electing.stream()
				.allMatch((instance) -> instance.getBean(LeaderView.class)
					.getLeader()
					.equals(Optional.ofNullable(nameOf(leaders.get(0)))));
		}, () -> electing.stream()
			.map((instance) -> "%s follows %s.".formatted(nameOf(instance),
					instance.getBean(LeaderView.class).getLeader().map(NodeName::value).orElse("nobody"))));
		return leaders.get(0);
	}

	/**
	 * Close an instance as a deployment would, and wait until the others have seen it
	 * leave.
	 * @param instance one of {@link #instances()}
	 */
	public void stop(ConfigurableApplicationContext instance) {
		remove(instance, () -> {
		});
	}

	/**
	 * End an instance as if it were killed, and wait until the others have detected that.
	 * Its links close without a leave message or a handover, and its running
	 * {@code @LeaderOnly} jobs are interrupted. Its context is then closed, so its own
	 * listeners and destroy methods still run.
	 * @param instance one of {@link #instances()}
	 */
	public void crash(ConfigurableApplicationContext instance) {
		remove(instance, () -> {
			Assert.state(
					BeanFactoryUtils.beansOfTypeIncludingAncestors(instance, GossipClusterService.class)
						.values()
						.stream()
						.filter(ServiceHooks::crash)
						.count() > 0,
					"A GossipClusterService of the application's own cannot be crashed. Make the one that it wraps a bean too.");
			instance.getBeanProvider(LeaderView.class).ifAvailable(LeaderView::interruptJobs);
			// A killed process finishes no request and no task
			instance.getBeanProvider(DefaultLifecycleProcessor.class)
				.ifUnique((phases) -> phases.setTimeoutPerShutdownPhase(0));
		});
	}

	private void remove(ConfigurableApplicationContext instance, Runnable beforeClosing) {
		Assert.isTrue(instances().contains(instance), "The context is not a running instance of this cluster");
		NodeName name = nameOf(instance);
		TestInstance removed = this.instances.stream()
			.filter((each) -> each.context() == instance)
			.findFirst()
			.orElseThrow();
		this.instances.remove(removed);
		Teardown.run(beforeClosing, removed::close);
		await("The others still list " + name,
				() -> instances().stream().noneMatch((other) -> serviceOf(other).getConnected().contains(name)),
				this::describeLinks);
	}

	private boolean seesTheOthers(ConfigurableApplicationContext instance) {
		return missingAt(instance).findAny().isEmpty();
	}

	private Stream<NodeName> missingAt(ConfigurableApplicationContext instance) {
		GossipClusterService service = serviceOf(instance);
		List<NodeName> listed = service.getTrustedNodes().stream().map(GossipNode::name).toList();
		return instances().stream()
			.map(GossipTestCluster::serviceOf)
			.filter((other) -> other.isRunning() && service.isRunning())
			.flatMap((other) -> Stream.ofNullable(other.getNodeName()))
			.filter((name) -> !listed.contains(name));
	}

	private Stream<String> describeLinks() {
		return instances().stream()
			.flatMap((instance) -> missingAt(instance).map((name) -> "%s misses %s: %s".formatted(nameOf(instance),
					name, String.join(" ", serviceOf(instance).explain(name)))));
	}

	private static GossipClusterService serviceOf(ConfigurableApplicationContext instance) {
		return instance.getBean(GossipClusterService.class);
	}

	private static String applicationOf(ConfigurableApplicationContext instance) {
		return instance.getEnvironment().getProperty("spring.application.name", "").strip();
	}

	private static @Nullable NodeName nameOf(ConfigurableApplicationContext instance) {
		return serviceOf(instance).getNodeName();
	}

	private static void await(String failure, BooleanSupplier condition, Supplier<Stream<String>> state) {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (!condition.getAsBoolean()) {
			Assert.state(!Thread.currentThread().isInterrupted(),
					() -> failure + " before this thread was interrupted");
			Assert.state(System.nanoTime() - deadline < 0, () -> "%s within %d s. %s".formatted(failure,
					TIMEOUT.toSeconds(), state.get().collect(Collectors.joining(" "))));
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	/**
	 * Close the running instances, the newest first.
	 */
	@Override
	public void close() {
		List<Runnable> steps = new ArrayList<>();
		this.instances.forEach((instance) -> steps.add(0, instance::close));
		this.instances.clear();
		Teardown.run(steps.toArray(Runnable[]::new));
	}

}
