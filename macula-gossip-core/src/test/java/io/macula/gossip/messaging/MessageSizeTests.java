package io.macula.gossip.messaging;

import java.time.Duration;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.MessageTooLargeException;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a maximum message size that is configured above or below the default.
 */
class MessageSizeTests {

	/**
	 * Upper bound, in bytes, for the header that names a message's sender and recipient.
	 */
	private static final int HEADER_BYTES = 1024;

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	@ParameterizedTest
	@ValueSource(ints = { 64 * 1024, 20 * 1024 * 1024 })
	void messageShouldBeSentOnlyIfItIsWithinTheSizeLimit(int limit) {
		try (TestCluster cluster = new TestCluster()) {
			UnaryOperator<GossipClusterBuilder> limited = (builder) -> builder
				.links((links) -> links.setMaxMessageSize(DataSize.ofBytes(limit)));
			GossipClusterService a = cluster.linkedNode("a@127.0.0.1", limited);
			GossipClusterService b = cluster.linkedNode(B.value(), limited);
			cluster.startAndAwaitFullMesh();
			b.getMessenger().register("length", (message) -> message.body(byte[].class).length);
			GossipMessenger messenger = a.getMessenger();
			byte[] larger = new byte[limit];
			assertRefused(limit, () -> messenger.send(B, "length", larger));
			assertRefused(limit, () -> messenger.send(B, "length", larger, Duration.ofSeconds(10)));
			assertRefused(limit, () -> messenger.call(B, "length", larger, Integer.class));
			// Allow a minute for the call, because encrypting a large message is slow on
			// a busy machine
			assertThat(messenger.call(B, "length", new byte[limit - HEADER_BYTES], Integer.class, Duration.ofMinutes(1))
				.join()).as("after oversized messages were refused, a message below the limit is delivered")
				.isEqualTo(limit - HEADER_BYTES);
			assertThat(b.getMessageStatistics().dropped()).isZero();
		}
	}

	private static void assertRefused(int limit, ThrowingCallable sending) {
		assertThatExceptionOfType(MessageTooLargeException.class).isThrownBy(sending).satisfies((refusal) -> {
			assertThat(refusal.getSize()).isBetween(limit + 1L, (long) limit + HEADER_BYTES);
			assertThat(refusal.getLimit()).isEqualTo(limit);
			assertThat(refusal).hasMessageStartingWith("Message to b@127.0.0.1 is %d bytes, above the limit of %d;",
					refusal.getSize(), limit);
		});
	}

}
