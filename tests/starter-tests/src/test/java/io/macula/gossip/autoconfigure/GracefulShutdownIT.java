package io.macula.gossip.autoconfigure;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an HTTP request in flight can still call another node after shutdown has
 * begun.
 */
class GracefulShutdownIT {

	private static final NodeName PRICES = NodeName.of("prices@127.0.0.1");

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void whenShuttingDownShouldLeaveTheClusterOnlyAfterHttpRequestsHaveFinished(WebApplicationType type)
			throws Exception {
		try (ConfigurableApplicationContext prices = start(WebApplicationType.NONE, PRICES.value());
				ConfigurableApplicationContext orders = start(type, "orders@127.0.0.1")) {
			GossipClusterService other = prices.getBean(GossipClusterService.class);
			other.getMessenger().register("price", (message) -> "42");
			Application application = orders.getBean(Application.class);
			Awaitility.await()
				.until(() -> application.cluster.getConnected().contains(PRICES)
						&& !prices.getBean(Application.class).up.isEmpty());
			String httpPort = orders.getEnvironment().getProperty("local.server.port");
			assertThat(prices.getBean(Application.class).up.get(0).metadata()).containsEntry("http.port", httpPort);
			CompletableFuture<HttpResponse<String>> response = HttpClient.newHttpClient()
				.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/price")).build(),
						HttpResponse.BodyHandlers.ofString());
			application.requested.await();
			Awaitility.await().until(() -> other.getTrustedNodes().stream().allMatch(GossipNode::isReady));
			CompletableFuture<Void> closed = CompletableFuture.runAsync(orders::close);
			Awaitility.await().until(() -> refusesConnections(Integer.parseInt(httpPort)));
			assertThat(other.getTrustedNodes()).filteredOn(GossipNode::isReady)
				.extracting(GossipNode::name)
				.containsExactly(PRICES);
			application.draining.countDown();
			assertThat(response.get().body()).isEqualTo("42");
			closed.get();
			Awaitility.await().until(() -> other.getConnected().isEmpty());
		}
	}

	private static boolean refusesConnections(int port) {
		try (Socket socket = new Socket("127.0.0.1", port)) {
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

	private ConfigurableApplicationContext start(WebApplicationType type, String name) {
		return new SpringApplicationBuilder(Application.class).web(type)
			.run("--server.port=0", "--server.address=127.0.0.1", "--macula.gossip.node-name=" + name,
					"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
					"--macula.gossip.port=" + this.port, "--macula.gossip.distribution.epmd-port=" + this.epmdPort);
	}

	@RestController
	@EnableAutoConfiguration
	static class Application {

		private final CountDownLatch requested = new CountDownLatch(1);

		private final CountDownLatch draining = new CountDownLatch(1);

		private final List<GossipNode> up = new CopyOnWriteArrayList<>();

		private final GossipClusterService cluster;

		Application(GossipClusterService cluster) {
			this.cluster = cluster;
		}

		@EventListener
		void up(NodeUpEvent event) {
			this.up.add(event.getNode());
		}

		@GetMapping("/price")
		String price() throws Exception {
			this.requested.countDown();
			this.draining.await();
			return this.cluster.getMessenger().call(PRICES, "price", "apples", String.class).get();
		}

	}

}
