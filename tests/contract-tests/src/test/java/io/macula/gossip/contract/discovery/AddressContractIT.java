package io.macula.gossip.contract.discovery;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.TestCertificates;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.ParentContextApplicationContextInitializer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.util.StringUtils;
import org.springframework.util.function.ThrowingSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an instance can be called at the address that it publishes for discovery.
 */
@Tag("slow")
class AddressContractIT {

	private static final String WEB = "spring.main.web-application-type=servlet";

	private static final Cluster cluster = Cluster.inMemory();

	private static DiscoveryClient discovery;

	@TempDir
	private static Path directory;

	private static TestCertificates certificates;

	@BeforeAll
	static void startCaller() {
		discovery = cluster.start(Shop.class, "spring.application.name=caller", "spring.cloud.discovery.enabled=true")
			.getBean(DiscoveryClient.class);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@AfterEach
	void awaitNoInstance() {
		Awaitility.await().until(() -> discovery.getInstances("orders").isEmpty());
	}

	static Stream<Form> forms() {
		return Stream.of("", "/shop").flatMap((path) -> Stream.of(new Form(path, false), new Form(path, true)));
	}

	@ParameterizedTest
	@MethodSource("forms")
	void applicationWithAnEmbeddedServerShouldBeReachableAtItsPublishedAddress(Form form) {
		try (ConfigurableApplicationContext context = cluster.start(Shop.class,
				form.properties("server.servlet.context-path=" + form.path()))) {
			assertCallable();
		}
	}

	@ParameterizedTest
	@MethodSource("forms")
	void webChildContextShouldBeReachableAtItsPublishedAddress(Form form) {
		try (ConfigurableApplicationContext parent = cluster.start(Parent.class);
				ConfigurableApplicationContext child = child(parent, form)) {
			assertCallable();
		}
	}

	@ParameterizedTest
	@MethodSource("forms")
	void warShouldBeReachableAtItsPublishedAddress(Form form) throws Exception {
		int port = Loopback.freePort();
		try (AutoCloseable container = deploy(form, port, "macula.gossip.discovery.port=" + port, (context) -> {
		})) {
			// Spring Boot 4 starts no separate management server in a WAR, so only the
			// application port can be called
			if (form.managementPort() && !SpringBootVersion.getVersion().startsWith("3.")) {
				assertServes();
			}
			else {
				assertCallable();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, true" })
	void publishedAddressShouldStayTheSameWhenARefreshChangesServerSettings(boolean inChild, boolean managementPort) {
		Form form = new Form("/shop", managementPort);
		try (ConfigurableApplicationContext owner = inChild ? cluster.start(Parent.class)
				: cluster.start(Shop.class, form.properties("server.servlet.context-path=/shop"));
				ConfigurableApplicationContext web = inChild ? child(owner, form) : owner) {
			refresh(owner, web);
			assertCallable();
		}
	}

	@Test
	void whenAWarIsRefreshedShouldKeepPublishingTheOriginalAddress() throws Exception {
		int port = Loopback.freePort();
		AtomicReference<ConfigurableApplicationContext> war = new AtomicReference<>();
		try (AutoCloseable container = deploy(new Form("/shop", false), port, "macula.gossip.discovery.port=" + port,
				war::set)) {
			refresh(war.get(), war.get());
			assertCallable();
		}
	}

	@Test
	void instanceShouldPublishItsNewPortWhenItRestartsAfterARefresh() {
		try (ConfigurableApplicationContext context = cluster.start(Shop.class, WEB)) {
			refresh(context, context);
			context.stop();
			awaitNoInstance();
			context.start();
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			assertCallable();
		}
	}

	private static void refresh(ConfigurableApplicationContext owner, ConfigurableApplicationContext web) {
		Map<String, Object> changes = Map.of("macula.gossip.metadata.weight", "2", "server.servlet.context-path", "/v2",
				"server.ssl.bundle", "web", "management.server.base-path", "/admin",
				"management.endpoints.web.base-path", "/manage");
		Stream.of(owner, web)
			.forEach((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("changes", changes)));
		web.publishEvent(new EnvironmentChangeEvent(web, changes.keySet()));
		cluster.awaitLinks();
		Awaitility.await()
			.until(() -> discovery.getInstances("orders")
				.stream()
				.anyMatch((found) -> found.getMetadata().containsKey("weight")));
	}

	@Test
	void whenAWarHasNoDiscoveryPortConfiguredShouldPublishNoHttpPort() throws Exception {
		AtomicReference<ApplicationContext> war = new AtomicReference<>();
		try (AutoCloseable container = deploy(new Form("/shop", true), Loopback.freePort(), "server.port=8080",
				war::set)) {
			assertThat(Cluster.service(war.get()).getMetadata()).doesNotContainKey(ServiceMetadata.HTTP_PORT);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "server.ssl.port=8443", "server.ssl.enable=false", "server.ssl.enabled=false",
			"management.server.ssl.port=8443", "management.server.ssl.enable=true" })
	void propertyThatDoesNotTurnSslOnShouldLeaveTheSchemesAtHttp(String property) {
		try (ConfigurableApplicationContext context = cluster.start(Shop.class,
				new Form("", true).properties(property))) {
			assertCallable();
		}
	}

	@ParameterizedTest
	@CsvSource({ "server.ssl.key-store, server.ssl.port=8443, https, https",
			"server.ssl.keyStore, management.server.ssl.port=8443, https, https",
			"server.ssl.key-store, management.server.ssl.enabled=false, https, http",
			"management.server.ssl.key-store, server.ssl.port=8443, http, https" })
	void keystoreShouldTurnSslOn(String keystore, String other, String scheme, String managementScheme)
			throws Exception {
		if (certificates == null) {
			certificates = TestCertificates.create(directory);
		}
		String prefix = keystore.substring(0, keystore.lastIndexOf('.'));
		try (ConfigurableApplicationContext context = cluster.start(Shop.class,
				StringUtils.concatenateStringArrays(new Form("", true).properties(other),
						new String[] { keystore + "=" + certificates.store().toUri(),
								prefix + ".key-store-password=changeit", prefix + ".key-alias=node" }))) {
			ServiceInstance instance = assertServes();
			assertThat(instance.getScheme()).isEqualTo(scheme);
			assertThat(managementSchemeOf(instance)).isEqualTo(managementScheme);
			assertCallable();
		}
	}

	@Test
	void whenTheWebServerIsDisabledShouldPublishNoPort() {
		try (ConfigurableApplicationContext context = cluster.start(Shop.class, WEB, "server.port=-1")) {
			assertThat(Cluster.service(context).getMetadata()).doesNotContainKeys(ServiceMetadata.HTTP_PORT,
					ServiceMetadata.MANAGEMENT_PORT);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void instanceShouldStayReadyWhenOneOfItsTwoWebContextsCloses(boolean published) {
		try (ConfigurableApplicationContext parent = cluster.startCandidate(Parent.class, (beans) -> {
		})) {
			ConfigurableApplicationContext first = child(parent, new Form("/shop", false));
			ConfigurableApplicationContext second = child(parent, new Form("/admin", true));
			(published ? first : second).close();
			assertThat(Cluster.service(parent).isReady()).isTrue();
			assertThat(parent.getBean(Leadership.class).isLeader()).isTrue();
			if (published) {
				awaitNoInstance();
			}
			else {
				assertCallable();
			}
			(published ? second : first).close();
			assertThat(Cluster.service(parent).isReady()).isFalse();
		}
	}

	@Test
	void instanceShouldBeReadyWhenAtLeastOneWebContextIsReady() {
		try (ConfigurableApplicationContext parent = cluster.start(Parent.class);
				GenericApplicationContext worker = new GenericApplicationContext(parent)) {
			worker.refresh();
			ApplicationContext first = child(parent, new Form("", false));
			ApplicationContext second = child(parent, new Form("", false));
			AvailabilityChangeEvent.publish(worker, ReadinessState.REFUSING_TRAFFIC);
			assertThat(Cluster.service(parent).isReady()).isFalse();
			AvailabilityChangeEvent.publish(first, ReadinessState.REFUSING_TRAFFIC);
			AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
			AvailabilityChangeEvent.publish(first, ReadinessState.ACCEPTING_TRAFFIC);
			assertServes();
			AvailabilityChangeEvent.publish(first, ReadinessState.REFUSING_TRAFFIC);
			assertThat(Cluster.service(parent).isReady()).isFalse();
		}
	}

	private static ServiceInstance assertServes() {
		cluster.awaitLinks();
		ServiceInstance instance = Awaitility.await()
			.until(() -> discovery.getInstances("orders"), (found) -> found.size() == 1)
			.get(0);
		Map<String, String> metadata = instance.getMetadata();
		assertThat(get(instance.getUri() + metadata.getOrDefault(ServiceMetadata.HTTP_CONTEXT_PATH, "") + "/hello"))
			.isEqualTo("hello");
		return instance;
	}

	private static void assertCallable() {
		ServiceInstance instance = assertServes();
		Map<String, String> metadata = instance.getMetadata();
		assertThat(get("%s://%s:%s%s/%s".formatted(managementSchemeOf(instance), instance.getHost(),
				metadata.get(ServiceMetadata.MANAGEMENT_PORT), metadata.get(ServiceMetadata.MANAGEMENT_CONTEXT_PATH),
				metadata.get(ServiceMetadata.HEALTH_PATH))))
			.contains("status");
	}

	private static String managementSchemeOf(ServiceInstance instance) {
		return instance.getMetadata().getOrDefault(ServiceMetadata.MANAGEMENT_SCHEME, instance.getScheme());
	}

	private static String get(String uri) {
		HttpClient.Builder client = HttpClient.newBuilder();
		if (certificates != null) {
			client.sslContext(ThrowingSupplier.of(certificates::context).get());
		}
		return RestClient.builder()
			.requestFactory(new JdkClientHttpRequestFactory(client.build()))
			.build()
			.get()
			.uri(uri)
			.retrieve()
			.onStatus(HttpStatus.SERVICE_UNAVAILABLE::equals, (request, response) -> {
			})
			.body(String.class);
	}

	private static ConfigurableApplicationContext child(ApplicationContext parent, Form form) {
		return new SpringApplicationBuilder(Shop.class)
			.initializers(new ParentContextApplicationContextInitializer(parent))
			.registerShutdownHook(false)
			.run(Stream.of(form.properties("server.servlet.context-path=" + form.path()))
				.map("--"::concat)
				.toArray(String[]::new));
	}

	/**
	 * Deploy the application as a WAR in a Tomcat that Spring Boot does not manage.
	 */
	private static AutoCloseable deploy(Form form, int port, String property,
			Consumer<GenericApplicationContext> started) throws LifecycleException {
		SpringBootServletInitializer war = new SpringBootServletInitializer() {

			@Override
			protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
				return cluster.configure(builder.sources(Shop.class), started);
			}

			@Override
			protected WebApplicationContext run(SpringApplication application) {
				return (WebApplicationContext) application
					.run(Stream.of(form.properties(property)).map("--"::concat).toArray(String[]::new));
			}

		};
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir("target/tomcat-" + port);
		tomcat.setPort(port);
		tomcat.getConnector().setProperty("address", "127.0.0.1");
		tomcat.addContext(form.path(), null)
			.addServletContainerInitializer((types, context) -> war.onStartup(context), null);
		tomcat.start();
		return () -> {
			tomcat.stop();
			tomcat.destroy();
		};
	}

	record Form(String path, boolean managementPort) {

		String[] properties(String further) {
			return this.managementPort
					? new String[] { WEB, further, "management.server.port=0", "management.server.address=127.0.0.1" }
					: new String[] { WEB, further };
		}

	}

	@EnableAutoConfiguration
	static class Parent {

	}

	@EnableAutoConfiguration
	@RestController
	static class Shop {

		@GetMapping("/hello")
		String hello() {
			return "hello";
		}

	}

}
