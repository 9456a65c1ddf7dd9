package io.macula.gossip.integration.application;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipNode;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.HandoverLog;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * Tests for caches, events and leadership when the application defines its own
 * {@link GossipClusterService} bean.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OwnServiceIT {

	private static final String CACHES = "macula.gossip.cache.names=prices";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "own-messenger=false", "own-messenger=true" })
	void followerWithACustomClusterServiceShouldReplaceALostLeader(String messenger) {
		String leader = "macula.gossip.leader.enabled=true";
		ApplicationContext other = this.cluster.start("orders", Listening.class, CACHES, leader);
		Awaitility.await().until(other.getBean(Leadership.class)::isLeader);
		ApplicationContext own = this.cluster.start("orders", Decorated.class, CACHES, leader, messenger);
		Cache prices = own.getBean(CacheManager.class).getCache("prices");
		prices.put("ACME", 1);
		other.getBean(GossipClusterService.class).stop();
		Awaitility.await().until(() -> prices.get("ACME") == null);
		Awaitility.await().until(own.getBean(Leadership.class)::isLeader);
	}

	@ParameterizedTest
	@ValueSource(strings = { "own-messenger=false", "own-messenger=true" })
	void eventPublishedBeforeTheFirstLinkShouldReachAnInstanceThatConnectsLater(String messenger) {
		ApplicationContext other = this.cluster.start("orders", Listening.class, "macula.gossip.auto-startup=false");
		CompletableFuture<PublishResult> result = this.cluster.startUnconnected("orders", Decorated.class, messenger)
			.getBean(ClusterEventPublisher.class)
			.publish(new Started(1));
		other.getBean(GossipClusterService.class).start();
		assertThat(result.join().delivered()).containsExactly(Cluster.name(other));
		assertThat(other.getBean(Listening.class).received.join()).isEqualTo(new Started(1));
	}

	@Test
	void instancesShouldAgreeOnTheLeaderEvenIfACustomServiceMutatesItsNodeList(CapturedOutput output) {
		String leader = "macula.gossip.leader.enabled=true";
		ApplicationContext own = this.cluster.start("orders", WithOneList.class, leader, HandoverLog.DEBUG);
		Awaitility.await().until(own.getBean(Leadership.class)::isLeader);
		Leadership other = this.cluster.start("orders", Listening.class, leader, HandoverLog.DEBUG)
			.getBean(Leadership.class);
		Awaitility.await().until(() -> other.getLeader().equals(Optional.of(Cluster.name(own))));
		Candidates.awaitQueued(other);
		own.getBean(Leadership.class).yield();
		Awaitility.await().until(other::isLeader);
		HandoverLog.assertReleased(output);
	}

	@Test
	void electionShouldNotAskAStoppedServiceAboutItsNodes() {
		GossipClusterService service = this.cluster
			.startUnconnected("orders", WithOneList.class, "macula.gossip.leader.enabled=true",
					"macula.gossip.auto-startup=false")
			.getBean(GossipClusterService.class);
		Awaitility.await().untilAsserted(() -> then(service).should(atLeast(20)).isRunning());
		then(service).should(never()).isConnecting();
		then(service).should(never()).isJoining();
	}

	@ClusterEvent("started")
	record Started(int number) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Listening {

		final CompletableFuture<Started> received = new CompletableFuture<>();

		@EventListener
		void started(Started event) {
			this.received.complete(event);
		}

	}

	static class WithOneList extends Listening {

		@Bean
		GossipClusterService decorator(GossipClusterBuilder builder) {
			GossipClusterService built = builder.build();
			GossipClusterService decorator = mock(GossipClusterService.class, AdditionalAnswers.delegatesTo(built));
			List<GossipNode> nodes = new CopyOnWriteArrayList<>();
			given(decorator.getTrustedNodes()).will((call) -> {
				synchronized (nodes) {
					List<GossipNode> current = built.getTrustedNodes();
					if (!nodes.equals(current)) {
						nodes.clear();
						nodes.addAll(current);
					}
				}
				return nodes;
			});
			return decorator;
		}

	}

	static class Decorated extends Listening {

		@Bean
		GossipClusterService decorator(GossipClusterBuilder builder, @Value("${own-messenger}") boolean ownMessenger) {
			GossipClusterService built = builder.build();
			GossipClusterService decorator = mock(GossipClusterService.class, AdditionalAnswers.delegatesTo(built));
			if (ownMessenger) {
				GossipMessenger messenger = mock(GossipMessenger.class,
						AdditionalAnswers.delegatesTo(built.getMessenger()));
				given(decorator.getMessenger()).willReturn(messenger);
			}
			return decorator;
		}

	}

}
