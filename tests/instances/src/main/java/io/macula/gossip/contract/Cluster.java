package io.macula.gossip.contract;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackApplications;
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
 * Adds to the launcher what needs the library: a network in memory, and waits for links
 * and leaders.
 */
public class Cluster extends LoopbackApplications {

	/** By name, because the tests of the leader's module depend on this one. */
	private static final String LEADERSHIP = "io.macula.gossip.leader.Leadership";

	private final GossipClusterBuilderCustomizer network;

	private final Deque<ConfigurableApplicationContext> contexts = new ConcurrentLinkedDeque<>();

	/** The services of the named applications whose links are awaited. */
	private final List<GossipClusterService> named = new CopyOnWriteArrayList<>();

	/**
	 * Create a cluster on the loopback interface.
	 */
	protected Cluster() {
		this.network = (builder) -> builder.interfaces(Loopback.INTERFACES)
			.ttl(0)
			.port(port())
			.links((links) -> links.setEpmdPort(epmdPort()));
	}

	private Cluster(GossipTestNetwork network) {
		this.network = network;
	}

	public static Cluster inMemory() {
		return new Cluster(new GossipTestNetwork());
	}

	public static Cluster onLoopback() {
		return new Cluster();
	}

	/**
	 * Start an application with a name and the {@link #common() common properties}, and
	 * wait until it is connected with the others that were started in this way.
	 */
	@Override
	public ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = startUnconnected(name, source, properties);
		this.named.add(service(context));
		this.named.removeIf((service) -> !service.isRunning());
		Awaitility.await()
			.until(() -> this.named.stream()
				.allMatch((service) -> service.getTrustedNodes().size() >= this.named.size()));
		return context;
	}

	public ConfigurableApplicationContext startUnconnected(String name, Class<?> source, String... properties) {
		return super.start(name, source, properties);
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
		ConfigurableApplicationContext context = run(configure(new SpringApplicationBuilder(source), beans),
				properties);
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
			onClose(context::close);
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

	public static NodeName name(ApplicationContext context) {
		return service(context).getNodeName();
	}

}
