package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A test cluster of Spring applications in this JVM and Elixir nodes in child processes.
 * All use the loopback interface.
 */
final class ElixirCluster implements AutoCloseable {

	static final NodeName ELIXIR = NodeName.of("shop@127.0.0.1");

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private final List<ElixirNode> nodes = new ArrayList<>();

	private ElixirNode elixir;

	ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		return start(name, new SpringApplicationBuilder(source), properties);
	}

	ConfigurableApplicationContext start(String name, SpringApplicationBuilder application, String... properties) {
		ConfigurableApplicationContext context = application.web(WebApplicationType.NONE)
			.properties(properties(name))
			.registerShutdownHook(false)
			.run(Stream.of(properties).map((property) -> "--" + property).toArray(String[]::new));
		this.applications.add(context);
		return context;
	}

	String[] properties(String name) {
		return new String[] { "macula.gossip.auto-startup=true", "macula.gossip.node-name=" + name + "@127.0.0.1",
				"macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0", "macula.gossip.port=" + this.port,
				"macula.gossip.distribution.epmd-port=" + this.epmdPort, "macula.gossip.distribution.cookie=shared",
				"macula.gossip.phoenix.pubsub=MyApp.PubSub", "management.endpoints.web.exposure.include=gossip" };
	}

	/**
	 * Start the default Elixir node, which {@link #eval} and {@link #await} use.
	 */
	void startElixir() throws InterruptedException {
		this.elixir = startElixir(ELIXIR);
	}

	ElixirNode startElixir(NodeName name) throws InterruptedException {
		ElixirNode node = new ElixirNode(name, this.epmdPort);
		this.nodes.add(node);
		return node;
	}

	/**
	 * Start an Elixir node with the PubSub, whose shell subscribes to the topic "out".
	 */
	ElixirNode startPhoenix() throws InterruptedException {
		ElixirNode elixir = startElixir(ELIXIR);
		elixir.eval(
				"PubSubs.start_scope(); PubSubs.start(MyApp.PubSub, 1); Phoenix.PubSub.subscribe(MyApp.PubSub, \"out\")");
		return elixir;
	}

	/**
	 * Make a node announce itself to this cluster's port. It dials nobody.
	 */
	void announce(ElixirNode node) throws InterruptedException {
		node.eval(
				("{:ok, socket} = :gen_udp.open(0, active: false, ip: {127, 0, 0, 1}, multicast_if: {127, 0, 0, 1}, multicast_ttl: 0); "
						+ ":timer.apply_interval(200, :gen_udp, :send, [socket, {230, 1, 1, 251}, %d, \"MACULA_GOSSIP:#{node()}\"])")
					.formatted(this.port));
	}

	void connect(ApplicationContext context) {
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		await("Node.connect(:\"%s\")".formatted(cluster.getNodeName()), "true");
		Awaitility.await()
			.until(() -> cluster.getTrustedNodes().stream().anyMatch((node) -> node.name().equals(ELIXIR)));
	}

	String eval(String code) throws InterruptedException {
		return this.elixir.eval(code);
	}

	void await(String code, String expected) {
		this.elixir.await(code, expected);
	}

	int epmdPort() {
		return this.epmdPort;
	}

	void killElixir() throws InterruptedException {
		this.elixir.kill();
	}

	@Override
	public void close() {
		this.nodes.forEach(ElixirNode::close);
		this.applications.forEach(ConfigurableApplicationContext::close);
	}

}
