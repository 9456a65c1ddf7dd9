package io.macula.gossip.integration.event;

import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.bus.GossipBusAutoConfiguration;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.integration.fixture.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.event.Destination;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Spring Cloud Bus with the gossip cluster as its transport, instead of a
 * message broker.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class BusIT {

	private static final Destination ALL = () -> "**";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenBusRefreshIsPostedShouldRefreshEveryNode() throws Exception {
		ApplicationContext web = start("orders", "spring.main.web-application-type=servlet",
				"management.endpoints.web.exposure.include=busrefresh");
		ApplicationContext other = start("billing");
		URI uri = URI.create(
				"http://127.0.0.1:" + web.getEnvironment().getProperty("local.server.port") + "/actuator/busrefresh");
		HttpResponse<Void> response = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(uri)
				.POST(HttpRequest.BodyPublishers.noBody())
				.header("Content-Type", "application/json")
				.build(), HttpResponse.BodyHandlers.discarding());
		assertThat(response.statusCode()).isEqualTo(204);
		for (ApplicationContext node : List.of(web, other)) {
			Awaitility.await().until(() -> node.getBean(Application.class).refreshes.get() == 1);
		}
	}

	@Test
	void customBusEventShouldReachOnlyItsDestinationService() {
		ApplicationContext sender = start("orders");
		ApplicationContext billing = start("billing", "spring.jackson.property-naming-strategy=SNAKE_CASE");
		sender.publishEvent(new Greeting(id(sender), () -> "shipping:**", "not for billing"));
		sender.publishEvent(new Greeting(id(sender), () -> "billing:**", "hello"));
		Awaitility.await()
			.untilAsserted(() -> assertThat(billing.getBean(Application.class).greetings).containsExactly("hello"));
	}

	@Test
	void listenerShouldSeeTheEvictionThatPrecedesABusEvent() {
		String[] cached = { "macula.gossip.cache.names=rows", "spring.cache.type=simple" };
		ApplicationContext sender = start("orders", cached);
		// In one JVM, the bus gives all instances of an application the same id
		ConfigurableApplicationContext receiver = start("orders",
				StringUtils.addStringToArray(cached, "spring.cloud.bus.id=orders:2"));
		Cache rows = receiver.getBean(CacheManager.class).getCache("rows");
		IntStream.range(0, 20_000).forEach((id) -> rows.put(new Row(id), "old"));
		List<Boolean> stale = new CopyOnWriteArrayList<>();
		receiver.addApplicationListener((event) -> {
			if (event instanceof Greeting greeting) {
				stale.add(rows.get(new Row(Integer.parseInt(greeting.getText()))) != null);
			}
		});
		for (int id = 0; id < 30; id++) {
			sender.getBean(ClusterCaches.class).evict("rows", new Row(id));
			sender.publishEvent(new Greeting(id(sender), ALL, String.valueOf(id)));
		}
		Awaitility.await().until(() -> stale.size() == 30);
		assertThat(stale).containsOnly(false);
	}

	@Test
	void busEventWithPublicConstructorsShouldBeDeliveredWithoutAWarning(CapturedOutput output) {
		ApplicationContext sender = start("orders");
		ApplicationContext billing = start("billing");
		sendDangerousEvents(sender);
		sender.publishEvent(new RefreshRemoteApplicationEvent(this, id(sender), ALL));
		sender.publishEvent(new PublicGreeting(this, id(sender), ALL, "hello"));
		Awaitility.await()
			.untilAsserted(() -> assertThat(billing.getBean(Application.class).greetings).containsExactly("hello"));
		assertThat(output.getOut()).doesNotContain("@Jacksonized");
	}

	@Test
	void environmentChangeAndShutdownEventsShouldBeRefusedByDefault() {
		ApplicationContext sender = start("orders");
		ConfigurableApplicationContext guarded = start("billing");
		ApplicationContext enabled = start("billing", "spring.cloud.bus.env.enabled=true");
		sendDangerousEvents(sender);
		Awaitility.await()
			.until(() -> Cluster.count(guarded, "bus", "refused") == 2
					&& "red".equals(enabled.getEnvironment().getProperty("colour")));
		assertThat(guarded.getEnvironment().getProperty("colour")).isNull();
		assertThat(guarded.isActive()).isTrue();
	}

	@Test
	void busShouldRefuseEnvironmentChangesAndShutdownsWhenTheClusterHasNoSecret() {
		ApplicationContext sender = start("orders", "macula.gossip.secret");
		ApplicationContext open = start("billing", "macula.gossip.secret", "spring.cloud.bus.env.enabled=true",
				"spring.cloud.bus.shutdown.enabled=true");
		sendDangerousEvents(sender);
		Awaitility.await().until(() -> Cluster.count(open, "bus", "refused") == 2);
	}

	@Test
	void shutdownEventShouldNotInterruptTheThreadThatDestroysBeans() {
		ApplicationContext sender = start("orders");
		Application stopped = start("billing", "spring.cloud.bus.shutdown.enabled=true").getBean(Application.class);
		sender.getBean(BusBridge.class)
			.send(new ShutdownRemoteApplicationEvent(sender, id(sender), () -> "billing:**"));
		assertThat(stopped.interrupted).succeedsWithin(Duration.ofSeconds(15)).isEqualTo(false);
	}

	@Test
	void receiverShouldCountABusAcknowledgementAsAnUnknownEvent() {
		ApplicationContext sender = start("orders");
		ApplicationContext receiver = start("billing");
		byte[] json = "{\"type\":\"AckRemoteApplicationEvent\",\"event\":\"java.lang.String\"}"
			.getBytes(StandardCharsets.UTF_8);
		sender.getBean("gossipBusBroadcast", Broadcast.class)
			.send(new Item("RefreshRemoteApplicationEvent", json), Audience.ALL);
		Awaitility.await().until(() -> Cluster.count(receiver, "bus", "unknown") == 1);
	}

	@Test
	void whenASpringCloudStreamBinderIsPresentShouldNotCreateTheGossipBusBridge(@TempDir Path directory)
			throws Exception {
		Files.writeString(Files.createDirectory(directory.resolve("META-INF")).resolve("spring.binders"),
				"kafka:KafkaBinderConfiguration");
		try (URLClassLoader loader = new URLClassLoader(new URL[] { directory.toUri().toURL() },
				getClass().getClassLoader())) {
			ApplicationContextRunner runner = new ApplicationContextRunner()
				.withPropertyValues("macula.gossip.auto-startup=false")
				.withConfiguration(
						AutoConfigurations.of(GossipAutoConfiguration.class, GossipBusAutoConfiguration.class));
			runner.run((context) -> assertThat(context).hasSingleBean(BusBridge.class));
			runner.withClassLoader(loader).run((context) -> assertThat(context).doesNotHaveBean(BusBridge.class));
		}
	}

	private static void sendDangerousEvents(ApplicationContext sender) {
		BusBridge bridge = sender.getBean(BusBridge.class);
		bridge.send(new EnvironmentChangeRemoteApplicationEvent(sender, id(sender), ALL, Map.of("colour", "red")));
		bridge.send(new ShutdownRemoteApplicationEvent(sender, id(sender), ALL));
	}

	private ConfigurableApplicationContext start(String name, String... properties) {
		return this.cluster.start(name, Application.class,
				Stream.concat(Stream.of("spring.cloud.bus.enabled=true"), Stream.of(properties))
					.toArray(String[]::new));
	}

	private static String id(ApplicationContext context) {
		return context.getBean(BusProperties.class).getId();
	}

	record Row(int id) {
	}

	static class Greeting extends RemoteApplicationEvent {

		private String text;

		Greeting() {
		}

		Greeting(String origin, Destination destination, String text) {
			super(origin, origin, destination);
			this.text = text;
		}

		@JsonProperty
		String getText() {
			return this.text;
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application implements DisposableBean {

		private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

		private final AtomicInteger refreshes = new AtomicInteger();

		private final List<String> greetings = new CopyOnWriteArrayList<>();

		@EventListener(RefreshScopeRefreshedEvent.class)
		void refreshed() {
			this.refreshes.incrementAndGet();
		}

		@EventListener
		void greeted(Greeting greeting) {
			this.greetings.add(greeting.getText());
		}

		@EventListener
		void greeted(PublicGreeting greeting) {
			this.greetings.add(greeting.getText());
		}

		@Override
		public void destroy() {
			this.interrupted.complete(Thread.currentThread().isInterrupted());
		}

	}

}
