package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the remote calls that the leader election makes in a simulation. When a follower
 * joins, leaves or is paused, the number of calls per node must not grow with the
 * cluster.
 */
class ElectionCostIT {

	private static final Duration SETTLE = Duration.ofSeconds(10);

	@ParameterizedTest
	@ValueSource(ints = { 10, 30 })
	void electionShouldMakeAtMostSevenRemoteCallsPerNodeWhenAFollowerJoins(int size) {
		SimulatedApplication application = start(size);
		assertThat(calls(application, () -> application.start(List.of(), 1))).isBetween(size, 7 * size);
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 30 })
	void electionShouldMakeAtMostThreeRemoteCallsPerNodeWhenAFollowerLeaves(int size) {
		SimulatedApplication application = start(size);
		assertThat(calls(application, application.running.get(size / 2).node::stop)).isBetween(size / 2, 3 * size);
		assertThat(application.running).hasSize(size - 1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 30 })
	void eachFollowerShouldMakeOneRemoteCallAfterAShortPause(int size) {
		SimulatedApplication application = start(size);
		assertThat(calls(application,
				() -> application.running.stream().skip(1).forEach((instance) -> instance.node.pause(25))))
			.isEqualTo(size - 1);
	}

	@Test
	void electionShouldMakeFewerThanTwoRemoteCallsPerLinkWhenTheLeaderCrashes() {
		SimulatedApplication application = start(30);
		assertThat(calls(application, () -> application.kill(application.running.get(0)))).isLessThan(29 * 28);
		assertThat(application.cluster.leaders()).hasSize(1);
		assertThat(application.history.log()).isEmpty();
	}

	@Test
	void electionShouldMakeNoRemoteCallsWhenTheClusterIsStable() {
		assertThat(calls(start(10), () -> {
		})).isZero();
	}

	private static SimulatedApplication start(int size) {
		SimulatedApplication application = new SimulatedApplication(new Random(0), 1);
		for (int i = 0; i < size; i++) {
			application.start(List.of(), 1);
			application.run((i == 0) ? 5_000 : 500);
		}
		application.run(SETTLE.toMillis());
		return application;
	}

	private static int calls(SimulatedApplication application, Runnable change) {
		application.cluster.calls = 0;
		change.run();
		application.run(SETTLE.toMillis());
		return application.cluster.calls;
	}

}
