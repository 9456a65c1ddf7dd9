package io.macula.gossip.broadcast.send;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Joining}. The link that ends joining comes at each of the questions
 * that it asks the service, in turn.
 */
class JoiningTests {

	private static final GossipNode EARLY = GossipNode.builder(NodeName.of("early@127.0.0.1")).build();

	private static final GossipNode LATE = GossipNode.builder(NodeName.of("late@127.0.0.1")).build();

	private final GossipClusterService cluster = mock(GossipClusterService.class);

	private final AtomicInteger questions = new AtomicInteger();

	static IntStream questions() {
		return IntStream.rangeClosed(1, 8);
	}

	@ParameterizedTest
	@MethodSource("questions")
	void receiptShouldNameTheOnlyNode(int question) {
		linkAt(question, List.of(), List.of(LATE));
		assertThat(publish().delivered()).containsExactly(LATE.name());
	}

	@ParameterizedTest
	@MethodSource("questions")
	void receiptShouldNameTheLastOfTwoNodes(int question) {
		linkAt(question, List.of(EARLY), List.of(EARLY, LATE));
		assertThat(publish().delivered()).containsExactly(EARLY.name(), LATE.name());
	}

	private void linkAt(int question, List<GossipNode> before, List<GossipNode> after) {
		given(this.cluster.isJoining()).will((call) -> this.questions.incrementAndGet() < question);
		given(this.cluster.isConnecting()).will((call) -> this.questions.incrementAndGet() < question);
		given(this.cluster.getTrustedNodes()).will((call) -> (this.questions.get() < question) ? before : after);
	}

	private Receipt publish() {
		ChannelTimer timer = mock(ChannelTimer.class);
		given(timer.schedule(any(), anyLong())).will((call) -> CompletableFuture.runAsync(call.getArgument(0)) != null);
		Destinations destinations = new Destinations(FeatureNode.of(this.cluster), JoiningTests::confirming, false,
				mock(Runnable.class));
		Joining joining = new Joining(FeatureNode.of(this.cluster), destinations, timer, mock(Runnable.class));
		Receipt receipt = new Receipt(new Statistics());
		destinations.offer(mock(PackedItem.class), Audience.ALL, receipt, joining.hold());
		joining.held();
		assertThat(receipt.seal()).succeedsWithin(Duration.ofSeconds(20));
		return receipt;
	}

	private static Outbox confirming(NodeName node) {
		Outbox outbox = mock(Outbox.class);
		given(outbox.offer(any(), any())).will((call) -> {
			call.<Receipt>getArgument(1).record(node, true);
			return true;
		});
		return outbox;
	}

}
