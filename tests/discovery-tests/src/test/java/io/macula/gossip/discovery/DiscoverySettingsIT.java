package io.macula.gossip.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.cloud.GossipDiscoveryClient;
import io.macula.gossip.cloud.GossipReactiveDiscoveryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaRegistration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the discovery properties, and for applications that also use the real Eureka
 * client.
 */
class DiscoverySettingsIT {

	private static final String EUREKA_REGISTRY = """
			{"applications": {"versions__delta": "1", "apps__hashcode": "UP_1_", "application": [
			  {"name": "ORDERS", "instance": [{"instanceId": "one", "app": "ORDERS", "vipAddress": "orders",
			    "hostName": "eureka-instance.invalid", "ipAddr": "127.0.0.1", "status": "UP",
			    "port": {"$": 7000, "@enabled": "true"}, "dataCenterInfo": {
			      "@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"}}]}]}}
			""";

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "spring.cloud.discovery.enabled", "macula.gossip.discovery.enabled", "macula.gossip.enabled" })
	void whenDiscoveryIsDisabledShouldCreateNoDiscoveryBeans(String property) {
		ConfigurableApplicationContext context = this.applications.start("orders", OrdersApplication.class,
				property + "=false", "spring.main.web-application-type=none");
		assertThat(context.getBeansOfType(GossipDiscoveryClient.class)).isEmpty();
		assertThat(context.getBeansOfType(GossipReactiveDiscoveryClient.class)).isEmpty();
		assertThat(context.getBeansOfType(Registration.class)).isEmpty();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenAReactiveWebApplicationHasNoNameShouldWarn(CapturedOutput output) {
		this.applications.start("", OrdersApplication.class, "spring.main.web-application-type=reactive");
		assertThat(output).contains("no name, so other applications cannot discover it");
	}

	@ParameterizedTest
	@CsvSource({ "discovery.host, http://orders", "discovery.port, 70000", "drain.timeout, -1s" })
	void startUpErrorShouldNameThePropertyThatHasAnInvalidValue(String property, String value) {
		assertThatException()
			.isThrownBy(() -> this.applications.start("orders", OrdersApplication.class,
					"macula.gossip." + property + "=" + value, "spring.main.web-application-type=none"))
			.havingRootCause()
			.isInstanceOf(GossipConfigurationException.class)
			.withMessageContaining(property);
	}

	@ParameterizedTest
	@CsvSource({ "label=default order, eureka-instance.invalid", "macula.gossip.discovery.order=-1, 127.0.0.1" })
	void orderPropertyShouldDecideWhetherEurekaOrGossipResolvesAService(String property, String host)
			throws IOException {
		HttpServer eureka = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		eureka.createContext("/", DiscoverySettingsIT::sendRegistry);
		eureka.start();
		try (ConfigurableApplicationContext context = this.applications.start("orders",
				MigrationIT.EurekaListener.class, property, "eureka.client.enabled=true",
				"eureka.client.register-with-eureka=false", "eureka.client.service-url.defaultZone=http://127.0.0.1:%d/"
					.formatted(eureka.getAddress().getPort()))) {
			assertThat(context.getBean(DiscoveryClient.class).getInstances("orders"))
				.extracting(ServiceInstance::getHost)
				.containsExactly(host);
			assertThat(context.getBean(ReactiveDiscoveryClient.class).getInstances("orders").toIterable())
				.extracting(ServiceInstance::getHost)
				.containsExactly(host);
			assertThat(context.getBean(LoadBalancerClient.class).choose("orders").getHost()).isEqualTo(host);
			assertThat(context.getBean(Registration.class)).isInstanceOf(EurekaRegistration.class);
			assertThat(context.getBeansOfType(ServiceRegistry.class)).containsOnlyKeys("eurekaServiceRegistry");
			assertThat(context.getBean(MigrationIT.EurekaListener.class).seen).containsExactlyInAnyOrder("orders",
					"any");
		}
		finally {
			eureka.stop(0);
		}
	}

	private static void sendRegistry(HttpExchange exchange) throws IOException {
		byte[] body = EUREKA_REGISTRY.getBytes(StandardCharsets.UTF_8);
		exchange.getResponseHeaders().add("Content-Type", "application/json");
		exchange.sendResponseHeaders(200, body.length);
		exchange.getResponseBody().write(body);
		exchange.close();
	}

}
