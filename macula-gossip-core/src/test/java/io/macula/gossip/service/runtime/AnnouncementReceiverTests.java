package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Member;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.Origin;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.AnnouncementCounters;
import io.macula.gossip.service.diagnostics.ConnectTimes;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Refusals;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.diagnostics.WallClock;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.service.peers.LearnedPeers;
import io.macula.gossip.service.peers.PeerLookUps;
import io.macula.gossip.service.peers.Peers;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link AnnouncementReceiver}.
 */
class AnnouncementReceiverTests {

	private static final Log logger = LogFactory.getLog(AnnouncementReceiverTests.class);

	private static final NodeName SELF = NodeName.of("orders@192.168.1.18");

	private static final NodeName FORMER_SELF = NodeName.of("orders@192.168.1.17");

	private static final InetSocketAddress SOURCE = new InetSocketAddress("192.168.1.17", 5);

	private static final Origin BY_INTERFACE = new Origin(true,
			new InterfaceBinding("eth0", 1, InetAddress.getLoopbackAddress(), "test"));

	private final GossipSettings settings = TestSettings.of("230.1.1.251", null);

	private final AnnouncementFormat format = this.settings.collaborators().format();

	private final Reporting reporting = new Reporting(new AnnouncementCounters(), new ConnectTimes(), logger,
			new RateLimitedLog(logger, System::nanoTime), (event) -> {
			}, () -> {
			});

	private final Refusals refusals = new Refusals("default", this.reporting.warnings(),
			new WallClock(Clock.systemUTC(), System::nanoTime));

	private final Diagnosis diagnosis = new Diagnosis(this.settings, this.refusals, System.nanoTime());

	private final GossipLoop loop = new GossipLoop(this.settings, System.nanoTime(), this.reporting, mock(),
			System.nanoTime());

	private final AnnouncementReceiver receiver = new AnnouncementReceiver(this.settings, SELF, mock(), this.loop,
			new Peers(List.of(), TestSettings.PORT, new PeerLookUps(InetAddress::getAllByName, Runnable::run, () -> {
			}), 10, this.settings.interval(), new LearnedPeers(10, this.settings.interval())), null, this.diagnosis,
			mock(), this.reporting);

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
	void whenAnotherNodeAnnouncesItselfShouldDiscoverIt() {
		NodeName other = NodeName.of("orders@192.168.1.19");
		receive(this.format.announcement(other), Origin.OTHER);
		assertThat(members()).containsExactly(other);
		assertThat(count(AnnouncementResult.ACCEPTED)).isOne();
	}

	@Test
	void whenOwnAnnouncementArrivesShouldNotDiscoverANode() {
		receive(this.format.announcement(SELF), BY_INTERFACE);
		receive(this.format.announcement(SELF), Origin.OWN);
		assertThat(members()).isEmpty();
		assertThat(count(AnnouncementResult.OWN)).isEqualTo(2);
	}

	@Test
	void renamedNodeShouldIgnoreItsOwnEarlierAnnouncements() {
		receive(this.format.announcement(FORMER_SELF), BY_INTERFACE);
		receive(this.format.announcement(FORMER_SELF), Origin.OWN);
		assertThat(members()).isEmpty();
		assertThat(count(AnnouncementResult.OWN)).isEqualTo(2);
	}

	@Test
	void renamedNodeShouldRecognizeItsOwnEarlierLeaveMessage() {
		receive(this.format.leave(FORMER_SELF, 0), Origin.OWN);
		assertThat(count(AnnouncementResult.OWN)).isOne();
		assertThat(this.refusals.list()).isEmpty();
	}

	@Test
	void whenAnotherNodeUsesTheLocalNodeNameShouldRecordAConflict() {
		receive(this.format.announcement(SELF), Origin.OTHER);
		receive(this.format.leave(SELF, System.currentTimeMillis()), Origin.OTHER);
		assertThat(count(AnnouncementResult.CONFLICT)).isEqualTo(2);
		assertThat(this.diagnosis.problems(System.nanoTime())).isEmpty();
		assertThat(this.refusals.list()).singleElement()
			.extracting(GossipRefusal::reason, GossipRefusal::count)
			.containsExactly(AnnouncementResult.CONFLICT, 2L);
	}

	private void receive(byte[] bytes, Origin origin) {
		ByteBuffer datagram = ByteBuffer.allocate(AnnouncementFormat.MAX_BYTES).put(bytes);
		this.receiver.received(datagram, SOURCE, Arrival.GROUP, origin);
	}

	private List<NodeName> members() {
		return this.loop.view().members().stream().map(Member::name).toList();
	}

	private long count(AnnouncementResult result) {
		return this.reporting.counters().get(result);
	}

}
