package io.macula.gossip.service.diagnostics;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipRefusal;
import org.apache.commons.logging.Log;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Refusals}.
 */
class RefusalsTests {

	private static final InetSocketAddress SOURCE = new InetSocketAddress("10.0.0.1", 45892);

	private long now;

	private final Log log = mock();

	private final RateLimitedLog warnings = new RateLimitedLog(this.log, System::nanoTime);

	private final Refusals refusals = new Refusals("default", this.warnings,
			new WallClock(Clock.systemUTC(), () -> this.now));

	@Test
	void refusalsShouldBeCountedByHostAndReason() {
		this.refusals.received(AnnouncementResult.FORGED, null, SOURCE);
		this.refusals.received(AnnouncementResult.FORGED, null, new InetSocketAddress("10.0.0.1", 50000));
		this.refusals.received(AnnouncementResult.UNSIGNED, null, SOURCE);
		this.refusals.received(AnnouncementResult.ACCEPTED, null, SOURCE);
		this.refusals.received(AnnouncementResult.OWN, null, SOURCE);
		assertThat(this.refusals.list()).extracting(GossipRefusal::reason, GossipRefusal::source, GossipRefusal::count)
			.containsExactly(tuple(AnnouncementResult.FORGED, 2), tuple(AnnouncementResult.UNSIGNED, 1));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			MALFORMED | no valid node name
			UNSIGNED | not signed.*macula.gossip.secret
			FORGED | different secret.*macula.gossip.secret
			STALE | leave message.*clocks
			FULL | macula.gossip.max-nodes.*macula.gossip.secret
			CONFLICT | own name.*macula.gossip.node-name
			""")
	void whenDatagramIsRefusedShouldLogTheCauseAndTheFix(AnnouncementResult result, String facts) {
		this.refusals.received(result, null, SOURCE);
		then(this.log).shouldHaveNoInteractions();
		this.warnings.flush();
		assertThat(this.refusals.list()).hasSize(1);
		String explanation = this.refusals.list().get(0).explanation();
		assertThat(explanation).containsPattern(facts);
		then(this.log).should().warn("Cluster 'default': Refused a datagram from 10.0.0.1: " + explanation);
	}

	@Test
	void datagramOfAnotherProtocolShouldBeListedAsRefusedButNotLogged() {
		this.refusals.received(AnnouncementResult.FOREIGN, null, SOURCE);
		this.warnings.flush();
		then(this.log).shouldHaveNoInteractions();
		assertThat(this.refusals.list()).singleElement()
			.extracting(GossipRefusal::explanation)
			.asString()
			.contains("not an announcement", "macula.gossip.protocol");
	}

	@Test
	void whenManyHostsAreRefusedShouldKeepOnlyTheMostRecentRefusals() {
		for (int i = 0; i < 1000; i++) {
			this.refusals.received(AnnouncementResult.FOREIGN, null, SOURCE);
			this.refusals.received(AnnouncementResult.FORGED, null,
					new InetSocketAddress("10.1." + i / 256 + "." + i % 256, 1));
		}
		List<GossipRefusal> list = this.refusals.list();
		assertThat(list).hasSize(64);
		assertThat(list.get(62).count()).isEqualTo(1000);
		assertThat(list.get(63).source().getHostAddress()).isEqualTo("10.1.3.231");
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			one datagram                     | 1500  | 0                     | 15
			the default interval             | 1500  | 0 1500 1500           | 15
			a long interval on this node     | 30000 | 0                     | 90
			a long interval on the sender    | 1500  | 0 60000               | 180
			each announcement arrives twice  | 1500  | 0 1 60000 1           | 180
			a restart after a minute         | 1500  | 0 60000 1500          | 15
			a restart with a short interval  | 1500  | 0 60000 400 400 400   | 15
			stray datagrams an hour apart    | 1500  | 0 3600000             | 15
			""")
	void refusalShouldBeCurrentUntilItsSenderHasMissedThreeAnnouncements(String situation, long intervalMillis,
			String pausesInMillis, long currentSeconds) {
		for (String pause : pausesInMillis.split(" ")) {
			this.now += Duration.ofMillis(Long.parseLong(pause)).toNanos();
			this.refusals.received(AnnouncementResult.FORGED, null, SOURCE);
		}
		GossipRefusal refusal = this.refusals.list().get(0);
		Duration interval = Duration.ofMillis(intervalMillis);
		this.now += Duration.ofSeconds(currentSeconds - 1).toNanos();
		assertThat(this.refusals.isCurrent(refusal, interval)).isTrue();
		this.now += Duration.ofSeconds(2).toNanos();
		assertThat(this.refusals.isCurrent(refusal, interval)).isFalse();
	}

	private static Tuple tuple(AnnouncementResult reason, long count) {
		return Tuple.tuple(reason, SOURCE.getAddress(), count);
	}

}
