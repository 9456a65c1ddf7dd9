package io.macula.gossip.service.runtime;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementDecoder;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.service.TestServices;
import io.macula.gossip.service.config.Collaborators;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for how {@link RunningService} handles errors while it renames or stops the node.
 */
class RunningServiceTests {

	private final AtomicBoolean broken = new AtomicBoolean();

	private final GossipSettings settings = settings();

	private final GossipClusterService service = TestServices.of(this.settings);

	@AfterEach
	void close() {
		this.service.stop();
		((ThreadPoolTaskScheduler) this.settings.collaborators().taskScheduler()).shutdown();
	}

	@Test
	void whenRenamingTheNodeFailsShouldReportHealthDownUntilARetrySucceeds() {
		((ThreadPoolTaskScheduler) this.settings.collaborators().taskScheduler()).initialize();
		this.service.start();
		this.broken.set(true);
		RunningService running = (RunningService) ReflectionTestUtils.getField(this.service, "running");
		synchronized (running) {
			ReflectionTestUtils.invokeMethod(running, "rename", System.nanoTime());
		}
		assertThat(this.service.isRunning()).isTrue();
		assertThat(this.service.getStatus().problems()).singleElement()
			.asString()
			.contains("new address", "NoClassDefFoundError: gone");
		assertThat(new ClusterHealth(this.service, 0).check().status()).isEqualTo("DOWN");
		this.broken.set(false);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.service.getStatus().problems().isEmpty()
					&& !this.service.getStatus().interfaces().isEmpty());
	}

	@Test
	void whenStopThrowsShouldStillReleaseTheUdpPort() throws Exception {
		((ThreadPoolTaskScheduler) this.settings.collaborators().taskScheduler()).initialize();
		this.service.start();
		this.broken.set(true);
		assertThatExceptionOfType(NoClassDefFoundError.class).isThrownBy(this.service::stop).withMessage("gone");
		this.broken.set(false);
		assertThat(this.service.isRunning()).isFalse();
		try (DatagramSocket exclusive = new DatagramSocket(null)) {
			exclusive.setReuseAddress(false);
			exclusive.bind(new InetSocketAddress(this.settings.group().getPort()));
		}
		this.service.start();
		assertThat(this.service.getStatus().interfaces()).isNotEmpty();
	}

	private GossipSettings settings() {
		GossipSettings loopback = TestSettings.of("230.1.1.251", null);
		Collaborators usual = loopback.collaborators();
		return new GossipSettings(loopback.cluster(), true, null, "orders", null,
				new InetSocketAddress(loopback.group().getAddress(), Loopback.freePort()), 0, Loopback.INTERFACES, true,
				List.of(), loopback.advertised(), loopback.protocol(), false, loopback.membership(), loopback.links(),
				null, true, false, false, new Collaborators(usual.transport(), new FailingFormat(usual.format()),
						usual.encryption(), usual.codec(), usual.taskScheduler(), usual.threads(), usual.clock()),
				loopback.callbacks());
	}

	/**
	 * An announcement format that throws an error on encoding while {@code broken} is
	 * set.
	 */
	private final class FailingFormat implements AnnouncementFormat {

		private final AnnouncementFormat format;

		private FailingFormat(AnnouncementFormat format) {
			this.format = format;
		}

		@Override
		public byte[] announcement(NodeName node, int linkPort) {
			if (RunningServiceTests.this.broken.get()) {
				throw new NoClassDefFoundError("gone");
			}
			return this.format.announcement(node, linkPort);
		}

		@Override
		public byte @Nullable [] leave(NodeName node, long epochMillis) {
			if (RunningServiceTests.this.broken.get()) {
				throw new NoClassDefFoundError("gone");
			}
			return this.format.leave(node, epochMillis);
		}

		@Override
		public AnnouncementDecoder newDecoder() {
			return this.format.newDecoder();
		}

	}

}
