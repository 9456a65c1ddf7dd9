package io.macula.gossip.contract.firstcluster;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.actuate.GossipDashboardEndpoint;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipEndpointAutoConfiguration;
import io.macula.gossip.contract.Cluster;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The application that runs on one virtual host. The tests start it dozens of times. To
 * save time, it imports few auto-configurations, and a restart reuses the running JVM.
 */
@ImportAutoConfiguration({ SslAutoConfiguration.class, GossipAutoConfiguration.class,
		GossipEndpointAutoConfiguration.class })
public final class HostApplication {

	private static ConfigurableApplicationContext context;

	private HostApplication() {
	}

	public static void main(String[] args) {
		System.out.println("> started host");
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((line) -> System.out.println("> = " + answer(line.split(" "))));
	}

	private static Object answer(String[] command) {
		return switch (command[0]) {
			case "start" -> restart(command);
			case "links" -> Cluster.service(context).getConnected().size();
			case "problems" -> endpoint().problems();
			case "warnings" -> endpoint().warnings();
			case "reasons" -> endpoint().members() + " " + endpoint().refused() + " " + endpoint().problems() + " "
					+ endpoint().peers();
			case "explain-self" -> Cluster.service(context).explain(Cluster.service(context).getNodeName());
			case "explain" -> dashboard().explain("default", command[1]);
			case "refused" ->
				((Map<?, ?>) ((List<?>) ((Map<?, ?>) dashboard().resource("data").getBody()).get("clusters")).get(0))
					.get("refused");
			default -> throw new IllegalArgumentException(command[0]);
		};
	}

	private static NodeName restart(String[] arguments) {
		if (context != null) {
			context.close();
		}
		context = new SpringApplicationBuilder(HostApplication.class).web(WebApplicationType.NONE)
			.properties("spring.config.name=none", "spring.main.keep-alive=true", "spring.main.banner-mode=off",
					"spring.application.name=orders", "management.endpoints.web.exposure.include=gossip")
			.run(arguments);
		return Cluster.service(context).getNodeName();
	}

	private static GossipEndpoint.ClusterDescriptor endpoint() {
		return context.getBean(GossipEndpoint.class).cluster("default");
	}

	private static GossipDashboardEndpoint dashboard() {
		return new GossipDashboardEndpoint(List.of(Cluster.service(context)), (service) -> null, (service) -> List.of(),
				"dashboard");
	}

}
