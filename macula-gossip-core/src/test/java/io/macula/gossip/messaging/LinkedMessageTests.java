package io.macula.gossip.messaging;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for messages and calls between two linked JVM nodes.
 */
@Timeout(60)
class LinkedMessageTests {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final GossipClusterService a = this.cluster.linkedNode("a@127.0.0.1",
			(builder) -> builder.listener(this.recorder));

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void handlersShouldStillAnswerRemoteCallsAfterTheirNodeRestarts() throws Exception {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1");
		b.getMessenger().register("double", (message) -> 2 * (Integer) message.body());
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B));
		assertThat(call(21)).isEqualTo(42);
		b.stop();
		await().until(() -> this.a.getConnected().isEmpty());
		assertThat(this.a.getMessenger().call(B, "double", 1, Duration.ofSeconds(5))).isCompletedExceptionally();
		b.start();
		await().until(() -> this.a.getConnected().contains(B));
		assertThat(call(4)).isEqualTo(8);
		assertThatIllegalArgumentException().isThrownBy(() -> b.getMessenger().register("double", (message) -> null))
			.withMessageContainingAll("'double'", "already registered");
	}

	@Test
	void differentHandlersShouldRunConcurrently() throws Exception {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1");
		CountDownLatch allAreCalled = new CountDownLatch(20);
		for (int i = 0; i < 20; i++) {
			b.getMessenger().register("h" + i, (message) -> {
				allAreCalled.countDown();
				return allAreCalled.await(20, TimeUnit.SECONDS);
			});
		}
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B));
		List<CompletableFuture<Object>> answers = IntStream.range(0, 20)
			.mapToObj((i) -> this.a.getMessenger().call(B, "h" + i, null, Duration.ofSeconds(30)))
			.toList();
		assertThat(answers).allSatisfy((answer) -> assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo(true));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenMailboxIsFullShouldCountAndLogDroppedMessages(CapturedOutput output) {
		GossipClusterService b = this.cluster.linkedNode("b@127.0.0.1");
		CountDownLatch begun = new CountDownLatch(1);
		CountDownLatch end = new CountDownLatch(1);
		b.getMessenger().register("slow", (message) -> {
			begun.countDown();
			return end.await(30, TimeUnit.SECONDS);
		});
		this.a.start();
		b.start();
		await().until(() -> this.a.getConnected().contains(B));
		this.a.getMessenger().send(B, "slow", "first");
		await().until(() -> begun.getCount() == 0);
		for (int i = 0; i < 1100; i++) {
			this.a.getMessenger().send(B, "slow", i);
		}
		await().until(() -> b.getMessageStatistics().dropped() == 100);
		end.countDown();
		await().until(() -> output.toString().contains("100 messages were dropped"));
		assertThat(output).containsOnlyOnce("Dropping messages to 'slow' from a@127.0.0.1");
		assertThat(this.a.getMessageStatistics().dropped()).isZero();
	}

	private Object call(int number) throws Exception {
		return this.a.getMessenger().call(B, "double", number, Duration.ofSeconds(5)).get(10, TimeUnit.SECONDS);
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

}
