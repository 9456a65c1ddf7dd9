package io.macula.gossip.contract;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.test.GossipTestCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the manual's recipe for server-sent events beside a browser that has stopped
 * reading.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ServerSentEventsRecipeIT {

	@Test
	void stalledBrowserShouldDelayNeitherOtherBrowsersNorAStop(CapturedOutput output) throws Exception {
		try (Cluster cluster = Cluster.onLoopback(); Socket stalled = new Socket(); Socket reading = new Socket()) {
			ClusterEventPublisher events = cluster.start(Shop.class).getBean(ClusterEventPublisher.class);
			ConfigurableApplicationContext web = cluster.start(Shop.class, "spring.main.web-application-type=servlet",
					"server.tomcat.connection-timeout=10s");
			stalled.setReceiveBufferSize(1024);
			for (Socket browser : List.of(stalled, reading)) {
				browser.connect(new InetSocketAddress("127.0.0.1",
						web.getEnvironment().getRequiredProperty("local.server.port", Integer.class)));
				browser.setSoTimeout(5000);
				browser.getOutputStream().write("GET /prices HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
			}
			Awaitility.await().until(() -> web.getBean(PriceStreams.class).streams.size() == 2);
			Iterator<String> lines = new BufferedReader(
					new InputStreamReader(reading.getInputStream(), StandardCharsets.UTF_8))
				.lines()
				.filter((line) -> line.startsWith("data:"))
				.iterator();
			for (int i = 0; i < 200; i++) {
				events.publish(new PriceStreams.PriceChanged(i + "x".repeat(100_000)));
				assertThat(lines.next()).contains("{\"text\":\"" + i + "x");
			}
			assertThat(web.getBean(MeterRegistry.class)
				.get("macula.gossip.broadcasts.waiting")
				.tag("channel", "events")
				.gauge()
				.value()).isZero();
			web.close();
			assertThat(output).contains("Graceful shutdown complete").doesNotContain("Graceful shutdown aborted");
		}
	}

	@Test
	void whenEventsWereMissedShouldEndTheStreamSoThatTheBrowserReconnects() throws Exception {
		try (GossipTestCluster cluster = GossipTestCluster.start(1, Shop.class,
				"spring.main.web-application-type=servlet")) {
			URI prices = URI.create("http://127.0.0.1:%s/prices"
				.formatted(cluster.instances().get(0).getEnvironment().getProperty("local.server.port")));
			ConfigurableApplicationContext writer = cluster.addInstance();
			HttpResponse<Stream<String>> stream = HttpClient.newHttpClient()
				.send(HttpRequest.newBuilder(prices).timeout(Duration.ofSeconds(30)).build(),
						HttpResponse.BodyHandlers.ofLines());
			assertThat(stream.headers().firstValue("Content-Type"))
				.hasValueSatisfying((type) -> assertThat(type).startsWith("text/event-stream"));
			CompletableFuture<Long> ended = CompletableFuture.supplyAsync(stream.body()::count);
			cluster.crash(writer);
			cluster.addInstance();
			assertThat(ended).succeedsWithin(Duration.ofSeconds(30));
		}
	}

	@EnableAutoConfiguration
	@Import(PriceStreams.class)
	static class Shop {

	}

	@RestController
	static class PriceStreams {

		private final Map<SseEmitter, ExecutorService> streams = new ConcurrentHashMap<>();

		@GetMapping("/prices")
		SseEmitter open() throws IOException {
			SseEmitter emitter = new SseEmitter(0L);
			this.streams.put(emitter, new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(100),
					(task, queue) -> close(emitter)));
			emitter.onCompletion(() -> this.streams.remove(emitter));
			emitter.send(SseEmitter.event().comment("")); // opens the stream
			return emitter;
		}

		@EventListener
		void changed(PriceChanged event) {
			this.streams.forEach((emitter, queue) -> queue.submit(() -> {
				emitter.send(event);
				return null;
			}));
		}

		@EventListener({ ClusterEventsMissedEvent.class, ContextClosedEvent.class })
		void closeAll() {
			this.streams.keySet().forEach(this::close);
		}

		private void close(SseEmitter emitter) {
			ExecutorService queue = this.streams.remove(emitter);
			if (queue != null) {
				queue.shutdownNow();
				new Thread(emitter::complete).start(); // waits for a stalled write
			}
		}

		@ClusterEvent("price-changed")
		record PriceChanged(String text) {
		}

	}

}
