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

	private final Map<NodeName, CompletableFuture<Term>> pendingQueries = new HashMap<>();

	private final LeaderObserver observer = new LeaderObserver(
			(node) -> this.pendingQueries.computeIfAbsent(node, (key) -> new CompletableFuture<>()));

	@BeforeEach
	void findTheLeaderAndPollAgain() {
		poll(NODES, 0);
		IntStream.range(0, 3).forEach((i) -> respond(i, i == 1));
		poll(NODES, 1000);
	}

	@Test
	void observerShouldPollOnlyTheLeaderWhileTheLeaderResponds() {
		respond(1, true);
		poll(NODES, 2000);
		assertThat(this.pendingQueries).containsOnlyKeys(NODES.get(1));
	}

	@Test
	void observerShouldPollOtherNodesImmediatelyWhenTheLeaderStepsDown() {
		respond(1, false);
		assertThat(this.observer.leader()).isNull();
		respond(2, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(2));
	}

	@Test
	void observerShouldPollOtherNodesImmediatelyWhenTheLeaderGoesDown() {
		poll(List.of(NODES.get(2)), 1900);
		respond(2, false);
		poll(List.of(NODES.get(2)), 2000);
		respond(2, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(2));
	}

	@Test
	void observerShouldPollOtherNodesWhenTheLeaderDoesNotRespond() {
		poll(NODES, 2000);
		respond(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	@Test
	void whenTwoNodesClaimLeadershipShouldReportTheFirstInNameOrder() {
		respond(1, false);
		respond(2, true);
		respond(0, true);
		assertThat(this.observer.leader()).isEqualTo(NODES.get(0));
	}

	private void poll(List<NodeName> instances, long millis) {
		this.observer.poll(instances, Duration.ofMillis(millis).toNanos());
	}

	private void respond(int node, boolean leading) {
		this.pendingQueries.remove(NODES.get(node)).complete(Term.of(leading));
	}

}
