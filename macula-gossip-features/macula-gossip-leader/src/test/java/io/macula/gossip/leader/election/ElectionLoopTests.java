package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.report.JobReport;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link ElectionLoop}. These cases need a specific message order, which a
 * random simulation rarely produces. The test acts as the other nodes.
 */
class ElectionLoopTests {

	private static final NodeName SELF = NodeName.of("self@host");

	private static final NodeName A = NodeName.of("a@host");

	private static final NodeName B = NodeName.of("b@host");

	private static final Duration TICK = Duration.ofMillis(100);

	private final ClusterState cluster = mock();

	private final Log logger = mock();

	private final List<String> debug = new ArrayList<>();

	/**
	 * The response that each remote node returns when it is called. A node without an
	 * entry never responds.
	 */
	private final Map<NodeName, Claim> responses = new HashMap<>();

	private final List<ElectionLoop.Call> open = new ArrayList<>();

	private ElectionLoop loop;

	private long now;

	private long version;

	@Test
	void leaderShouldStepDownImmediatelyWhenItHasTooFewVotes() {
		start(2, A);
		this.responses.put(A, claim(0, false, SELF));
		run(10);
		assertThat(this.loop.isLeader()).isTrue();
		this.loop.respond(A, claim(9, false, null).toTerm());
		assertThat(this.loop.isLeader()).isFalse();
	}

	@Test
	void nodeShouldChangeItsVoteOnlyAfterItsPreviousCandidateHasResponded() {
		start(2, A, B);
		this.responses.put(A, claim(1, false, A));
		this.responses.put(B, claim(2, false, A));
		run(10);
		assertThat(vote()).isEqualTo(A);
		this.responses.remove(A);
		this.loop.respond(A, claim(0, false, null).toTerm());
		run(5);
		assertThat(vote()).isNull();
		this.responses.put(A, claim(0, false, null));
		run(5);
		assertThat(vote()).isEqualTo(B);
	}

	@ParameterizedTest
	@CsvSource({ "false,a@host", "true," })
	void stoppingNodeShouldVoteOnlyIfTheQuorumNeedsItsVote(boolean newcomer, String candidate) {
		start(2, newcomer ? new NodeName[] { A, B } : new NodeName[] { A });
		this.responses.put(A, claim(1, false, A));
		this.loop.stop();
		run(5);
		assertThat(vote()).isEqualTo((candidate != null) ? NodeName.of(candidate) : null);
	}

	@Test
	void nodeShouldNotBecomeLeaderUntilANewlyLinkedNodeHasResponded() {
		start(1, A);
		this.responses.put(A, claim(1, true, A));
		run(10);
		given(this.cluster.isGone(A)).willReturn(true);
		link(B);
		run(5);
		assertThat(this.loop.isLeader()).isFalse();
		this.responses.put(B, claim(0, false, null));
		run(5);
		assertThat(this.loop.isLeader()).isTrue();
	}

	@Test
	void pausedLeaderShouldStepDownIfAFollowerReconnectedDuringThePause() {
		start(1, A);
		this.responses.put(A, claim(0, false, SELF));
		run(10);
		this.now += Duration.ofSeconds(2).toNanos();
		this.loop.tick();
		assertThat(this.loop.isLeadInDoubt()).isTrue();
		link(A);
		this.loop.takeCalls().forEach((call) -> this.loop.completed(call, claim(0, false, null).toTerm(), false));
		this.loop.decide();
		assertThat(this.loop.isLeader()).isFalse();
	}

	@Test
	void followerShouldRestUntilAClaimConcernsIt() {
		start(1, A, B);
		this.responses.put(A, claim(1, true, A));
		this.responses.put(B, claim(2, false, null));
		run(20);
		this.loop.respond(B, claim(2, false, A).toTerm());
		assertThat(this.loop.needsDecision()).as("after another follower's vote").isFalse();
		assertThat(this.loop.tickDelay()).isBetween(3 * TICK.toNanos(), 4 * TICK.toNanos());
		this.loop.respond(A, claim(0, true, A).toTerm());
		assertThat(this.loop.needsDecision()).as("after the leader has dropped its ticket").isTrue();
		assertThat(this.loop.tickDelay()).isEqualTo(TICK.toNanos());
	}

	@Test
	void debugLogShouldReportElectionChangesAndSkippedJobCalls() {
		start(1, A);
		this.responses.put(A, claim(1, true, A));
		run(10);
		this.loop.candidate().begin("reports.send()", this.loop.isLeader());
		given(this.cluster.isGone(A)).willReturn(true);
		link();
		run(5);
		assertThat(this.debug)
			.containsSubsequence("Voting for a@host", "The leader is a@host",
					"Skipped reports.send(), because this instance is not the leader (leader: a@host)",
					"Voting for self@host", "Took the lead", "The leader is self@host")
			.contains("Took ticket 2");
		this.debug.clear();
		run(100);
		assertThat(this.debug).isEmpty();
	}

