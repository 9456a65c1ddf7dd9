package io.macula.gossip.contract.safety;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;

/**
 * An application without a key on a virtual host. Each {@code start} replaces its
 * context.
 */
@EnableAutoConfiguration
@EnableCaching
public class OpenApplication {

	private static ConfigurableApplicationContext context;

	@GossipHandler("echo")
	public String echo(String text) {
		System.out.println("> handled " + text);
		return text;
	}

	@EventListener
	public void down(NodeDownEvent event) {
		System.out.println("> down " + event.getNode().name());
	}

	@Bean
	@ConditionalOnProperty("macula.gossip.leader.enabled")
	Releases releases() {
		return new Releases();
	}

	@Bean
	@ConditionalOnProperty("listen")
	Listener listener() {
		return new Listener();
	}

	public static void main(String[] args) {
		System.out.println("> started host");
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((line) -> {
			try {
				System.out.println("> = " + answer(line.split(" ")));
			}
			catch (Exception ex) {
				System.out.println("> = failed: " + NestedExceptionUtils.getMostSpecificCause(ex));
			}
		});
	}

	private static Object answer(String[] command) throws Exception {
		if (command[0].equals("start")) {
			return restart(Arrays.copyOfRange(command, 1, command.length));
		}
		GossipClusterService service = Cluster.service(context);
		NodeName other = service.getConnected().stream().findFirst().orElse(null);
		return switch (command[0]) {
			case "linked" -> other != null;
			case "leads" -> context.getBean(Leadership.class).isLeader();
			case "call" ->
				service.getMessenger().call(other, command[1], "call", String.class, Duration.ofMinutes(10)).get();
			case "send" -> service.getMessenger().send(other, "echo", "send");
			case "metadata" -> service.getNodes()
				.stream()
				.filter((node) -> node.name().equals(other))
				.map(GossipNode::metadata)
				.toList();
			default -> throw new IllegalArgumentException(command[0]);
		};
	}

	private static String restart(String[] arguments) {
		if (context != null) {
			context.close();
		}
		context = new SpringApplicationBuilder(OpenApplication.class).web(WebApplicationType.NONE)
			.properties("spring.config.name=none", "spring.main.keep-alive=true", "spring.main.banner-mode=off",
					"spring.application.name=orders", "spring.cache.type=simple",
					"spring.cloud.discovery.enabled=false", "spring.cloud.loadbalancer.enabled=false",
					"macula.gossip.drain.delay=0s", "macula.gossip.interval=200ms",
					"macula.gossip.failure-detection.probe-timeout=30s",
					"spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration,org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,org.springframework.boot.autoconfigure.validation.ValidationAutoConfiguration")
			.run(arguments);
		return "running";
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	static class Releases {

		@LeaderOnly
		@EventListener
		void release(NodeDownEvent event) {
			System.out.println("> released " + event.getNode().name());
		}

	}

	static class Listener {

		@EventListener
		void on(Note note) {
			System.out.println("> note " + note.text());
		}

	}

}
