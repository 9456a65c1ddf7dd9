package io.macula.gossip.beam;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.beam.PhoenixPubSubIT.Listeners;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.transport.Transport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@code macula.gossip.erlang-nodes}, with Elixir nodes that do not announce
 * themselves.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
class ErlangNodesIT {

	private static final NodeName SECOND = NodeName.of("second@127.0.0.1");

	private static final NodeName THIRD = NodeName.of("third@127.0.0.1");

	private static final String START_PUBSUB = "PubSubs.start_scope(); PubSubs.start(MyApp.PubSub, 1)";

	private final ElixirCluster cluster = new ElixirCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "shop@127.0.0.1", "shop@localhost" })
	void jvmShouldLinkWithEveryNodeInTheClusterOfAConfiguredErlangNode(String name) throws Exception {
		ApplicationContext jvm = start("macula.gossip.erlang-nodes=" + name);
		this.cluster.startElixir();
		awaitLinks(jvm, ElixirCluster.ELIXIR);
		ElixirNode second = this.cluster.startElixir(SECOND);
		second.eval("Node.connect(:\"shop@127.0.0.1\")");
		awaitLinks(jvm, ElixirCluster.ELIXIR, SECOND);
		this.cluster.killElixir();
		this.cluster.startElixir(THIRD).eval("Node.connect(:\"second@127.0.0.1\")");
		awaitLinks(jvm, SECOND, THIRD);
		this.cluster.startElixir();
		awaitLinks(jvm, ElixirCluster.ELIXIR, SECOND, THIRD);
	}

	/**
	 * The JVM lists the Elixir node as {@code shop@127.0.0.1} in
	 * {@code macula.gossip.erlang-nodes}, but the Elixir node calls itself
	 * {@code shop@127.0.0.2}.
	 */
	@Test
	void whenErlangNodeNameDiffersFromTheConfiguredNameShouldStayLinked(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext jvm = start("macula.gossip.erlang-nodes=shop@127.0.0.1");
		List<Object> downs = new CopyOnWriteArrayList<>();
		NodeName realName = NodeName.of("shop@127.0.0.2");
		this.cluster.startElixir(realName).await("Node.connect(:\"a@127.0.0.1\")", "true");
		awaitLinks(jvm, realName);
		jvm.addApplicationListener((event) -> {
			if (event instanceof NodeDownEvent) {
				downs.add(event);
			}
		});
		Awaitility.await().during(Duration.ofSeconds(6)).until(downs::isEmpty);
		assertThat(output).doesNotContain("Cannot link");
	}

	@Test
	void shouldWarnOnlyIfNodeIsUnreachableOverBothIpv4AndIpv6(CapturedOutput output) throws Exception {
		ApplicationContext jvm = this.cluster.start("a", DualStack.class,
				"macula.gossip.erlang-nodes=shop@localhost,absent@localhost");
		this.cluster.startElixir();
		awaitLinks(jvm, ElixirCluster.ELIXIR);
		jvm.getBean(DualStack.class).skipped.set(Duration.ofMinutes(2).toNanos());
		Awaitility.await().until(() -> output.getOut().contains("Cannot link with absent@::1"));
		assertThat(output).doesNotContain("Cannot link with shop");
	}

	@Test
	void jvmShouldWarnWhenItIsNotLinkedToEveryElixirNode(CapturedOutput output) throws Exception {
		ApplicationContext jvm = start();
		assertThat(PhoenixPubSubIT.warnings(jvm)).singleElement().asString().contains("no Elixir node is linked");
		this.cluster.startElixir();
		this.cluster.eval(START_PUBSUB);
		this.cluster.startElixir(SECOND).eval(START_PUBSUB + "; Node.connect(:\"shop@127.0.0.1\")");
		this.cluster.connect(jvm);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output).contains("MyApp.PubSub also runs on [second@127.0.0.1]"));
		assertThat(PhoenixPubSubIT.warnings(jvm)).singleElement().asString().contains("erlang-nodes");
	}

	@Test
	void whenAnErlangNodeNameIsInvalidShouldFailAtStartUp() {
		assertThatException().isThrownBy(() -> start("macula.gossip.erlang-nodes=shop"))
			.withStackTraceContaining("'shop' is not a node name");
	}

	private ConfigurableApplicationContext start(String... properties) {
		return this.cluster.start("a", Listeners.class, properties);
	}

	private static void awaitLinks(ApplicationContext jvm, NodeName... nodes) {
		GossipClusterService service = jvm.getBean(GossipClusterService.class);
		Awaitility.await().untilAsserted(() -> assertThat(service.getConnected()).containsExactlyInAnyOrder(nodes));
	}

	@EnableAutoConfiguration
	static class DualStack {

		private final AtomicLong skipped = new AtomicLong();

		@Bean
		GossipClusterBuilderCustomizer dualStack() throws UnknownHostException {
			Transport transport = mock(Transport.class, AdditionalAnswers.delegatesTo(Transport.sockets()));
			given(transport.lookUp("localhost"))
				.willReturn(new InetAddress[] { IpLiteral.parse("127.0.0.1"), IpLiteral.parse("::1") });
			given(transport.nanoTime()).will((call) -> System.nanoTime() + this.skipped.get());
			return (builder) -> builder.transport(transport);
		}

	}

}
