package io.macula.gossip.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.google.protobuf.StringValue;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.routing.Rotation;
import io.macula.gossip.testing.LoopbackApplications;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.ChannelBuilderOptions;
import org.springframework.grpc.client.GrpcChannelFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@code gossip:///} targets with real gRPC clients and servers.
 */
@Tag("slow")
class GrpcIT {

	private static final String NO_WEB = "spring.main.web-application-type=none";

	private static final MethodDescriptor<StringValue, StringValue> LABEL = MethodDescriptor
		.newBuilder(ProtoUtils.marshaller(StringValue.of("")), ProtoUtils.marshaller(StringValue.of("")))
		.setType(MethodDescriptor.MethodType.UNARY)
		.setFullMethodName("Orders/Label")
		.build();

	private final LoopbackApplications instances = new LoopbackApplications();

	@AfterEach
	void close() {
		this.instances.close();
	}

	@Test
	void everyCallShouldSucceedWhenServersAreReplacedUnderLoad() {
		List<ConfigurableApplicationContext> old = List.of(server("old-0"), server("old-1"));
		Client client = this.instances.start("caller", Client.class, NO_WEB).getBean(Client.class);
		awaitLabels(client, "old-0", "old-1");
		AtomicBoolean done = new AtomicBoolean();
		CompletableFuture<List<String>> load = CompletableFuture.supplyAsync(() -> Stream.generate(() -> {
			LockSupport.parkNanos(1_000_000);
			return client.call();
		}).limit(100_000).takeWhile((label) -> !done.get()).toList());
		try {
			for (int i = 0; i < old.size(); i++) {
				String label = "new-" + i;
				server(label);
				Awaitility.await().until(() -> client.call().equals(label));
				old.get(i).close();
			}
			awaitLabels(client, "new-0", "new-1");
		}
		finally {
			done.set(true);
		}
		assertThat(load.join()).as("the client keeps calling until the last server has been replaced")
			.hasSizeBetween(100, 99_999);
		assertThat(Set.copyOf(load.join())).containsOnly("old-0", "old-1", "new-0", "new-1");
	}

	@Test
	void callShouldFailWithAnErrorThatNamesTheServiceIfNoInstanceIsReady() {
		Client client = this.instances.start("caller", Client.class, NO_WEB).getBean(Client.class);
		assertThat(client.call()).contains("UNAVAILABLE", "orders");
		Rotation rotation = server("a").getBean(Rotation.class);
		awaitLabels(client, "a");
		rotation.set(Rotation.Reason.PAUSED, true);
		awaitLabels(client, "UNAVAILABLE: The cluster has no ready instance of 'orders' with a gRPC server");
		rotation.set(Rotation.Reason.PAUSED, false);
		server("b").getBean(GossipClusterService.class).updateMetadata(Map.of());
		awaitLabels(client, "a", "b");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void clientShouldBackOffBetweenLookUpsWhileTheOnlyServerIsUnavailable(CapturedOutput output) {
		ConfigurableApplicationContext server = server("a");
		ConfigurableApplicationContext caller = this.instances.start("caller", Client.class, NO_WEB);
		Awaitility.await().until(() -> !caller.getBean(GossipClusterService.class).isJoining());
		awaitLabels(caller.getBean(Client.class), "a");
		// Mark the server as not ready instead of closing it. Closing its context would
		// remove the java.util.logging bridge, through which this test captures gRPC's
		// warnings.
		server.getBean(Rotation.class).set(Rotation.Reason.PAUSED, true);
		List<OffsetDateTime> warnings = Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> output.getOut()
				.lines()
				.filter((line) -> line.contains("Failed to resolve name"))
				.map((line) -> OffsetDateTime.parse(line.split(" ")[0]))
				.toList(), (times) -> times.size() >= 5);
		// gRPC must back off between retries. It logs the first two warnings together.
		// The next three follow after at least 0.8 s, 1.3 s and 2 s. A slow machine only
		// lengthens these delays.
		assertThat(Duration.between(warnings.get(0), warnings.get(4))).isGreaterThan(Duration.ofSeconds(2));
		awaitLabels(caller.getBean(Client.class),
				"UNAVAILABLE: The cluster has no ready instance of 'orders' with a gRPC server");
	}

	@Test
	void changingTheHostPropertyAfterStartUpShouldNotChangeThePublishedHost() {
		ConfigurableApplicationContext server = server("a");
		GossipClusterService cluster = server.getBean(GossipClusterService.class);
		Map<String, String> started = cluster.getMetadata();
		server.getBean(GossipProperties.class).getDiscovery().setHost("127.0.0.9");
		cluster.refreshMetadata();
		assertThat(cluster.getMetadata()).containsKey(ServiceMetadata.GRPC_PORT).isEqualTo(started);
	}

	@Test
	void clientShouldResolveTargetsInItsOwnClusterWhenTwoClustersShareAJvm() {
		server("here");
		try (LoopbackApplications others = new LoopbackApplications()) {
			others.start("orders", Server.class, NO_WEB, "label=there");
			Client other = others.start("caller", Client.class, NO_WEB).getBean(Client.class);
			for (int start = 0; start < 2; start++) {
				try (ConfigurableApplicationContext caller = this.instances.start("caller", EagerClient.class,
						NO_WEB)) {
					assertThat(caller.getBean(EagerClient.class).first).isEqualTo("here");
				}
				awaitLabels(other, "there");
			}
		}
	}

