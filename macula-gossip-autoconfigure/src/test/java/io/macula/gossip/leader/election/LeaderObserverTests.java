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
		long now = System.nanoTime();
		this.observer.poll(NODES, now);
		IntStream.range(0, 3).forEach((i) -> answer(i, i == 1));
		this.observer.poll(NODES, now + Duration.ofSeconds(1).toNanos());
	}

	@Test
	void afterAHandoverShouldNameTheSuccessor() {
		answer(2, true);
		answer(1, false);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(2));
	}

	@Test
	void whenTheLeaderStepsDownShouldForgetIt() {
		answer(1, false);
		assertThat(this.observer.leader()).isNull();
	}

	@Test
	void whenTheLeaderDoesNotRespondShouldStillAskTheOthers() {
		answer(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	@Test
	void whenTwoLeadShouldNameTheFirstByName() {
		answer(1, true);
		answer(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	private void answer(int node, boolean leading) {
		this.asked.remove(NODES.get(node)).complete(Term.of(leading));
	}

}
