package io.macula.gossip.cluster;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.CallException;
import io.macula.gossip.Encryption;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Stopwatch;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for stopping a node: how long it takes, what it releases, and what other nodes
 * report.
 */
@Timeout(60)
class StopTests {

	private static final Duration MAX_STOP_TIME = Duration.ofSeconds(1);

	private static final int MEGABYTE = 1024 * 1024;

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private GossipClusterService a;

	private GossipClusterService b;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	/**
	 * Return the encryption settings to test, each with a response size. The test uses a
	 * smaller response with encryption, because a stopping node has only 0.5 s to send
	 * it. A busy machine cannot encrypt a megabyte in that time.
	 */
	static List<Arguments> responses() {
		return List.of(Arguments.of(Encryption.OFF, MEGABYTE), Arguments.of(Encryption.REQUIRED, 32 * 1024));
	}

	@ParameterizedTest
	@MethodSource("responses")
	void stopShouldFinishRunningCallsAndRejectQueuedCalls(Encryption encryption, int responseSize) throws Exception {
		startLinkedNodes(encryption);
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch handlerReleased = new CountDownLatch(1);
		this.b.getMessenger().register("server", (message) -> {
			begun.countDown();
			handlerReleased.await();
			return new byte[responseSize];
		});
		CompletableFuture<byte[]> first = call("server", 1, byte[].class);
		CompletableFuture<byte[]> second = call("server", 2, byte[].class);
		begun.await();
		this.b.getMessenger().register("later", (message) -> null);
		call("later", null, Object.class).join();
		Thread stop = new Thread(this.b::stop);
		stop.start();
		Awaitility.await("stop() waits for the running handler")
			.until(() -> stop.getState() == Thread.State.TIMED_WAITING);
		handlerReleased.countDown();
		assertThat(first.get(10, TimeUnit.SECONDS)).hasSize(responseSize);
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> second.get(10, TimeUnit.SECONDS))
			.havingCause()
			.isInstanceOfSatisfying(CallException.class,
					(ex) -> assertThat(ex.getReason()).isEqualTo(CallException.Reason.PROCESS_ENDED))
			.withMessageEndingWith("exited: shutdown");
		stop.join();
		this.b.start();
		Awaitility.await("the restarted node is linked again").until(() -> this.a.getConnected().contains(B));
		assertThat(call("server", 3, byte[].class).get(10, TimeUnit.SECONDS)).hasSize(responseSize);
	}

	@ParameterizedTest
	@MethodSource("responses")
	void runningCallShouldGetAResponseWhenTheCalledNodeStopsUnderLoad(Encryption encryption, int responseSize)
			throws Exception {
		startLinkedNodes(encryption);
		Semaphore begun = new Semaphore(0);
		Semaphore handlerReleased = new Semaphore(0);
		this.b.getMessenger().register("sink", (message) -> null);
		this.b.getMessenger().register("server", (message) -> {
			begun.release();
			handlerReleased.acquire();
			return new byte[responseSize];
		});
		AtomicBoolean finished = new AtomicBoolean();
		AtomicBoolean flooding = new AtomicBoolean();
		AtomicInteger sent = new AtomicInteger();
		Thread sender = new Thread(() -> {
			byte[] message = new byte[1 << 16];
			while (!finished.get()) {
				if (flooding.get() && this.a.getMessenger().send(B, "sink", message)) {
					sent.incrementAndGet();
				}
				else {
					LockSupport.parkNanos(1_000_000);
				}
			}
		});
		sender.start();
		try {
			for (int round = 0; round < 5; round++) {
				CompletableFuture<byte[]> call = call("server", round, byte[].class);
				Awaitility.await("the handler receives the call").until(() -> begun.tryAcquire() || call.isDone());
				// Start the background traffic only after the handler has received the
				// call. On a busy machine, the call would otherwise time out behind that
				// traffic.
				sent.set(0);
				flooding.set(true);
				Awaitility.await("the background thread has sent more than 10 messages").until(() -> sent.get() > 10);
				Thread stop = new Thread(this.b::stop);
				stop.start();
				Awaitility.await("stop() waits for the running handler")
					.until(() -> stop.getState() == Thread.State.TIMED_WAITING);
				handlerReleased.release();
				assertThat(call.get(10, TimeUnit.SECONDS)).hasSize(responseSize);
				stop.join();
				flooding.set(false);
				Awaitility.await("the stopped node is detected as down")
					.until(() -> !this.a.getConnected().contains(B));
				this.b.start();
				Awaitility.await("the restarted node is linked again").until(() -> this.a.getConnected().contains(B));
			}
		}
		finally {
			finished.set(true);
			handlerReleased.release();
			sender.join();
		}
	}

	@Test
	@Tag("slow")
	@Tag("alone")
	void stoppingNodeShouldDeliverALargeEncryptedResponse() throws Exception {
		stopShouldFinishRunningCallsAndRejectQueuedCalls(Encryption.REQUIRED, MEGABYTE);
	}

	@Test
	@Tag("slow")
	@Tag("alone")
	void stoppingNodeShouldDeliverALargeEncryptedResponseUnderLoad() throws Exception {
		runningCallShouldGetAResponseWhenTheCalledNodeStopsUnderLoad(Encryption.REQUIRED, MEGABYTE);
	}

	/**
	 * The local node stops while it is trying to connect to two remote nodes. The first
	 * remote node accepts the connection but never replies. The second remote node has a
	 * full accept backlog.
	 */
	@Test
	@Tag("slow")
	void whenConnectionAttemptsHangShouldStopWithinASecondAndReleaseResources() throws Exception {
		List<Socket> backlog = new ArrayList<>();
		try (WireScript script = new WireScript(this.cluster.epmdPort());
				DatagramChannel sender = Loopback.openSender();
				ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
				ServerSocket full = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			GossipClusterService node = node("stopping");
			node.start();
			Awaitility.await().until(() -> node.getAnnouncementCount(AnnouncementResult.SENT) > 0);
			fillBacklog(full, backlog);
			script.register("silent", silent.getLocalPort());
			script.register("full", full.getLocalPort());
			for (String name : List.of("silent", "full")) {
				Loopback.send(sender, this.cluster.port(),
						("MACULA_GOSSIP:" + name + "@127.0.0.1").getBytes(StandardCharsets.UTF_8));
			}
			Socket dialled = silent.accept();
			Awaitility.await().until(() -> threads("gossip-dial-stopping").size() == 2);

			Stopwatch stop = Stopwatch.start();
			long begun = System.nanoTime();
			node.stop();
			stop.printElapsed("Stopped during connects");
			assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(MAX_STOP_TIME);
			assertThat(this.recorder.events).containsExactlyInAnyOrder("NodeDiscoveredEvent silent@127.0.0.1",
					"NodeDiscoveredEvent full@127.0.0.1");
			// stop() resets the outgoing connection, whether or not its handshake has
			// begun
			dialled.setSoTimeout((int) MAX_STOP_TIME.toMillis());
			assertThatExceptionOfType(SocketException.class).isThrownBy(() -> dialled.getInputStream().readAllBytes())
				.withMessage("Connection reset");
			Awaitility.await().atMost(MAX_STOP_TIME).untilAsserted(() -> assertThat(threads("stopping@")).isEmpty());
			node.start();
			assertThat(node.isRunning()).isTrue();
		}
		finally {
			for (Socket socket : backlog) {
				socket.close();
			}
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void stoppingTheNodeThatRunsEpmdShouldNotCauseConnectionWarnings(CapturedOutput output) throws Exception {
		try (WireScript script = new WireScript(this.cluster.epmdPort())) {
			GossipClusterService serving = node("serving");
			GossipClusterService other = node("other");
			serving.start();
			Awaitility.await().until(() -> script.isRegistered("serving"));
			other.start();
			Awaitility.await().until(() -> script.isRegistered("other"));
			serving.stop();
			Awaitility.await().until(() -> script.isRegistered("other"));
			long sent = other.getAnnouncementCount(AnnouncementResult.SENT);
			Awaitility.await().until(() -> other.getAnnouncementCount(AnnouncementResult.SENT) > sent + 3);
			assertThat(output).contains("Cluster 'default'").doesNotContain("cannot connect");
		}
	}

	/**
	 * Use the default announcement interval. With the fixture's short interval, the
	 * caller could detect the stopping node as down before the response arrives.
	 */
	private void startLinkedNodes(Encryption encryption) {
		UnaryOperator<GossipClusterBuilder> settings = (builder) -> builder.interval(Duration.ofMillis(1500))
			.links((links) -> links.setEncryption(encryption));
		this.a = this.cluster.linkedNode("a@127.0.0.1", settings);
		this.b = this.cluster.linkedNode(B.value(), settings);
		this.cluster.startAndAwaitFullMesh();
	}

	private <T> CompletableFuture<T> call(String process, Object request, Class<T> type) {
		return this.a.getMessenger().call(B, process, request, type, Duration.ofSeconds(10));
	}

	private GossipClusterService node(String name) {
		return this.cluster.linkedNode(name + "@127.0.0.1",
				(builder) -> builder.listener(this.recorder).links((links) -> {
					links.setCookie(CookieChoice.OPEN_CLUSTER);
					links.setConnectTimeout(Duration.ofMinutes(1));
				}));
	}

	/**
	 * Fill the accept backlog of a server socket, so that further connection attempts
	 * hang.
	 */
	private static void fillBacklog(ServerSocket full, List<Socket> backlog) throws Exception {
		for (int i = 0; i < 4; i++) {
			Socket socket = new Socket();
			backlog.add(socket);
			try {
				socket.connect(new InetSocketAddress(full.getInetAddress(), full.getLocalPort()), 200);
			}
			catch (SocketTimeoutException ex) {
				return;
			}
		}
		throw new AssertionError("The operating system accepted more connections than the backlog allows");
	}

	private static List<String> threads(String part) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.map(Thread::getName)
			.filter((name) -> name.contains(part))
			.toList();
	}

}
