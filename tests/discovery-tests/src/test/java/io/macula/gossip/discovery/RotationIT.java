package io.macula.gossip.discovery;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for taking an instance out of the load-balancing rotation. A second instance,
 * labelled {@code steady}, always stays in rotation.
 */
class RotationIT {

	private static final Applications applications = new Applications();

	private static ConfigurableApplicationContext caller;

	@BeforeAll
	static void start() {
		applications.start("orders", OrdersApplication.class, "label=steady");
		caller = applications.start("caller", Caller.class);
	}

	@AfterAll
	static void close() {
		applications.close();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "spring.cloud.service-registry.auto-registration.enabled", "macula.gossip.discovery.register" })
	@SuppressWarnings("unchecked")
	void unregisteredInstanceShouldBeAbleToCallServicesWithoutReceivingRequests(String property) {
		try (ConfigurableApplicationContext laptop = start(Laptop.class, property + "=false")) {
			Applications.awaitAnswersFrom(caller, "steady");
			Applications.awaitAnswersFrom(laptop, "steady");
			Registration registration = laptop.getBean(Registration.class);
			assertThat(registration.getPort()).isEqualTo(Applications.port(laptop));
			laptop.getBean(ServiceRegistry.class).register(registration);
			Applications.awaitAnswersFrom(caller, "steady", "changing");
		}
	}

	@Test
	void pausedOrOutOfServiceInstanceShouldReceiveNoRequestsUntilItIsReactivated() {
		try (ConfigurableApplicationContext instance = start(OrdersApplication.class,
				"management.endpoints.web.exposure.include=*", "management.endpoint.restart.access=unrestricted",
				"management.endpoint.pause.access=unrestricted", "management.endpoint.resume.access=unrestricted",
				"management.endpoint.serviceregistry.access=unrestricted",
				"spring.cloud.service-registry.auto-registration.fail-fast=true")) {
			Applications.awaitAnswersFrom(caller, "steady", "changing");
			assertThat(Applications.post(instance, "/actuator/pause", "{}")).isEqualTo(200);
			Applications.awaitAnswersFrom(caller, "steady");
			assertThat(Applications.post(instance, "/actuator/resume", "{}")).isEqualTo(200);
			Applications.awaitAnswersFrom(caller, "steady", "changing");

			Applications.post(instance, "/actuator/serviceregistry", "{\"status\":\"OUT_OF_SERVICE\"}");
			instance.getBean(GossipClusterService.class).updateMetadata(Map.of("version", "2"));
			Applications.awaitAnswersFrom(caller, "steady");
			assertThat(Applications.get(Applications.port(instance), "/actuator/serviceregistry")).contains("200",
					"OUT_OF_SERVICE");
			Applications.post(instance, "/actuator/serviceregistry", "{\"status\":\"UP\"}");
			Applications.awaitAnswersFrom(caller, "steady", "changing");
		}
	}

	@Test
	void instanceShouldReceiveNoRequestsWhileItsHealthGroupIsDown() {
		try (ConfigurableApplicationContext instance = start(WithDatabase.class,
				"macula.gossip.discovery.health-group=readiness", "macula.gossip.discovery.health-interval=100ms",
				"management.endpoint.health.group.readiness.include=readinessState,database")) {
			Applications.awaitAnswersFrom(caller, "steady", "changing");
			instance.getBean(WithDatabase.class).up = false;
			Applications.awaitAnswersFrom(caller, "steady");
			instance.getBean(WithDatabase.class).up = true;
			Applications.awaitAnswersFrom(caller, "steady", "changing");
		}
	}

	@Test
	void unregisteredInstanceShouldReceiveRequestsOnlyAfterItsStatusIsExplicitlySetToUp() {
		try (ConfigurableApplicationContext green = start(WithDatabase.class, "macula.gossip.discovery.register=false",
				"management.endpoints.web.exposure.include=*", "management.endpoints.access.default=unrestricted",
				"macula.gossip.discovery.health-group=readiness", "macula.gossip.discovery.health-interval=100ms",
				"management.endpoint.health.group.readiness.include=database")) {
			for (boolean up : List.of(false, true)) {
				green.getBean(WithDatabase.class).up = up;
				Awaitility.await().until(() -> status(green).contains(up ? "OUT_OF_SERVICE" : "DOWN"));
			}
			assertThat(Applications.post(green, "/actuator/pause", "{}")).isEqualTo(200);
			assertThat(Applications.post(green, "/actuator/resume", "{}")).isEqualTo(200);
			Applications.post(green, "/actuator/serviceregistry", "{\"status\":\"CANCEL_OVERRIDE\"}");
			assertThat(status(green)).contains("OUT_OF_SERVICE");
			Applications.awaitAnswersFrom(caller, "steady");

			Applications.post(green, "/actuator/serviceregistry", "{\"status\":\"UP\"}");
			Applications.awaitAnswersFrom(caller, "steady", "changing");
		}
	}

	@Test
	void startUpErrorShouldNameThePropertyWhenTheHealthGroupDoesNotExist() {
		assertThatException()
			.isThrownBy(() -> start(OrdersApplication.class, "macula.gossip.discovery.health-group=redy"))
			.havingRootCause()
			.withMessageContainingAll("discovery.health-group", "redy");
	}

	private static String status(ConfigurableApplicationContext instance) {
		return Applications.get(Applications.port(instance), "/actuator/serviceregistry");
	}

	private static ConfigurableApplicationContext start(Class<?> source, String... properties) {
		ConfigurableApplicationContext context = applications.start("orders", source,
				Stream.concat(Stream.of("label=changing"), Stream.of(properties)).toArray(String[]::new));
		NodeName name = context.getBean(GossipClusterService.class).getNodeName();
		Awaitility.await()
			.until(() -> caller.getBean(GossipClusterService.class)
				.getNode(name)
				.filter(GossipNode::isReady)
				.isPresent());
		return context;
	}

	@Import({ OrdersApplication.class, Caller.class })
	static class Laptop {

	}

	@Import(OrdersApplication.class)
	static class WithDatabase {

		private volatile boolean up = true;

		@Bean
		HealthIndicator database() {
			return () -> (this.up ? Health.up() : Health.down()).build();
		}

	}

}
