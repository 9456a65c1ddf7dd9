package io.macula.gossip.fault;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.service.diagnostics.AnnouncementCounters;
import io.macula.gossip.service.diagnostics.ConnectTimes;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.transport.Transport;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

/**
 * Tests for {@link GossipLoop}. A node must keep announcing itself even if the loop's
 * periodic task (its tick) runs late. Each test advances the clock and runs the ticks by
 * hand. The announcement interval is 1500 ms.
 */
class BusyLoopIT {

	private final GossipLoop.Owner owner = mock();

	private final Log logger = mock();

	private final RateLimitedLog warnings = new RateLimitedLog(this.logger, System::nanoTime);

	private final List<Runnable> ticks = new ArrayList<>();

	private final List<Integer> announcedAt = new ArrayList<>();

	private final GossipLoop loop;

	private int millis;

	BusyLoopIT() {
		TaskScheduler scheduler = mock();
		given(scheduler.getClock()).willReturn(Clock.systemUTC());
		given(scheduler.schedule(any(), any(Instant.class))).willAnswer((invocation) -> {
			this.ticks.add(invocation.getArgument(0));
			return null;
		});
		Transport transport = mock();
		given(transport.scheduler(any())).willReturn(scheduler);
		given(transport.nanoTime()).willAnswer((invocation) -> Duration.ofMillis(this.millis).toNanos());
		willAnswer((invocation) -> this.announcedAt.add(this.millis)).given(this.owner).announce();
		this.loop = new GossipLoop(TestSettings.of("230.1.1.251", null, List.of(), transport), 0,
				new Reporting(new AnnouncementCounters(), new ConnectTimes(), this.logger, this.warnings, mock(),
						mock()),
				this.owner, 0);
	}

	@Test
	void loopShouldKeepSendingAnnouncementsWhenCallbacksAreSlow() {
		start();
		willAnswer((invocation) -> this.millis += 1000).given(this.owner).up(any());
		receiveAnnouncements(6);
		assertThat(this.announcedAt).containsExactly(0, 2000, 4000, 6000);
	}

	@Test
	void receiverThreadShouldSendTheAnnouncementWhenTheSchedulerIsLate() {
		start();
		pollReceiverAt(1650);
		pollReceiverAt(1651);
		pollReceiverAt(1652);
		tick();
		this.millis = 3151;
		tick();
		assertThat(this.announcedAt).containsExactly(0, 1651, 3151);
	}

	@Test
	void whenLoopIsNotStartedShouldSendNoAnnouncement() {
		pollReceiverAt(5000);
		assertThat(this.announcedAt).isEmpty();
	}

	@Test
	void closingTheLoopShouldNotSendAnOverdueAnnouncement() {
		start();
		receiveAnnouncements(2);
		this.millis = 5000;
		this.loop.close();
		verify(this.owner, times(2)).down(any(), any());
		assertThat(this.announcedAt).containsExactly(0);
	}

	@Test
	void whenAnnouncementFailsShouldLogTheErrorWithoutStoppingTheLoop() {
		RuntimeException failure = new IllegalStateException("not today");
		willThrow(failure).given(this.owner).announce();
		start();
		verify(this.logger).error(any(), same(failure));
		assertThat(this.ticks).hasSize(2);
	}

	private void start() {
		this.loop.open();
		tick();
	}

	private void tick() {
		this.ticks.get(this.ticks.size() - 1).run();
	}

	private void pollReceiverAt(int millis) {
		this.millis = millis;
		this.loop.input(Membership::receiverPolled);
	}

	private void receiveAnnouncements(int nodes) {
		this.loop.input((membership, now) -> {
			for (int i = 1; i <= nodes; i++) {
				membership.announcementReceived(NodeName.of("n@10.0.0." + i),
						new InetSocketAddress("10.0.0." + i, 4711), 0, now);
			}
		});
	}

}
