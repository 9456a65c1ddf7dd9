package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.JobState;
import io.macula.gossip.testing.HandoverLog;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.impl.NoOpLog;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class HandoverTests {

	private static final NodeName SUCCESSOR = NodeName.of("b@host");

	@Test
	void leaderShouldReleaseTheLeadAtOnceButStayUntilItsJobEnds() {
		JobState jobs = new JobState(() -> 0);
		Election election = new Election(NodeName.of("a@host"), "",
				new ElectionSettings(true, 1, Duration.ZERO, Duration.ZERO, Duration.ofHours(1), Duration.ofHours(1)),
				jobs, new ElectionLog(new NoOpLog()), 0);
		election.step(true, false, false, false, 0);
		election.follow(Map.of(SUCCESSOR, "link"), 0);
		election.step(true, false, false, false, 0);
		election.received(SUCCESSOR,
				new Claim(1, 0, false, false, new Vote(null, false, 1, true, "", 0), JobReport.EMPTY, false));
		jobs.begin("export");
		election.dropTicket();
		Handover handover = new Handover(election, 0, CompletableFuture.completedFuture(true));
		Candidate.Listeners events = mock();
		assertThat(handover.tryEnd(events, jobs, new NoOpLog(), 1)).isFalse();
		assertThat(election.claim().leading()).isFalse();
		jobs.end("export");
		assertThat(handover.tryEnd(events, jobs, new NoOpLog(), 2)).isTrue();
		assertThat(election.claim().leading()).isFalse();
	}

	@Test
	void timeoutShouldBeLoggedEvenIfNoListenerIsRunning() {
		Log logger = mock();
		Handover handover = new Handover(mock(), 0, new CompletableFuture<>());
		assertThat(handover.tryEnd(mock(), new JobState(() -> 0), logger, JobState.HANDOVER_TIMEOUT.toNanos()))
			.isTrue();
		then(logger).should().debug(HandoverLog.TIMED_OUT);
	}

}
