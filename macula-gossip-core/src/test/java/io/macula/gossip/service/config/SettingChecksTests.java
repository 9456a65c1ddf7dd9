package io.macula.gossip.service.config;

import java.time.Duration;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.Protocol;
import io.macula.gossip.membership.FailureDetection;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SettingChecks}.
 */
class SettingChecksTests {

	/**
	 * A libcluster node waits up to five seconds between announcements. With that
	 * protocol, the timeouts must therefore assume an interval of at least five seconds.
	 */
	@ParameterizedTest
	@CsvSource({ "MACULA, 1500, 1500", "LIBCLUSTER, 1500, 5000", "LIBCLUSTER, 8000, 8000" })
	void defaultTimeoutsShouldAllowForTheLongestGapBetweenAnnouncements(Protocol protocol, int interval, int longest) {
		FailureDetection limits = SettingChecks
			.membership(ConnectionMode.HEARTBEAT, Duration.ofMillis(interval), new FailureDetectionSettings(), protocol,
					10, true)
			.limits();
		assertThat(limits).isEqualTo(FailureDetection.forInterval(Duration.ofMillis(longest)));
	}

}
