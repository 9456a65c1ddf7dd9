package io.macula.gossip.contract;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.mockito.Answers;
import org.mockito.MockedStatic;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mockStatic;

/**
 * Starts several applications in this JVM and connects them in an isolated cluster.
 */
public final class Cluster implements AutoCloseable {

	/** By name, because the tests of the leader's module depend on this one. */
	private static final String LEADERSHIP = "io.macula.gossip.leader.Leadership";

	private final GossipClusterBuilderCustomizer network;

	private final Deque<ConfigurableApplicationContext> contexts = new ConcurrentLinkedDeque<>();

	private final int epmdPort;

	private Cluster(GossipClusterBuilderCustomizer network, int epmdPort) {
		this.network = network;
		this.epmdPort = epmdPort;
	}

	public static Cluster inMemory() {
		return new Cluster(new GossipTestNetwork(), 0);
	}

	public static Cluster onLoopback() {
		int port = Loopback.freePort();
		int epmdPort = Loopback.freePort();
		return new Cluster((builder) -> builder.interfaces(List.of("127.0.0.1"))
			.ttl(0)
			.port(port)
			.links((links) -> links.setEpmdPort(epmdPort)), epmdPort);
	}

	/**
	 * Return the EPMD port of a cluster that was created with {@link #onLoopback()}.
	 */
	public int epmdPort() {
		return this.epmdPort;
	}

	public ConfigurableApplicationContext start(Class<?> source, String... properties) {
		return start(source, (context) -> {
		}, properties);
	}

	/**
	 * Start an application, and wait until it is connected with the other applications.
	 */
	public ConfigurableApplicationContext start(Class<?> source, Consumer<GenericApplicationContext> beans,
			String... properties) {
		ConfigurableApplicationContext context = configure(new SpringApplicationBuilder(source), beans)
			.run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
		awaitLinks();
		return context;
	}

	/**
	 * Configure an application to join this cluster when it starts.
	 */
	public SpringApplicationBuilder configure(SpringApplicationBuilder builder,
			Consumer<GenericApplicationContext> beans) {
		ApplicationContextInitializer<GenericApplicationContext> initializer = (context) -> {
			beans.accept(context);
			if (!context.containsBean("network")) {
				context.registerBean("network", GossipClusterBuilderCustomizer.class, () -> this.network::customize);
			}
			this.contexts.push(context);
		};
		return builder.initializers(initializer)
			.properties("macula.gossip.node-name=node%d@127.0.0.1".formatted(this.contexts.size()))
			.registerShutdownHook(false);
	}

	/**
	 * Start an application that takes part in leader election, and wait until it knows
	 * the leader.
	 */
	public ConfigurableApplicationContext startCandidate(Class<?> source, Consumer<GenericApplicationContext> beans,
			String... properties) {
		ConfigurableApplicationContext context = start(source, beans,
				StringUtils.addStringToArray(properties, "spring.profiles.active=candidate"));
		Awaitility.await().until(() -> {
			awaitLinks();
			Object leadership = context.getBean(ClassUtils.resolveClassName(LEADERSHIP, null));
			return ReflectionTestUtils.<Optional<?>>invokeMethod(leadership, "getLeader").isPresent();
		});
		return context;
	}

	/**
	 * Register the in-memory network as a bean, so that {@link #settle()} can wait for
	 * the application's event listeners and cache evictions. Do not use this method to
	 * test leader election: an application with that bean becomes the leader only through
	 * {@link GossipTestNetwork#grantLeadership()}.
	 */
	public void control(GenericApplicationContext context) {
		context.registerBean("network", GossipTestNetwork.class, () -> (GossipTestNetwork) this.network);
	}

	/**
	 * Wait until the applications set up with {@link #control} have handled every message
	 * sent so far.
	 */
	public void settle() {
		((GossipTestNetwork) this.network).advance(Duration.ZERO);
	}

	public void awaitLinks() {
		List<GossipClusterService> services = this.contexts.stream()
			.filter(ConfigurableApplicationContext::isActive)
			.map(Cluster::service)
			.filter(GossipClusterService::isRunning)
			.toList();
		Awaitility.await().until(() -> {
			if (this.network instanceof GossipTestNetwork memory) {
				memory.advance(Duration.ofSeconds(1));
			}
			return services.stream().allMatch((service) -> service.getTrustedNodes().size() == services.size());
		});
	}

	/**
	 * Start an application whose pools get their threads from a factory.
	 */
	public static <T> T withThreads(ThreadFactory factory, Supplier<T> start) {
		try (MockedStatic<IsolatedThreads> threads = mockStatic(IsolatedThreads.class, Answers.CALLS_REAL_METHODS)) {
			threads.when(() -> IsolatedThreads.platform(any())).thenReturn(factory);
			return start.get();
		}
	}

	public static GossipClusterService service(ApplicationContext context) {
		return context.getBean(GossipClusterService.class);
	}

	/**
	 * Return the health as text. This uses reflection, because the indicator's type
	 * differs between Spring Boot 3.5 and 4.
	 */
	public static String health(ApplicationContext context) {
		return ReflectionTestUtils.invokeMethod(context.getBean("gossipHealthContributor"), "health").toString();
	}

	@Override
	public void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

}
