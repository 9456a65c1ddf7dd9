package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications in this JVM and an Elixir node, on the loopback interface. The system
 * property {@code gossip.test.phoenix} names a directory with the compiled modules of
 * Phoenix.PubSub; without it, a stand-in is used.
 */
final class ElixirCluster implements AutoCloseable {

	static final NodeName ELIXIR = NodeName.of("shop@127.0.0.1");

	private static final String SCRIPTS = "src/test/resources/io/macula/gossip/beam/";

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private ChildProcess elixir;

	ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(source).web(WebApplicationType.NONE)
			.properties("macula.gossip.auto-startup=true", "macula.gossip.node-name=" + name + "@127.0.0.1",
					"macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0", "macula.gossip.port=" + this.port,
					"macula.gossip.distribution.epmd-port=" + this.epmdPort, "macula.gossip.distribution.cookie=shared",
					"macula.gossip.phoenix.pubsub=MyApp.PubSub", "management.endpoints.web.exposure.include=gossip")
			.registerShutdownHook(false)
			.run(Stream.of(properties).map((property) -> "--" + property).toArray(String[]::new));
		this.applications.add(context);
		return context;
	}

	void startElixir() throws InterruptedException {
		List<String> command = new ArrayList<>(List.of("elixir", "--name", ELIXIR.value(), "--cookie", "shared",
				"--erl", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"));
		Optional.ofNullable(System.getProperty("gossip.test.phoenix"))
			.ifPresent((ebin) -> command.addAll(List.of("-pa", ebin)));
		command.addAll(List.of("-r", SCRIPTS + "pubsub.exs", SCRIPTS + "node.exs"));
		this.elixir = new ChildProcess(Beam.command(this.epmdPort, command));
		this.elixir.awaitLine((line) -> line.equals("=> up"));
	}

	void connect(ApplicationContext context) {
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		await("Node.connect(:\"%s\")".formatted(cluster.getNodeName()), "true");
		Awaitility.await()
			.until(() -> cluster.getTrustedNodes().stream().anyMatch((node) -> node.name().equals(ELIXIR)));
	}

	String eval(String code) throws InterruptedException {
		this.elixir.writeLine(code);
		return this.elixir.awaitLine((line) -> line.startsWith("=> ")).substring(3);
	}

	void await(String code, String expected) {
		Awaitility.await().untilAsserted(() -> assertThat(eval(code)).as(this.elixir::toString).isEqualTo(expected));
	}

	void killElixir() throws InterruptedException {
		this.elixir.kill();
	}

	@Override
	public void close() {
		if (this.elixir != null) {
			this.elixir.close();
		}
		this.applications.forEach(ConfigurableApplicationContext::close);
	}

}
