package io.macula.gossip.discovery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the Elixir example in {@code docs/discovery.md}.
 */
@RequiresBeam
class ElixirInstanceIT {

	private static final String APPLICATION = """
			{:ok, server} = :gen_tcp.listen(0, [:binary, active: false, ip: {127, 0, 0, 1}])
			{:ok, port} = :inet.port(server)
			{:ok, _} = Prices.Instance.start_link(name: "prices", port: port)
			true = Node.connect(:"%s")
			{:ok, socket} = :gen_tcp.accept(server)
			{:ok, _request} = :gen_tcp.recv(socket, 0)
			:ok = :gen_tcp.send(socket, "HTTP/1.1 200 OK\\r\\ncontent-length: 6\\r\\n\\r\\nElixir")
			IO.gets("")
			""";

	@Test
	void elixirNodeThatPublishesItsNameAndPortShouldReceiveLoadBalancedRequests(@TempDir Path directory)
			throws Exception {
		String example = Pattern.compile("```elixir\\R(.*?)```", Pattern.DOTALL)
			.matcher(Files.readString(Project.ROOT.resolve("docs/discovery.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		try (Applications applications = new Applications()) {
			ConfigurableApplicationContext caller = applications.start("caller", Caller.class,
					"macula.gossip.distribution.cookie=shared");
			Path script = Files.writeString(directory.resolve("prices.exs"),
					example + APPLICATION.formatted(caller.getBean(GossipClusterService.class).getNodeName()));
			DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
			Beam.awaitEpmd(applications.epmdPort());
			try (ChildProcess elixir = new ChildProcess(Beam.command(applications.epmdPort(), "elixir", "--name",
					"prices@127.0.0.1", "--cookie", "shared", "--erl",
					"-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}", script.toString()))) {
				Awaitility.await()
					.atMost(Duration.ofMinutes(1))
					.untilAsserted(() -> assertThat(discovery.getInstances("prices")).as(elixir::toString).hasSize(1));
				RestClient client = caller.getBean(RestClient.Builder.class).build();
				assertThat(client.get().uri("http://prices/").retrieve().body(String.class)).isEqualTo("Elixir");
			}
			// The instance must disappear as soon as its node stops. Wait only 10 s, or
			// the test could pass merely because stopped nodes are forgotten after 30 s.
			Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> discovery.getInstances("prices").isEmpty());
		}
	}

}
