package io.macula.gossip.integration.event;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import brave.ScopedSpan;
import brave.Tracing;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.TestTransactions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for cluster events between applications in one JVM.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClusterEventIT {

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void publishedEventsShouldReachTheTargetedInstancesInOrder() {
		ApplicationContext sender = this.cluster.start("orders", Prices.class);
		ApplicationContext instance = this.cluster.start("Orders", Prices.class);
		ApplicationContext billing = this.cluster.start("billing", Prices.class);
		ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);

		// Publish a burst that is larger than the receiver's message queue, to check that
		// no event is dropped or reordered
		List<PriceChanged> burst = IntStream.range(0, 5000)
			.mapToObj((cents) -> new PriceChanged("own", cents))
			.toList();
		burst.forEach(events::publish);
		assertThat(events.publish(new PriceChanged("billing", 1), EventTarget.application("BILLING")).join())
			.isEqualTo(new PublishResult(List.of(Cluster.name(billing)), List.of()));
		assertThat(events.publish(new PriceChanged("all", 1), EventTarget.all()).join().delivered()).hasSize(2);

		List<Object> own = Stream.<Object>concat(burst.stream(), Stream.of(new PriceChanged("all", 1))).toList();
		assertThat(received(sender)).isEqualTo(own);
		Awaitility.await().until(() -> received(instance).equals(own));
		Awaitility.await()
			.untilAsserted(() -> assertThat(received(billing)).containsExactly(new PriceChanged("billing", 1),
					new PriceChanged("all", 1)));
		assertThat(instance.getBean(Prices.class).senders).containsOnly(Cluster.name(sender) + " false");
		assertThat(sender.getBean(Prices.class).senders).containsOnly(Cluster.name(sender) + " true");
		assertThat(Cluster.count(instance, "events", "received")).isEqualTo(5001);
	}

	@Test
	void olderReceiverShouldIgnoreUnknownFieldsAndUnknownEvents(CapturedOutput output) {
		ApplicationContext older = this.cluster.start("orders", Prices.class,
				"spring.jackson.deserialization.fail-on-unknown-properties=true");
		ApplicationContext newer = this.cluster.start("orders", NewerPrices.class);
		newer.getBean(ClusterEventPublisher.class).publish(new Delisted("a\nb"));
		newer.getBean(ClusterEventPublisher.class).publish(new Delisted("c"));
		newer.getBean(ClusterEventPublisher.class).publish(new NewerPriceChanged("ACME", 1, 2));
		Awaitility.await()
			.untilAsserted(() -> assertThat(received(older)).containsExactly(new PriceChanged("ACME", 1)));
		assertThat(Cluster.count(older, "events", "unknown")).isEqualTo(2);
		assertThat(output.getOut()).containsOnlyOnce("Ignoring events named 'delisted'");

		older.getBean(ClusterEventPublisher.class).publish(new PriceChanged("OLD", 3));
		Awaitility.await()
			.untilAsserted(() -> assertThat(newer.getBean(NewerPrices.class).received)
				.endsWith(new NewerPriceChanged("OLD", 3, 0)));
	}

	@Test
	void publishAfterCommitShouldSendTheEventOnlyOnceTheTransactionCommits() {
		ApplicationContext sender = this.cluster.start("orders", Prices.class);
		ApplicationContext other = this.cluster.start("orders", Prices.class);
		ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);
		List<CompletableFuture<PublishResult>> results = new ArrayList<>();
		TestTransactions.rollBack(() -> results.add(events.publishAfterCommit(new PriceChanged("rolled back", 1))));
		TestTransactions.commit(() -> {
			results.add(events.publishAfterCommit(new PriceChanged("committed", 1)));
			assertThat(received(sender)).isEmpty();
		});
		assertThat(results.get(0)).isCancelled();
		assertThat(results.get(1).join().delivered()).hasSize(1);
		Awaitility.await()
			.untilAsserted(() -> assertThat(received(other)).containsExactly(new PriceChanged("committed", 1)));
	}

	@Test
	void publishShouldThrowWithoutCallingListenersWhenAnEventCannotBeSent() {
		ApplicationContext context = this.cluster.start("orders", Prices.class);
		ClusterEventPublisher events = context.getBean(ClusterEventPublisher.class);
		assertThatIllegalArgumentException().isThrownBy(() -> events.publish("text"))
			.withMessageContaining("@ClusterEvent");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> events.publish(new PriceChanged("x".repeat(2_000_000), 1)))
			.withMessageContainingAll("price-changed", "1048576");
		assertThatIllegalArgumentException().isThrownBy(() -> events.publishAfterCommit(new Broken(1)))
			.withMessageContainingAll("broken", "JSON");
		assertThatIllegalArgumentException().isThrownBy(() -> events.register(NewerPriceChanged.class))
			.withMessageContaining("both named 'price-changed'");
		assertThat(received(context)).isEmpty();
	}

	@Test
	void eventsShouldArriveWhenTheSenderStopsRightAfterPublishing() {
		ConfigurableApplicationContext sender = this.cluster.start("orders", Prices.class);
		ApplicationContext other = this.cluster.start("orders", Prices.class);
		IntStream.range(0, 2000)
			.forEach((cents) -> sender.getBean(ClusterEventPublisher.class).publish(new PriceChanged("last", cents)));
		sender.close();
		Awaitility.await().until(() -> received(other).size() == 2000);
	}

	@Test
	void remoteListenerShouldRunInThePublishersTraceWhenTracingIsEnabled() {
		try (Tracing tracing = Tracing.newBuilder().build()) {
			ApplicationContext sender = this.cluster.start("orders", Prices.class);
			ApplicationContext other = this.cluster.start("orders", TracedPrices.class);
			BraveTracer tracer = new BraveTracer(tracing.tracer(),
					new BraveCurrentTraceContext(tracing.currentTraceContext()));
			sender.getBean(ObservationRegistry.class)
				.observationConfig()
				.observationHandler(
						new PropagatingSenderTracingObservationHandler<>(tracer, new BravePropagator(tracing)));
			other.getBean(ObservationRegistry.class)
				.observationConfig()
				.observationHandler(
						new PropagatingReceiverTracingObservationHandler<>(tracer, new BravePropagator(tracing)));

			ScopedSpan request = tracing.tracer().startScopedSpan("request");
			sender.getBean(ClusterEventPublisher.class).publish(new PriceChanged("ACME", 1));
			request.finish();
			assertThat(other.getBean(TracedPrices.class).trace).succeedsWithin(Duration.ofSeconds(10))
				.isEqualTo(request.context().traceIdString());
			assertThat(sender.getBean(MeterRegistry.class)
				.get("macula.gossip.event.publish")
				.tag("event", "price-changed")
				.timer()
				.count()).isOne();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@RequiresBeam
	void documentedElixirExampleShouldExchangeEventsWithAJavaNode(boolean hidden, @TempDir Path directory)
			throws Exception {
		String example = Pattern.compile("```elixir\\R(.*?)```", Pattern.DOTALL)
			.matcher(Files.readString(Project.ROOT.resolve("docs/events.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		ApplicationContext jvm = this.cluster.start("orders", Prices.class, "macula.gossip.distribution.cookie=shared",
				"macula.gossip.distribution.hidden=" + hidden);
		Path script = Files.writeString(directory.resolve("events.exs"), example + """
				{:ok, _} = ClusterEvents.start_link([])
				send(:macula_gossip_events, :unexpected)
				true = Node.connect(:"%s")
				ClusterEvents.publish("price-changed", %%{symbol: "BEAM", cents: 7})
				IO.gets("")
				""".formatted(Cluster.name(jvm)));
		Beam.awaitEpmd(this.cluster.epmdPort());
		try (ChildProcess elixir = new ChildProcess(
				Beam.command(this.cluster.epmdPort(), "elixir", "--name", "prices@127.0.0.1", "--cookie", "shared",
						"--erl", "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}", script.toString()))) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(received(jvm)).as(elixir::toString)
					.containsExactly(new PriceChanged("BEAM", 7)));
			Awaitility.await().until(() -> jvm.getBean(GossipClusterService.class).getTrustedNodes().size() == 2);
			assertThat(jvm.getBean(ClusterEventPublisher.class)
				.publish(new PriceChanged("JVM", 8), EventTarget.all())
				.join()
				.delivered()).containsExactly(NodeName.of("prices@127.0.0.1"));
			assertThat(elixir.awaitLine((line) -> line.contains("price-changed"))).contains("\"cents\" => 8",
					"\"symbol\" => \"JVM\"");
		}
	}

	private static List<Object> received(ApplicationContext context) {
		return List.copyOf(context.getBean(Prices.class).received);
	}

	@ClusterEvent("price-changed")
	record PriceChanged(String symbol, int cents) {
	}

	sealed interface Change {

	}

	@ClusterEvent("price-changed")
	record NewerPriceChanged(String symbol, int cents, int volume) implements Change {
	}

	@ClusterEvent("delisted")
	record Delisted(String symbol) implements Change {
	}

	@ClusterEvent("broken")
	record Broken(int value) {

		@Override
		public int value() {
			throw new IllegalStateException("no value");
		}

	}

	@EnableAutoConfiguration
	static class Prices {

		private final Queue<Object> received = new ConcurrentLinkedQueue<>();

		private final Set<String> senders = ConcurrentHashMap.newKeySet();

		@EventListener
		void changed(PriceChanged event) {
			this.received.add(event);
		}

		@EventListener
		void from(ClusterEventEnvelope<PriceChanged> envelope) {
			this.senders.add(envelope.getSender() + " " + envelope.isLocal());
		}

	}

	@EnableAutoConfiguration
	static class NewerPrices {

		private final List<Change> received = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(Change event) {
			this.received.add(event);
		}

	}

	@EnableAutoConfiguration
	static class TracedPrices {

		private final CompletableFuture<String> trace = new CompletableFuture<>();

		@EventListener(PriceChanged.class)
		void changed() {
			this.trace.complete(Tracing.currentTracer().currentSpan().context().traceIdString());
		}

	}

}
