package io.macula.gossip.contract;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.EnableGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.only;

/**
 * Tests that each bean of the public API still works when it is wrapped in a Mockito spy.
 */
@SpringBootTest(classes = SpiedBeansIT.Application.class,
		properties = { "macula.gossip.cache.names=prices", "macula.gossip.cache.direct-evictions=true",
				"macula.gossip.phoenix.pubsub=Shop.PubSub" })
@ActiveProfiles("candidate")
@DirtiesContext
@MockitoSpyBean(types = { GossipClusterService.class, Leadership.class, ClusterEventPublisher.class,
		ReactiveClusterEventPublisher.class, ClusterCaches.class, PhoenixPubSub.class, ErlangRpc.class,
		CacheManager.class })
@Tag("slow")
class SpiedBeansIT {

	@Nested
	@EnableGossip
	class WithAnElection {

		@Test
		void spiedLeadershipBeanShouldStillAcquireAndYieldLeadership(@Autowired Leadership leadership,
				@Autowired Application application) {
			Awaitility.await().during(Duration.ofSeconds(1)).until(leadership::isLeader);
			Awaitility.await().untilAsserted(() -> assertThat(application.seen()).containsExactly("granted"));
			leadership.yield();
			then(leadership).should().yield();
			Awaitility.await()
				.untilAsserted(() -> assertThat(application.seen()).containsExactly("granted", "granted"));
		}

	}

	@Nested
	@AutoConfigureTestGossip
	class OnTheTestNetwork {

		@Autowired
		private GossipTestNetwork network;

		@Autowired
		private Application application;

		@Test
		void stubbedLeadershipShouldDecideWhetherAJobRuns(@Autowired Leadership leadership) {
			this.application.job();
			willReturn(true).given(leadership).isLeader();
			this.application.job();
			assertThat(this.application.seen()).containsOnlyOnce("job");
		}

		@Test
		void publisherSpyShouldRecordOnlyCallsMadeByTheApplication(@Autowired ClusterEventPublisher events) {
			clearInvocations(events);
			this.network.join("other").publish(new Note("remote"));
			events.publish(new Note("local"));
			assertThat(this.application.seen()).contains("remote", "local");
			then(events).should(only()).publish(new Note("local"));
		}

		@Test
		void spiedReactivePublisherShouldStillPublishEvents(@Autowired ReactiveClusterEventPublisher events) {
			events.publishAfterCommit(new Note("reactive")).block();
			assertThat(this.network.publishedEvents()).contains(new Note("reactive"));
			then(events).should().publishAfterCommit(new Note("reactive"));
		}

		@Test
		void spyOnClusterCachesShouldRecordOnlyCallsMadeByTheApplication(@Autowired ClusterCaches caches) {
			UUID price = this.application.price("a");
			caches.evict("prices", "a");
			assertThat(this.application.price("a")).isNotEqualTo(price);
			then(caches).should(only()).evict("prices", "a");
		}

		@Test
		void cacheManagerSpyShouldSupportVerificationAndStubbing(@Autowired CacheManager manager) {
			clearInvocations(manager);
			manager.getCache("prices").put("b", 1);
			then(manager).should().getCache("prices");
			Cache stub = mock(Cache.class);
			given(manager.getCache("prices")).willReturn(stub);
			assertThat(manager.getCache("prices")).isSameAs(stub);
		}

		@Test
		void spiedPhoenixPubSubShouldStillBroadcastMessages(@Autowired PhoenixPubSub pubSub) {
			pubSub.broadcast("rooms", "a");
			assertThat(this.network.phoenixBroadcasts()).hasSize(1);
			then(pubSub).should().broadcast("rooms", "a");
		}

		@Test
		void spiedClusterServiceAndErlangRpcShouldStillReachARemoteNode(@Autowired GossipClusterService cluster,
				@Autowired ErlangRpc rpc) {
			GossipTestNode node = this.network.join("beam");
			node.register("rex", (message) -> ListTerm.of(TupleTerm.of(AtomTerm.of("ok"), Term.of(42))));
			assertThat(cluster.getConnected()).containsExactly(node.name());
			assertThat(rpc.call(node.name(), "Shop", "price", List.of(), Integer.class, Duration.ofMinutes(1)).join())
				.isEqualTo(42);
			then(rpc).should().call(node.name(), "Shop", "price", List.of(), Integer.class, Duration.ofMinutes(1));
		}

	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		List<String> seen() {
			return this.seen;
		}

		@EventListener(LeadershipGrantedEvent.class)
		void granted() {
			this.seen.add("granted");
		}

		@EventListener
		void noted(Note note) {
			this.seen.add(note.text());
		}

		@LeaderOnly
		void job() {
			this.seen.add("job");
		}

		@Cacheable("prices")
		UUID price(String symbol) {
			return UUID.randomUUID();
		}

	}

}
