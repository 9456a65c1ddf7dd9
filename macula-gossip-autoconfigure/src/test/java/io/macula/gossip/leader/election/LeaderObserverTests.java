package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderObserver}.
 */
class LeaderObserverTests {

	private static final List<NodeName> NODES = List.of(NodeName.of("a@host"), NodeName.of("b@host"),
			NodeName.of("c@host"));

	private final Map<NodeName, CompletableFuture<Term>> asked = new HashMap<>();

	private final LeaderObserver observer = new LeaderObserver(
			(node) -> this.asked.computeIfAbsent(node, (key) -> new CompletableFuture<>()));

	@BeforeEach
	void findTheLeaderAndPollAgain() {
		poll(NODES, 0);
		IntStream.range(0, 3).forEach((i) -> answer(i, i == 1));
		poll(NODES, 1000);
	}

	@Test
	void whileTheLeaderRespondsShouldAskNoOther() {
		answer(1, true);
		poll(NODES, 2000);
		assertThat(this.asked).containsOnlyKeys(NODES.get(1));
	}

	@Test
	void whenTheLeaderStepsDownShouldForgetItAndAskTheOthersAtOnce() {
		answer(1, false);
		assertThat(this.observer.leader()).isNull();
		answer(2, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(2));
	}

	@Test
	void whenTheLeaderIsDownShouldAskTheOthersAtOnceAndAgainAtTheUsualTime() {
		poll(List.of(NODES.get(2)), 1900);
		answer(2, false);
		poll(List.of(NODES.get(2)), 2000);
		answer(2, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(2));
	}

	@Test
	void whenTheLeaderDoesNotRespondShouldAskTheOthers() {
		poll(NODES, 2000);
		answer(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	@Test
	void whenTwoLeadShouldNameTheFirstByName() {
		answer(1, false);
		answer(2, true);
		answer(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	private void poll(List<NodeName> instances, long millis) {
		this.observer.poll(instances, Duration.ofMillis(millis).toNanos());
	}

	private void answer(int node, boolean leading) {
		this.asked.remove(NODES.get(node)).complete(Term.of(leading));
	}

}
