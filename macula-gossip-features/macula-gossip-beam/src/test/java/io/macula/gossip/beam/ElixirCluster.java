package io.macula.gossip.beam;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.LoopbackApplications;
import org.awaitility.Awaitility;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A test cluster of Spring applications in this JVM and Elixir nodes in child processes.
 * All use the loopback interface.
 */
final class ElixirCluster extends LoopbackApplications {

	static final NodeName ELIXIR = NodeName.of("shop@127.0.0.1");

	private ElixirNode elixir;

	/**
	 * Start an application whose node has the given name.
	 */
	@Override
	public ConfigurableApplicationContext start(String name, SpringApplicationBuilder application,
			String... properties) {
		return run(application.web(WebApplicationType.NONE).properties(properties(name)), properties);
	}

	String[] properties(String name) {
		return new String[] { "macula.gossip.auto-startup=true", "macula.gossip.node-name=" + name + "@127.0.0.1",
				"macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0", "macula.gossip.port=" + port(),
				"macula.gossip.distribution.epmd-port=" + epmdPort(), "macula.gossip.distribution.cookie=shared",
				"macula.gossip.phoenix.pubsub=MyApp.PubSub", "management.endpoints.web.exposure.include=gossip" };
	}

	/**
	 * Start the default Elixir node, which {@link #eval} and {@link #await} use.
	 */
	void startElixir() throws InterruptedException {
		this.elixir = startElixir(ELIXIR);
	}

	ElixirNode startElixir(NodeName name) throws InterruptedException {
		ElixirNode node = new ElixirNode(name, epmdPort());
		onClose(node::close);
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
					.formatted(port()));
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

	void killElixir() throws InterruptedException {
		this.elixir.kill();
	}

}
