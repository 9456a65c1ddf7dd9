package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.Origin;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.peers.FixedPeers;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Diagnosis}.
 */
class DiagnosisTests {

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private static final InterfaceBinding ETH0 = new InterfaceBinding("eth0", 1, ADDRESS, "test");

	private static final InterfaceBinding ETH1 = new InterfaceBinding("eth1", 2, ADDRESS, "test");

	private final Diagnosis diagnosis = create(true);

	@Test
	void whenOwnAnnouncementsLoopBackShouldReportNoProblem() {
		this.diagnosis.ticked(seconds(9));
		receiveOwnAnnouncements(seconds(9));
		assertThat(this.diagnosis.problems(seconds(10))).isEmpty();
	}

	@Test
	void whenOwnAnnouncementsDoNotLoopBackShouldReportTheInterfaceAndTheGroup() {
		this.diagnosis.ticked(seconds(4));
		assertThat(this.diagnosis.problems(seconds(4))).isEmpty();
		this.diagnosis.ticked(seconds(5));
		this.diagnosis.ownReceived(ETH0, seconds(4));
		assertThat(this.diagnosis.problems(seconds(5))).singleElement()
			.asString()
			.contains("'eth1'", "do not loop back", "230.1.1.251", "45892", "macula.gossip.peers");
	}

	@Test
	void whenOwnAnnouncementsStopLoopingBackShouldSuggestThatTheProcessWasPaused() {
		this.diagnosis.ownReceived(ETH0, seconds(1));
		this.diagnosis.ticked(seconds(9));
		assertThat(this.diagnosis.problems(seconds(9))).satisfiesExactly(
				(problem) -> assertThat(problem).contains("'eth0'", "1) this process was paused, as in a debugger"),
				(problem) -> assertThat(problem).contains("'eth1'", "1) this machine's firewall"));
	}

	@Test
	void whenGossipLoopStallsShouldReportTheDurationOfTheStall() {
		receiveOwnAnnouncements(seconds(9));
		assertThat(this.diagnosis.problems(seconds(10))).singleElement()
			.asString()
			.contains("gossip loop", "10000 ms", "TaskScheduler");
	}

	@Test
	void whenSendingFailsShouldReportTheInterfaceUntilASendSucceeds() {
		this.diagnosis.sent(ETH1, "Network is unreachable");
		assertThat(this.diagnosis.problems(0))
			.containsExactly("Announcements cannot be sent on 'eth1': Network is unreachable.");
		this.diagnosis.sent(ETH1, null);
		assertThat(this.diagnosis.problems(0)).isEmpty();
	}

	@Test
	void whenSendingFailsShouldNotAlsoReportThatAnnouncementsDoNotLoopBack() {
		this.diagnosis.sent(ETH0, "no");
		this.diagnosis.sent(ETH1, "no");
		this.diagnosis.ticked(seconds(9));
		assertThat(this.diagnosis.problems(seconds(10))).hasSize(2);
	}

	/**
	 * Another process announces the local node's name. The name must count as taken only
	 * if that process runs on the local host, because an announcement from another host
	 * could be forged.
	 */
	@ParameterizedTest
	@CsvSource({ "127.0.0.1, true", "10.0.0.9, false" })
	void onlyAnnouncementsFromThisHostShouldMarkTheNodeNameAsTaken(String from, boolean taken) {
		this.diagnosis.registration().unregistered("the name is taken", true, System.nanoTime() - seconds(60));
		this.diagnosis.received(AnnouncementResult.CONFLICT, null, new InetSocketAddress(from, 5), Origin.OTHER);
		assertThat(this.diagnosis.registration().isNameTaken(System.nanoTime())).isEqualTo(taken);
	}

	@Test
	void whenReceivingFailsShouldReportTheFailureUntilADatagramArrives() {
		this.diagnosis.receiveFailed("it broke");
		assertThat(this.diagnosis.problems(0)).containsExactly("Announcements cannot be received: it broke.");
		this.diagnosis.received(AnnouncementResult.ACCEPTED, null, new InetSocketAddress("10.0.0.9", 5), Origin.OTHER);
		assertThat(this.diagnosis.problems(1)).isEmpty();
	}

	@Test
	void whenPeersAreConfiguredShouldNotReportMissingMulticastLoopback() {
		Diagnosis withPeers = create(false);
		withPeers.ticked(seconds(9));
		assertThat(withPeers.problems(seconds(9))).isEmpty();
	}

	@Test
	void whenInterfaceWasJustAddedShouldNotYetReportMissingMulticastLoopback() {
		this.diagnosis.networkChanged(List.of(ETH0), seconds(9));
		this.diagnosis.ticked(seconds(9));
		this.diagnosis.ownReceived(ETH0, seconds(9));
		assertThat(this.diagnosis.problems(seconds(9))).isEmpty();
		this.diagnosis.networkChanged(List.of(ETH0, ETH1), seconds(10));
		assertThat(this.diagnosis.problems(seconds(11))).isEmpty();
	}

	@Test
	void interfaceStatusShouldShowWhenAnOwnAnnouncementLastLoopedBack() {
		long now = System.nanoTime();
		this.diagnosis.ownReceived(ETH1, now);
		this.diagnosis.sent(ETH0, "no");
		WallClock clock = new WallClock(Clock.systemUTC(), System::nanoTime);
		assertThat(this.diagnosis.interfaces(clock)).containsExactly(
				new GossipInterface("eth0", ADDRESS, "test", null, "no"),
				new GossipInterface("eth1", ADDRESS, "test", clock.toInstant(now), null));
	}

	@Test
	void whenMemberTableIsFullShouldSuggestRaisingMaxNodes() {
		this.diagnosis.tableFull(seconds(1));
		assertThat(this.diagnosis.problems(seconds(2))).singleElement()
			.asString()
			.contains("10 nodes is full", "macula.gossip.max-nodes");
		this.diagnosis.ticked(seconds(9));
		receiveOwnAnnouncements(seconds(9));
		assertThat(this.diagnosis.problems(seconds(9))).isEmpty();
	}

	private static Diagnosis create(boolean expectsLoopback) {
		WallClock wallClock = new WallClock(Clock.systemUTC(), System::nanoTime);
		Refusals refusals = new Refusals("default",
				new RateLimitedLog(LogFactory.getLog(DiagnosisTests.class), System::nanoTime), wallClock);
		GossipSettings settings = TestSettings.of("230.1.1.251", null,
				expectsLoopback ? List.of() : List.of(new FixedPeers(List.of("10.0.0.9"))));
		Diagnosis diagnosis = new Diagnosis(settings, refusals, 0);
		diagnosis.networkChanged(List.of(ETH0, ETH1), 0);
		return diagnosis;
	}

	private void receiveOwnAnnouncements(long now) {
		this.diagnosis.ownReceived(ETH0, now);
		this.diagnosis.ownReceived(ETH1, now);
	}

	private static long seconds(int seconds) {
		return Duration.ofSeconds(seconds).toNanos();
	}

}
