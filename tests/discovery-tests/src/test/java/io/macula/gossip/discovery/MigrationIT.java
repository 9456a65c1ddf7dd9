package io.macula.gossip.discovery;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.apache.catalina.startup.Tomcat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.netflix.eureka.EurekaInstanceConfigBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the features that applications rely on when they migrate from Eureka.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class MigrationIT {

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	void loadBalancerShouldChooseInstancesByTheirZoneOrHintMetadata() {
		this.applications.start("orders", OrdersApplication.class, "label=a", "macula.gossip.metadata.zone=a");
		this.applications.start("orders", OrdersApplication.class, "label=b", "macula.gossip.metadata.zone=b",
				"macula.gossip.metadata.hint=canary");
		ConfigurableApplicationContext zoned = this.applications.start("caller", Caller.class,
				"macula.gossip.metadata.zone=a", "spring.cloud.loadbalancer.configurations=zone-preference");
		Awaitility.await().until(() -> zoned.getBean(DiscoveryClient.class).getInstances("orders").size() == 2);
		Applications.awaitAnswersFrom(zoned, "a");

		ConfigurableApplicationContext hinted = this.applications.start("caller", HintedCaller.class);
		Applications.awaitAnswersFrom(hinted, "a", "b");
		RestClient client = hinted.getBean(RestClient.Builder.class).build();
		assertThat(IntStream.range(0, 10)
			.mapToObj((call) -> client.get()
				.uri("http://orders/label")
				.header("X-SC-LB-Hint", "canary")
				.retrieve()
				.body(String.class)))
			.containsOnly("b");
	}

	@Test
	void serviceLookUpShouldTreatHyphensAsUnderscoresIfThereIsNoExactMatch(CapturedOutput output) {
		DiscoveryClient client = this.applications
			.start("order_service", OrdersApplication.class, "spring.cloud.consul.discovery.service-name=order.service",
					"eureka.instance.appname=ORDER-SERVICE")
			.getBean(DiscoveryClient.class);
		assertThat(client.getInstances("order-service")).hasSize(1);
		assertThat(output.getOut()).doesNotContain("The registry knows");
		this.applications.start("order-service", OrdersApplication.class, "macula.gossip.discovery.register=false");
		Awaitility.await().until(() -> client.getInstances("order-service").isEmpty());
	}

	@Test
	void starterShouldWarnWhenTheNameInEurekaOrConsulDiffersFromTheApplicationName(CapturedOutput output) {
		this.applications.start("orders", OrdersApplication.class, "spring.cloud.consul.discovery.serviceName=shop",
				"eureka.instance.appname=store");
		assertThat(output.getOut()).contains("as 'shop' (spring.cloud.consul", "as 'store' (eureka.instance.appname)");
	}

	@Test
	void listenerForEurekaRegistrationShouldNotReceiveGossipRegistration() {
		EurekaListener listener = this.applications.start("orders", EurekaListener.class).getBean(EurekaListener.class);
		assertThat(listener.seen).containsExactly("any");
	}

	@Test
	void metadataAddedToTheRegistrationShouldReachOtherNodes() {
		ConfigurableApplicationContext admin = this.applications.start("admin", OrdersApplication.class,
				"management.endpoints.web.exposure.include=gossip,gossipdashboard");
		int port = Loopback.freePort();
		ConfigurableApplicationContext orders = this.applications.start("orders", ChangesRegistration.class,
				"server.port=" + port, "macula.gossip.metadata.user.password=hush",
				"macula.gossip.metadata.broker=amqp://guest:hush@broker");
		assertThat(orders.getBean(ChangesRegistration.class).early)
			.isEqualTo(orders.getBean(GossipClusterService.class).getNodeName() + " http://127.0.0.1:" + port);
		orders.getBean(Registration.class).getMetadata().put("late", "yes");
		Awaitility.await()
			.untilAsserted(() -> assertThat(admin.getBean(DiscoveryClient.class).getInstances("orders")).singleElement()
				.satisfies((instance) -> assertThat(instance.getMetadata())
					.containsAllEntriesOf(Map.of("early", "yes", "late", "yes", "user.password", "hush"))));
		for (String path : List.of("/actuator/gossip", "/actuator/gossipdashboard/data")) {
			assertThat(Applications.get(Applications.port(admin), path)).contains("user.password", "broker")
				.doesNotContain("hush");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "blocking", "reactive" })
	void beanShouldBeAbleToCallAServiceFromItsConstructor(String client) {
		ConfigurableApplicationContext orders = this.applications.start("orders", Orders.class);
		int port = Loopback.freePort();
		ConfigurableApplicationContext caller = this.applications.start("caller", EarlyCaller.class,
				"server.port=" + port, "client=" + client);
		assertThat(caller.getBean(EarlyCaller.class).answer).isEqualTo("orders");
		Awaitility.await().untilAsserted(() -> {
			assertThat(orders.getBean(Orders.class).ports).containsExactly(String.valueOf(port));
			assertThat(caller.getBean(EarlyCaller.class).up).hasSize(1);
		});
	}

	@Test
	void startUpShouldFailWithAdviceWhenConfigServerDiscoveryIsEnabled() {
		List<String> command = ChildProcess.java(OrdersApplication.class.getName(),
				"--spring.cloud.config.enabled=true", "--spring.cloud.config.discovery.enabled=true",
				"--spring.config.import=configserver:http://127.0.0.1:" + Loopback.freePort());
		int classPath = command.indexOf("-cp") + 1;
		command.set(classPath,
				Stream.of(command.get(classPath).split(File.pathSeparator))
					.filter((entry) -> !entry.contains("eureka"))
					.collect(Collectors.joining(File.pathSeparator)));
		assertThat(ChildProcess.run(command).output()).contains("APPLICATION FAILED TO START",
				"spring.config.import=configserver:");
	}

	@Test
	void warDeploymentShouldBeDiscoverableIfItsPortIsConfigured(@TempDir Path directory, CapturedOutput output)
			throws Exception {
		DiscoveryClient discovery = this.applications.start("caller", Caller.class).getBean(DiscoveryClient.class);
		int port = Loopback.freePort();
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(directory.toString());
		tomcat.setPort(port);
		tomcat.getConnector().setProperty("address", "127.0.0.1");
		deploy(tomcat, "/shop", "spring.application.name=orders", "macula.gossip.discovery.port=" + port);
		deploy(tomcat, "/other", "spring.application.name=other");
		tomcat.start();
		try {
			Awaitility.await().until(() -> !discovery.getInstances("orders").isEmpty());
			Map<String, String> metadata = discovery.getInstances("orders").get(0).getMetadata();
			assertThat(Applications.get(port, metadata.get("http.context-path") + "/label")).isEqualTo("200 orders");
			assertThat(metadata).containsEntry("management.context-path", "/shop/actuator");
			assertThat(output.getOut()).containsOnlyOnce("Set macula.gossip.discovery.port")
				.doesNotContain("Nothing keeps");
		}
		finally {
			tomcat.stop();
			tomcat.destroy();
		}
	}

	private void deploy(Tomcat tomcat, String path, String... properties) {
		SpringBootServletInitializer initializer = new SpringBootServletInitializer() {

			@Override
			protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
				return builder.sources(War.class)
					.properties(MigrationIT.this.applications.common().toArray(String[]::new))
					.properties(properties);
			}

		};
		tomcat.addContext(path, null)
			.addServletContainerInitializer((types, context) -> initializer.onStartup(context), null);
	}

	@Import(OrdersApplication.class)
	static class War {

	}

	@LoadBalancerClients(defaultConfiguration = Hints.class)
	static class HintedCaller extends Caller {

	}

	/**
	 * The configuration for hint-based load balancing from {@code docs/migration.md}.
	 */
	static class Hints {

		@Bean
		ServiceInstanceListSupplier instances(ConfigurableApplicationContext context) {
			return ServiceInstanceListSupplier.builder().withBlockingDiscoveryClient().withHints().build(context);
		}

	}

	@EnableAutoConfiguration
	static class EurekaListener {

		final List<String> seen = new CopyOnWriteArrayList<>();

		@EventListener
		void eureka(InstanceRegisteredEvent<EurekaInstanceConfigBean> event) {
			this.seen.add(event.getConfig().getAppname());
		}

		@EventListener
		void any(InstanceRegisteredEvent<?> event) {
			this.seen.add("any");
		}

	}

	@EnableAutoConfiguration
	static class ChangesRegistration {

		private final String early;

		ChangesRegistration(Registration registration) {
			registration.getMetadata().put("early", "yes");
			this.early = registration.getInstanceId() + " " + registration.getUri();
		}

	}

	@Import(OrdersApplication.class)
	static class Orders {

		private final List<String> ports = new CopyOnWriteArrayList<>();

		@EventListener
		void up(NodeUpEvent event) {
			this.ports.add(event.getNode().metadata().get("http.port"));
		}

	}

	@Import(ClientLibraryIT.Clients.class)
	static class EarlyCaller {

		private final List<NodeUpEvent> up = new CopyOnWriteArrayList<>();

		private final String answer;

		EarlyCaller(RestClient.Builder blocking, WebClient.Builder reactive, Environment environment) {
			this.answer = environment.getRequiredProperty("client").equals("blocking")
					? blocking.build().get().uri("http://orders/label").retrieve().body(String.class)
					: reactive.build().get().uri("http://orders/label").retrieve().bodyToMono(String.class).block();
		}

		@EventListener
		void up(NodeUpEvent event) {
			this.up.add(event);
		}

	}

}
