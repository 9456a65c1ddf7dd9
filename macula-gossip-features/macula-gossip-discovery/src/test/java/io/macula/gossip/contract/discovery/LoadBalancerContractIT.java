package io.macula.gossip.contract.discovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.cloud.GossipServiceInstance;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Spring Cloud LoadBalancer treats discovered instances like statically listed
 * instances. Each configuration is tested with two services that have the same servers.
 * The {@code joined-*} service is discovered through the cluster, and the {@code
 * listed-*} service is listed in properties.
 */
class LoadBalancerContractIT {

	private static final int CALLS = 12;

	private static final List<Server> servers = new ArrayList<>();

	private static final Map<Boolean, ApplicationContext> callers = new HashMap<>();

	private static final Cluster cluster = Cluster.inMemory();

	private static Server healthServer;

	@BeforeAll
	static void start() throws IOException {
		servers.add(Server.start("a", "/actuator/health", Map.of("zone", "north", "weight", "4", "API_VERSION", "1")));
		servers.add(Server.start("b", "/actuator/health", Map.of("zone", "north", "API_VERSION", "2")));
		servers.add(Server.start("c", "/down", Map.of("zone", "south", "API_VERSION", "1")));
		healthServer = Server.start("health", "/management/health", Map.of());
		for (boolean reactive : List.of(false, true)) {
			List<String> properties = new ArrayList<>(List.of("spring.cloud.discovery.enabled=true",
					"spring.cloud.loadbalancer.enabled=true", "spring.cloud.loadbalancer.zone=north",
					"spring.cloud.discovery.reactive.enabled=" + reactive));
			setups().forEach((setup) -> setup.addTo(properties));
			callers.put(reactive, cluster.start(Caller.class, cluster::control, properties.toArray(String[]::new)));
		}
		GossipTestNetwork network = callers.get(false).getBean(GossipTestNetwork.class);
		for (Setup setup : setups()) {
			for (Server server : servers) {
				Map<String, String> metadata = new HashMap<>(server.metadata());
				metadata.put(ServiceMetadata.HTTP_PORT, String.valueOf(server.port()));
				network.join(setup.idOf(server), "joined-" + setup, metadata);
			}
		}
	}

	@AfterAll
	static void stop() {
		cluster.close();
		servers.forEach((server) -> server.http().stop(0));
		healthServer.http().stop(0);
	}

	static List<Setup> setups() {
		List<Setup> setups = new ArrayList<>(List.of(Setup.of("default", "a{4}b{4}c{4}"),
				Setup.of("zone-preference", "a{6}b{6}"), Setup.of("weighted", "a{8}b{2}c{2}"),
				Setup.of("request-based-sticky-session", "b{12}"), Setup.of("same-instance-preference", "(.)\\1{11}"),
				Setup.of("subset", "(.)\\1{5}(?!\\1)(.)\\2{5}", "subset.size=2"), Setup.of("health-check", "a{6}b{6}"),
				new Setup("health-port", "health-check", "a{4}b{4}c{4}", List
					.of("health-check.port=" + healthServer.port(), "health-check.path.default=/management/health"))));
		if (!SpringBootVersion.getVersion().startsWith("3.")) {
			setups.add(Setup.of("api-version", "a{6}c{6}", "api-version.header=Version"));
		}
		return setups;
	}

	@ParameterizedTest
	@MethodSource("setups")
	void discoveredInstancesShouldBeBalancedLikeStaticallyListedOnes(Setup setup) {
		callers.forEach((reactive, caller) -> {
			for (String service : List.of("listed-" + setup, "joined-" + setup)) {
				// Retry, because the load balancer uses an instance only after its first
				// health check has passed
				Awaitility.await()
					.atMost(Duration.ofSeconds(20))
					.ignoreExceptions()
					.untilAsserted(() -> assertThat(call(caller, service, setup))
						.as("names of the servers that answered the calls to service %s (reactive: %s)", service,
								reactive)
						.matches(setup.responses()));
			}
			assertThat(caller.getBean(DiscoveryClient.class).getInstances("joined-" + setup)).hasSize(3)
				.hasOnlyElementsOfType(GossipServiceInstance.class);
		});
	}

	private static String call(ApplicationContext caller, String service, Setup setup) {
		RestClient client = RestClient.builder()
			.requestFactory(new SimpleClientHttpRequestFactory())
			.requestInterceptor(new LoadBalancerInterceptor(caller.getBean(LoadBalancerClient.class)))
			.build();
		return Stream
			.generate(() -> client.get()
				.uri("http://" + service + "/name")
				.header("Cookie", "sc-lb-instance-id=" + setup.idOf(servers.get(1)))
				.header("Version", "1")
				.retrieve()
				.body(String.class))
			.limit(CALLS)
			.sorted()
			.collect(Collectors.joining());
	}

	/**
	 * A load balancer configuration and the expected distribution of calls.
	 *
	 * @param responses a regular expression for the responding servers' names, one per
	 * call, sorted and concatenated, such as {@code a{6}b{6}}
	 */
	record Setup(String name, String configuration, String responses, List<String> settings) {

		static Setup of(String configuration, String responses, String... settings) {
			return new Setup(configuration, configuration, responses, List.of(settings));
		}

		String idOf(Server server) {
			return this.name + "-" + server.name() + "@127.0.0.1";
		}

		void addTo(List<String> properties) {
			for (String kind : List.of("listed-", "joined-")) {
				String client = "spring.cloud.loadbalancer.clients." + kind + this.name + ".";
				properties.add(client + "configurations=" + this.configuration);
				this.settings.forEach((setting) -> properties.add(client + setting));
			}
			for (Server server : servers) {
				String instance = "spring.cloud.discovery.client.simple.instances.listed-%s[%d].".formatted(this.name,
						servers.indexOf(server));
				properties.add(instance + "uri=http://127.0.0.1:" + server.port());
				properties.add(instance + "instance-id=" + idOf(server));
				server.metadata().forEach((key, value) -> properties.add(instance + "metadata[" + key + "]=" + value));
			}
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	record Server(String name, HttpServer http, Map<String, String> metadata) {

		static Server start(String name, String healthPath, Map<String, String> metadata) throws IOException {
			HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
			for (String path : List.of("/name", healthPath)) {
				http.createContext(path, (exchange) -> {
					exchange.getResponseHeaders().add("Connection", "close");
					exchange.sendResponseHeaders(200, name.length());
					exchange.getResponseBody().write(name.getBytes(StandardCharsets.UTF_8));
					exchange.close();
				});
			}
			http.start();
			return new Server(name, http, metadata);
		}

		int port() {
			return this.http.getAddress().getPort();
		}

	}

	@EnableAutoConfiguration
	static class Caller {

		@Bean
		RestClient healthChecks() {
			return RestClient.create();
		}

		@Bean
		WebClient.Builder reactiveHealthChecks() {
			return WebClient.builder();
		}

	}

}
