package io.macula.gossip.contract.discovery;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.contract.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests {@code discovery.health-group}. An instance is out of rotation while the group is
 * {@code DOWN} or {@code OUT_OF_SERVICE}, or the endpoint reports it as a server error.
 */
class HealthGroupContractIT {

	private static final String HEALTH = "management.endpoint.health.";

	private final Cluster cluster = Cluster.inMemory();

	private final AtomicReference<String> status = new AtomicReference<>("UP");

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			serving, FATAL,          status.http-mapping.fatal=503,               false
			serving, FATAL,          group.serving.status.http-mapping.fatal=500, false
			store,   FATAL,          status.http-mapping.fatal=503,               false
			serving, DOWN,           status.http-mapping.down=200,                false
			serving, OUT_OF_SERVICE, status.http-mapping.fatal=503,               false
			serving, FATAL,          status.http-mapping.fatal=429,               true
			serving, FATAL,          group.liveness.status.http-mapping.fatal=503, true
			serving, UNKNOWN,        status.http-mapping.fatal=503,               true
			""")
	void instanceShouldBeInRotationUnlessItsStatusIsAFailure(String group, String status, String mapping,
			boolean inRotation) {
		DiscoveryClient discovery = start(group, HEALTH + mapping).getBean(DiscoveryClient.class);
		assertInRotation(discovery, true);
		this.status.set(status);
		assertInRotation(discovery, inRotation);
		this.status.set("UP");
		assertInRotation(discovery, true);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			management.endpoints.web.exposure.include=gossip, management.endpoints.web.exposure.include, health
			management.endpoints.access.default=none,         management.endpoint.health.access,         read-only
			""")
	void missingEndpointShouldFailWithAdviceThatWorks(String cause, String advice, String value) {
		assertThatException().isThrownBy(() -> start("readiness", cause))
			.havingRootCause()
			.withMessageContainingAll("not exposed", advice, value);
		String[] fixed = cause.startsWith(advice) ? new String[] { cause + "," + value }
				: new String[] { cause, advice + "=" + value };
		assertInRotation(start("readiness", fixed).getBean(DiscoveryClient.class), true);
	}

	private static void assertInRotation(DiscoveryClient discovery, boolean expected) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.during(Duration.ofMillis(200))
			.untilAsserted(() -> assertThat(discovery.getInstances("orders")).hasSize(expected ? 1 : 0));
	}

	private ApplicationContext start(String group, String... properties) {
		List<String> all = new ArrayList<>(List.of("spring.cloud.discovery.enabled=true",
				"macula.gossip.discovery.port=8080", "macula.gossip.discovery.health-group=" + group,
				"macula.gossip.discovery.health-interval=20ms", HEALTH + "probes.enabled=true",
				HEALTH + "group.serving.include=store", HEALTH + "status.order=fatal,down,out-of-service,unknown,up"));
		all.addAll(List.of(properties));
		return this.cluster.start(Application.class, this::registerIndicator, all.toArray(String[]::new));
	}

	/**
	 * This uses reflection, because the types differ between Spring Boot 3.5 and 4.
	 */
	private void registerIndicator(GenericApplicationContext beans) {
		String boot4 = "org.springframework.boot.health.contributor.";
		String prefix = ClassUtils.isPresent(boot4 + "Health", null) ? boot4
				: "org.springframework.boot.actuate.health.";
		Class<?> health = ClassUtils.resolveClassName(prefix + "Health", null);
		Class<?> type = ClassUtils.resolveClassName(prefix + "HealthIndicator", null);
		beans.getBeanFactory()
			.registerSingleton("store", Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
					(proxy, method, arguments) -> {
						if (method.getDeclaringClass() == Object.class) {
							return method.invoke(this.status, arguments);
						}
						Object builder = health.getMethod("status", String.class).invoke(null, this.status.get());
						return ReflectionTestUtils.invokeMethod(builder, "build");
					}));
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
