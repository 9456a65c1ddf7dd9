package io.macula.gossip.contract;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.event.EventTarget;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an instance learns of the events and evictions whose loss no sender can
 * count, and that a normal join or stop reports nothing.
 */
@ExtendWith(OutputCaptureExtension.class)
class MissedEventContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# lost, silently, connecting, reported, cleared
			shop,    true,  shop,    true,  true
			shop,    false, shop,    false, false
			shop,    true,  billing, false, false
			billing, true,  billing, true,  false
			billing, true,  shop,    false, false
			""")
	void successorOfALostWriterShouldCauseOneReport(String lost, boolean silently, String connecting, boolean reported,
			boolean cleared) {
		ApplicationContext reader = this.cluster.start(Shop.class, this.cluster::control,
				"spring.application.name=shop", "macula.gossip.cache.names=prices");
		GossipTestNetwork network = reader.getBean(GossipTestNetwork.class);
		Shop shop = reader.getBean(Shop.class);
		Cache prices = reader.getBean(CacheManager.class).getCache("prices");
		GossipTestNode writer = network.join("writer", lost, Map.of());
		network.advance(Duration.ofSeconds(2));
		if (silently) {
			writer.vanish();
		}
		else {
			writer.leave();
		}
		this.cluster.settle();
		assertThat(shop.missed).isEmpty();

		prices.get("a", () -> "old");
		network.join("successor", connecting, Map.of());
		this.cluster.settle();
		assertThat(prices.get("a") == null).as("the cache is cleared").isEqualTo(cleared);
		assertThat(shop.missed).isEqualTo(reported ? List.of(writer.name()) : List.of());

		prices.get("a", () -> "new");
		network.join("another", connecting, Map.of());
		this.cluster.settle();
		assertThat(prices.get("a")).isNotNull();
		assertThat(shop.missed).hasSize(reported ? 1 : 0);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# while it starts, target, reported
			true,  shop,    true
			true,  ,        true
			true,  billing, false
			false, shop,    false
			""")
	void joiningInstanceShouldLearnOfAnEventSinceItsStart(boolean whileStarting, String target, boolean reported,
			CapturedOutput output) {
		ApplicationContext sender = this.cluster.start(Shop.class, this.cluster::control,
				"spring.application.name=shop");
		ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);
		Runnable publish = () -> events
			.publish(new Changed("early"), (target != null) ? EventTarget.application(target) : EventTarget.all())
			.join();
		publish.run();
		// The joiner adds a batch's time in transit to the event's, so let more time pass
		this.cluster.start(Shop.class, this.cluster::control, "spring.application.name=stock");
		ApplicationContext joiner = this.cluster.start(Shop.class, (context) -> {
			this.cluster.control(context);
			if (whileStarting) {
				context.registerBean(InitializingBean.class, () -> publish::run);
			}
		}, "spring.application.name=shop");
		this.cluster.settle();
		assertThat(joiner.getBean(Shop.class).missed)
			.isEqualTo(reported ? List.of(Cluster.service(sender).getNodeName()) : List.of());
		events.publish(new Changed("late")).join();
		this.cluster.settle();
		assertThat(joiner.getBean(Shop.class).changes).containsExactly(new Changed("late"));
		assertThat(joiner.getBean(Shop.class).missed).hasSize(reported ? 1 : 0);
		assertThat(sender.getBean(Shop.class).missed).isEmpty();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void startShouldCauseOneReportHoweverManyInstancesPublish() {
		try (Cluster real = Cluster.onLoopback()) {
			List<ApplicationContext> running = Stream
				.<ApplicationContext>generate(() -> real.start(Shop.class, "spring.application.name=shop"))
				.limit(3)
				.toList();
			// A sender that is still joining would hold its event for the joiner
			Awaitility.await().until(() -> running.stream().noneMatch((each) -> Cluster.service(each).isJoining()));
			List<ClusterEventPublisher> senders = running.stream()
				.map((context) -> context.getBean(ClusterEventPublisher.class))
				.toList();
			ApplicationContext joiner = real.start(Shop.class,
					(context) -> context.registerBean(InitializingBean.class,
							() -> () -> senders.forEach((events) -> events.publish(new Changed("early")).join())),
					"spring.application.name=shop");
			Shop shop = joiner.getBean(Shop.class);
			Awaitility.await().during(Duration.ofSeconds(1)).until(() -> shop.missed.size() == 1);
			assertThat(shop.lastReport).contains(shop.missed.get(0).value(), "while this instance was starting");
		}
	}

	@ClusterEvent("changed")
	record Changed(String name) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Shop {

		final List<Changed> changes = new CopyOnWriteArrayList<>();

		final List<NodeName> missed = new CopyOnWriteArrayList<>();

		volatile String lastReport;

		@EventListener
		void changed(Changed event) {
			this.changes.add(event);
		}

		@EventListener
		void missed(ClusterEventsMissedEvent event) {
			this.lastReport = event.toString();
			this.missed.add(event.getSender());
		}

	}

}