	/**
	 * An instance logs a warning if it stops before a leader has run its start-up task.
	 * If the application had become ready, the warning suggests
	 * {@code SpringApplication.exit}. Otherwise it says that the application has never
	 * been ready.
	 */
	@ParameterizedTest
	@CsvSource({ "true,SpringApplication.exit,never been ready", "false,never been ready,SpringApplication.exit" })
	void whenAStartUpTaskNeverRanShouldWarnWithAdviceThatDependsOnReadiness(boolean wasReady, String advice,
			String other) {
		start(1);
		given(this.cluster.hasBeenReady()).willReturn(wasReady);
		this.loop.decide();
		SimulatedJob task = new SimulatedJob("migrate", SimulatedJob.Kind.START_UP, 0, 100);
		this.loop.candidate().declare(task.toJob().declaration().orElseThrow());
		this.loop.candidate().begin(task.name(), false);
		this.loop.stop();
		ArgumentCaptor<String> warning = ArgumentCaptor.forClass(String.class);
		then(this.logger).should().warn(warning.capture());
		assertThat(warning.getValue()).contains("migrate", advice).doesNotContain(other);
	}

	@ParameterizedTest
	@CsvSource({ "false,false,0", "true,false,1", "true,true,1" })
	void followerShouldWarnAboutASkippedJobOnlyIfTheLeaderWasDown(boolean down, boolean leadsMeanwhile, int warnings) {
		start(1, A);
		this.responses.put(A, claim(1, true, A));
		run(10);
		JobGate gate = new ElectionJobGate(mock(), this.loop, this.loop::isLeader);
		if (down) {
			given(this.cluster.isGone(A)).willReturn(true);
			link();
		}
		assertThat(gate.begin("orders.release()")).isFalse();
		if (leadsMeanwhile) {
			run(1);
			assertThat(this.loop.isLeader()).isTrue();
		}
		gate.dropped("orders.release()", true);
		this.loop.stop();
		then(this.logger).should(times(warnings)).warn(contains("orders.release() was skipped"));
	}

	private void start(int minimum, NodeName... others) {
		ElectionSettings settings = new ElectionSettings(true, minimum, Duration.ofMinutes(5), TICK.multipliedBy(3),
				Duration.ofSeconds(30), Duration.ofSeconds(1));
		Candidate.Listeners listeners = mock();
		given(listeners.publish(anyBoolean())).willAnswer((call) -> CompletableFuture.completedFuture(true));
		given(this.cluster.environment()).willReturn("");
		given(this.logger.isDebugEnabled()).willReturn(true);
		willAnswer((call) -> this.debug.add(call.getArgument(0))).given(this.logger).debug(any());
		this.loop = new ElectionLoop(settings, this.cluster, Audience.of("orders"),
				new Candidate(settings, listeners, this.logger, () -> this.now / 1_000_000),
				new LeaderObserver((node) -> new CompletableFuture<>()), () -> this.now);
		this.loop.start();
		link(others);
	}

	/**
	 * Replace the local node's links with a new link to each of the given nodes.
	 */
	private void link(NodeName... others) {
		List<GossipNode> nodes = Stream.concat(Stream.of(SELF), Stream.of(others))
			.map((name) -> GossipNode.builder(name)
				.application("orders")
				.connectedAt(Instant.EPOCH.plusNanos(name.equals(SELF) ? 0 : this.now))
				.build())
			.toList();
		given(this.cluster.read()).willReturn(new ClusterState.Inputs(SELF, nodes, true));
		willAnswer((call) -> List.of(others).contains(call.getArgument(0))).given(this.cluster).isConnected(any());
	}

	private void run(int ticks) {
		for (int tick = 0; tick < ticks; tick++) {
			this.now += TICK.toNanos();
			this.loop.decide();
			this.open.addAll(this.loop.takeCalls());
			this.open.removeIf((call) -> this.responses.containsKey(call.node())
					&& this.loop.completed(call, this.responses.get(call.node()).toTerm(), false));
		}
	}

	private Claim claim(long ticket, boolean leading, NodeName candidate) {
		return new Claim(++this.version, ticket, false, leading, new Vote(candidate, leading, 3, true, "", 0),
				JobReport.EMPTY, false);
	}

	private NodeName vote() {
		return this.loop.candidate().election().ownVote().candidate();
	}

}
