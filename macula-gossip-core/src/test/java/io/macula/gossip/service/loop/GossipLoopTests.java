package io.macula.gossip.service.loop;

import java.time.Duration;

import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.AnnouncementCounters;
import io.macula.gossip.service.diagnostics.ConnectTimes;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

/**
 * Tests for {@link GossipLoop}. The first regular announcement is scheduled an hour
 * ahead, so any announcement during a test was requested explicitly.
 */
class GossipLoopTests {

	private static final int LIMIT_MILLIS = 10_000;

	private static final Log logger = LogFactory.getLog(GossipLoopTests.class);

	private final GossipSettings settings = TestSettings.of("230.1.1.251", null);

	private final GossipLoop.Owner owner = mock();

	private final GossipLoop loop = new GossipLoop(this.settings, System.nanoTime() + Duration.ofHours(1).toNanos(),
			new Reporting(new AnnouncementCounters(), new ConnectTimes(), logger,
					new RateLimitedLog(logger, System::nanoTime), (event) -> {
					}, () -> {
					}),
			this.owner, System.nanoTime());

	@BeforeEach
	void open() {
		((ThreadPoolTaskScheduler) this.settings.collaborators().taskScheduler()).initialize();
		this.loop.open();
	}

	@AfterEach
	void close() {
		this.loop.close();
		((ThreadPoolTaskScheduler) this.settings.collaborators().taskScheduler()).shutdown();
	}

	@Test
	void explicitlyRequestedAnnouncementShouldBeSentImmediately() {
		this.loop.announceAtOnce();
		verify(this.owner, timeout(LIMIT_MILLIS)).announce();
	}

}
