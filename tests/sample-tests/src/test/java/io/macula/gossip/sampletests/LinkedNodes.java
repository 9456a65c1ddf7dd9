package io.macula.gossip.sampletests;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.sample.SampleApplication;
import io.macula.gossip.testing.LoopbackApplications;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/**
 * Runs instances of the sample in this JVM, as one cluster on the loopback interface.
 */
public final class LinkedNodes extends LoopbackApplications {

	/**
	 * The Erlang cookie. It must match the cookie of {@code BeamNode}, so that Erlang
	 * nodes can join this cluster.
	 */
	private static final String COOKIE = "epmdtests";

	/**
	 * Start a node.
	 * @param name the part of the node name before the {@code @}
	 * @param webPort the HTTP port, or 0 for a free port
	 * @param arguments additional command-line arguments, as {@code --name=value}
	 */
	public ConfigurableApplicationContext start(String name, int webPort, String... arguments) {
		return startNamed(name + "@127.0.0.1", webPort, arguments);
	}

	/**
	 * Start a node.
	 * @param name the full node name, as {@code name@host}
	 * @param webPort the HTTP port, or 0 for a free port
	 * @param arguments additional command-line arguments, as {@code --name=value}
	 */
	public ConfigurableApplicationContext startNamed(String name, int webPort, String... arguments) {
		List<String> all = new ArrayList<>(arguments(name));
		all.add("--server.port=" + webPort);
		all.addAll(List.of(arguments));
		return run(new SpringApplicationBuilder(SampleApplication.class),
				all.stream().map((argument) -> argument.substring("--".length())).toArray(String[]::new));
	}

	/**
	 * Return the arguments with which a separate process joins this cluster.
	 */
	public List<String> arguments(String name) {
		return List.of("--macula.gossip.node-name=" + name, "--macula.gossip.port=" + port(),
				"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.distribution.epmd-port=" + epmdPort(),
				"--macula.gossip.distribution.cookie=" + COOKIE, "--server.address=127.0.0.1");
	}

	public static GossipClusterService service(ConfigurableApplicationContext context) {
		return context.getBean(GossipClusterService.class);
	}

	static String price(ConfigurableApplicationContext context) {
		return RestClient.create(address(context)).get().uri("cluster/price").retrieve().body(String.class);
	}

	public static String address(ConfigurableApplicationContext context) {
		int port = ((ServletWebServerApplicationContext) context).getWebServer().getPort();
		return "http://127.0.0.1:" + port + "/";
	}

}