	@Test
	void channelShouldKeepItsServiceConfigWhenTheOnlyServerRestarts() {
		ConfigurableApplicationContext old = server("old");
		ConfigurableApplicationContext caller = this.instances.start("caller", Client.class, NO_WEB);
		Awaitility.await().until(() -> !caller.getBean(GossipClusterService.class).isJoining());
		Channel channel = waitingForReady(caller);
		Queue<Future<StringValue>> calls = new ConcurrentLinkedQueue<>();
		ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
		try {
			load.scheduleWithFixedDelay(() -> calls
				.add(ClientCalls.futureUnaryCall(channel.newCall(LABEL, CallOptions.DEFAULT), StringValue.of(""))), 0,
					1, TimeUnit.MILLISECONDS);
			Awaitility.await().until(() -> calls.stream().anyMatch(Future::isDone));
			old.close();
			server("new");
		}
		finally {
			load.shutdown();
		}
		assertThat(List.copyOf(calls)).extracting((call) -> call.get().getValue()).containsOnly("old", "new");
	}

	@Test
	void soleInstanceShouldReceiveItsOwnCallsOnlyWhileItIsReady() {
		ConfigurableApplicationContext server = server("self");
		Client client = new Client(server.getBean(GrpcChannelFactory.class));
		awaitLabels(client, "self");
		server.getBean(Rotation.class).set(Rotation.Reason.PAUSED, true);
		Awaitility.await().until(() -> client.call().contains("no ready instance"));
		Future<StringValue> waiting = ClientCalls
			.futureUnaryCall(waitingForReady(server).newCall(LABEL, CallOptions.DEFAULT), StringValue.of(""));
		Awaitility.await().during(Duration.ofMillis(500)).until(() -> !waiting.isDone());
		server.getBean(Rotation.class).set(Rotation.Reason.PAUSED, false);
		assertThat(waiting).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(StringValue.of("self"));
	}

	@Test
	void whenAServersHostNameDoesNotResolveYetShouldRetryTheLookUp() throws IOException {
		Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
		String known = Files.readString(hosts);
		server("early");
		this.instances.start("orders", Server.class, NO_WEB, "label=late", "macula.gossip.discovery.host=late.test");
		ConfigurableApplicationContext caller = this.instances.start("caller", Client.class, NO_WEB);
		Awaitility.await().until(() -> !caller.getBean(GossipClusterService.class).isJoining());
		awaitLabels(caller.getBean(Client.class), "early");
		try {
			Files.writeString(hosts, known + "127.0.0.1 late.test\n");
			awaitLabels(caller.getBean(Client.class), "early", "late");
		}
		finally {
			Files.writeString(hosts, known);
		}
	}

	@Test
	void errorShouldSuggestThreeSlashesWhenTheTargetUriHasOnlyTwo() {
		GrpcChannelFactory channels = this.instances.start("caller", Client.class, NO_WEB)
			.getBean(GrpcChannelFactory.class);
		assertThatIllegalArgumentException().isThrownBy(() -> channels.createChannel("gossip://orders"))
			.withMessageContaining("three slashes");
	}

	private ConfigurableApplicationContext server(String label) {
		return this.instances.start("orders", Server.class, NO_WEB, "label=" + label);
	}

	private static Channel waitingForReady(ApplicationContext caller) {
		return caller.getBean(GrpcChannelFactory.class)
			.createChannel("orders", ChannelBuilderOptions.defaults()
				.withCustomizer((target, builder) -> builder.defaultServiceConfig(
						Map.of("methodConfig", List.of(Map.of("name", List.of(Map.of()), "waitForReady", true))))));
	}

	private static void awaitLabels(Client client, String... labels) {
		// The resolver must notify gRPC as soon as the available servers change. Keep the
		// timeout short, or the test could pass merely because gRPC repeated the look-up
		// by itself.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.pollInterval(Duration.ofMillis(100))
			.untilAsserted(() -> assertThat(Stream.generate(client::call).limit(20)).containsOnly(labels));
	}

	@EnableAutoConfiguration
	static class Server {

		@Bean
		BindableService orders(@Value("${label}") String label) {
			return () -> ServerServiceDefinition.builder("Orders")
				.addMethod(LABEL, ServerCalls.asyncUnaryCall((request, response) -> {
					response.onNext(StringValue.of(label));
					response.onCompleted();
				}))
				.build();
		}

	}

	@EnableAutoConfiguration
	static class Client {

		private final Channel channel;

		Client(GrpcChannelFactory channels) {
			this.channel = channels.createChannel("orders",
					ChannelBuilderOptions.defaults().withCustomizer((target, builder) -> builder.disableRetry()));
		}

		final String call() {
			try {
				return ClientCalls
					.blockingUnaryCall(this.channel, LABEL, CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS),
							StringValue.of(""))
					.getValue();
			}
			catch (StatusRuntimeException ex) {
				return ex.getMessage();
			}
		}

	}

	static class EagerClient extends Client {

		final String first = call();

		EagerClient(GrpcChannelFactory channels) {
			super(channels);
		}

	}

}
