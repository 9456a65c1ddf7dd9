package io.macula.gossip.contract.settings;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.settings.TestContexts.InMemory;
import io.macula.gossip.contract.settings.TestContexts.OnLoopback;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests the two annotations of the test starter with settings from production.
 */
@ExtendWith(OutputCaptureExtension.class)
class TestNetworkContractIT {

	@ParameterizedTest
	@ValueSource(classes = { OpenInMemory.class, OpenOnLoopback.class })
	void openClusterShouldCauseAWarningOnlyWithRealSockets(Class<?> test, CapturedOutput output) throws Exception {
		TestContexts.load(test, Stream.empty(),
				(context) -> assertThat(Cluster.service(context).getStatus().open()).isTrue());
		assertThat(Warnings.in(output)).filteredOn((line) -> line.contains("can join"))
			.hasSize((test == OpenOnLoopback.class) ? 1 : 0);
	}

	@Test
	void publishedLinkPortShouldBeIgnoredOnLoopback() throws Exception {
		TestContexts.load(OnLoopback.class,
				Stream.of("macula.gossip.distribution.port=9100", "macula.gossip.distribution.advertised-port=31001"),
				(context) -> assertThat(Cluster.health(context)).startsWith("UP"));
	}

	@Test
	void erlangNodeOnThisMachineShouldStillBeDialledOnLoopback(CapturedOutput output) throws Exception {
		TestContexts.load(OnLoopback.class, Stream.of("macula.gossip.erlang-nodes=absent@127.0.0.1"),
				(context) -> Awaitility.await()
					.untilAsserted(() -> assertThat(output).contains("Cannot link with absent@127.0.0.1")));
	}

	/**
	 * Heartbeat mode refuses Erlang nodes, which shows without a packet whether one is
	 * listed.
	 */
	@Test
	void remoteErlangNodeShouldBeIgnoredUnlessACustomizerListsIt(CapturedOutput output) throws Exception {
		List<String> settings = List.of("macula.gossip.connection-mode=heartbeat",
				"macula.gossip.erlang-nodes=app@192.0.2.77");
		Consumer<ApplicationContext> check = (context) -> assertThat(output)
			.containsPattern("INFO.*ignores \\[app@192.0.2.77]");
		TestContexts.load(OnLoopback.class, settings.stream(), check);
		assertThatException().isThrownBy(() -> TestContexts.load(WithAnEarlyCustomizer.class, settings.stream(), check))
			.withStackTraceContaining("erlang-nodes: It needs links");
	}

	@Test
	void nextTestShouldNotFindWhatListenersPublishWhileTheNetworkIsCleared() throws Exception {
		TestContexts.load(WithPublishingListeners.class,
				Stream.of("macula.gossip.leader.enabled=true", "macula.gossip.phoenix.pubsub=Shop.PubSub"),
				(context) -> {
					GossipTestNetwork network = context.getBean(GossipTestNetwork.class);
					network.join("billing");
					network.grantLeadership();
					network.clear();
					assertThat(context.getBean(PublishingListeners.class).calls).hasValue(2);
					assertThat(network.publishedEvents()).isEmpty();
					assertThat(network.phoenixBroadcasts()).isEmpty();
				});
	}

	@Test
	void whenAListenerFailsWhileTheNetworkIsClearedTheNextTestShouldFindNoEvent() throws Exception {
		TestContexts.load(WithFailingListener.class, Stream.of("macula.gossip.leader.enabled=true"), (context) -> {
			GossipTestNetwork network = context.getBean(GossipTestNetwork.class);
			network.grantLeadership();
			context.getBean(ClusterEventPublisher.class).publish(new Changed(1));
			assertThatException().isThrownBy(network::clear).withStackTraceContaining("on purpose");
			assertThat(network.publishedEvents()).isEmpty();
		});
	}

	static class FailingListener {

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			throw new IllegalStateException("on purpose");
		}

	}

	@Import(FailingListener.class)
	static class WithFailingListener extends InMemory {

	}

	@ClusterEvent("changed")
	record Changed(int number) {
	}

	static class PublishingListeners {

		final AtomicInteger calls = new AtomicInteger();

		@Autowired
		ClusterEventPublisher events;

		@Autowired
		PhoenixPubSub pubSub;

		@EventListener({ NodeDownEvent.class, LeadershipRevokedEvent.class })
		void changed() {
			this.events.publish(new Changed(1));
			this.pubSub.broadcast("changes", 1);
			this.calls.incrementAndGet();
		}

	}

	@Import(PublishingListeners.class)
	static class WithPublishingListeners extends InMemory {

	}

	static class EarlyCustomizer {

		@Bean
		@Order(0)
		GossipClusterBuilderCustomizer erlangNode() {
			return (builder) -> builder.erlangNodes(List.of("app@192.0.2.78"));
		}

	}

	@Import(EarlyCustomizer.class)
	static class WithAnEarlyCustomizer extends OnLoopback {

	}

	static class NoSecret {

		@Bean
		GossipClusterBuilderCustomizer noSecret() {
			return (builder) -> builder.secret(null);
		}

	}

	@Import(NoSecret.class)
	static class OpenInMemory extends InMemory {

	}

	@Import(NoSecret.class)
	static class OpenOnLoopback extends OnLoopback {

	}

}
