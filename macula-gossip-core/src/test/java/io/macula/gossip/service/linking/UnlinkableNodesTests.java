package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.net.IpLiteral;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentMatchers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link UnlinkableNodes}.
 */
class UnlinkableNodesTests {

	private static final NodeName NODE = NodeName.of("orders@10.0.0.2");

	private static final InetAddress ADDRESS = IpLiteral.parse("10.0.0.2");

	private final Log logger = mock();

	private final UnlinkableNodes nodes = new UnlinkableNodes("default", this.logger, (address) -> false);

	private final List<NodeName> names = new ArrayList<>(List.of(NODE));

	private long now;

	private long announcedAt;

	@Test
	void repeatedLinkFailuresShouldProduceOneWarningWithTheLatestReason() {
		this.nodes.dialled(NODE);
		advance(45, "timed out", true);
		advance(100, "TCP port 4711: refused", true);
		assertThat(this.nodes.warnings()).singleElement().asString().contains(NODE.value(), "TCP port 4711", "refused");
		then(this.logger).should().warn(any());
		this.nodes.linked(NODE);
		assertThat(this.nodes.warnings()).isEmpty();
	}

	@Test
	void slowRestartOfACrashedNodeShouldNotBeLoggedAsALinkFailure() {
		advance(100, "timed out", false);
		advance(15, "timed out", true);
		then(this.logger).shouldHaveNoInteractions();
	}

	@Test
	void linkFailureShouldBeLoggedImmediatelyWhenTheNodeHasBeenUnlinkableForTwentySeconds() {
		advance(25, "timed out", true);
		then(this.logger).shouldHaveNoInteractions();
		this.nodes.failed(NODE, ConnectFailure.of("timed out"));
		advance(1, "timed out", true);
		then(this.logger).should().info(any());
	}

	@Test
	void whenFailureIsAlreadyLoggedShouldNotLogAgainUntilTheReasonChanges() {
		this.nodes.warnedElsewhere(NODE, "another cookie");
		advance(100, "another cookie", true);
		then(this.logger).shouldHaveNoInteractions();
		advance(45, "timed out", true);
		then(this.logger).should().info(ArgumentMatchers.contains("timed out"));
	}

	@Test
	void whenARefusalForTheCookieIsLoggedShouldNotLogThisNodesOwnAttempts() {
		this.nodes.warnedElsewhere(NODE, "the cookies differ: its response was made with another");
		String reason = "TCP port 4711: the cookies differ, or it closed the connection";
		for (int i = 0; i < 5; i++) {
			this.nodes.failed(NODE, new ConnectFailure(ConnectFailure.Kind.WRONG_COOKIE, reason, null));
			advance(30, reason, true);
		}
		then(this.logger).shouldHaveNoInteractions();
	}

	@Test
	void recurringWarningShouldDelayTheLineAboutAnotherReasonByTwentySeconds() {
		for (int i = 0; i < 5; i++) {
			this.nodes.warnedElsewhere(NODE, "it connects from another host");
			refuseToDialFor(19);
		}
		then(this.logger).shouldHaveNoInteractions();

		refuseToDialFor(1);
		then(this.logger).should().info(ArgumentMatchers.contains("it announces from another host"));
		assertThat(this.nodes.warnings()).isEmpty();
	}

	@Test
	void eachKindOfLinkFailureShouldHaveItsOwnLogRateLimit() {
		for (int i = 0; i < 300; i++) {
			this.names.add(NodeName.of("forged-" + i + "@10.0.0.2"));
			advance(1, "timed out", true);
		}
		then(this.logger).should(times(7)).info(any());
		NodeName other = NodeName.of("other@box");
		this.names.add(other);
		this.nodes.refused(other, ConnectRefusal.UNKNOWN_HOST);
		advance(41, "timed out", true);
		then(this.logger).should().info(ArgumentMatchers.contains("other@box keeps announcing"));
		assertThat(this.nodes.warnings()).isEmpty();
	}

	private void refuseToDialFor(int seconds) {
		for (int second = 0; second < seconds; second++) {
			this.nodes.refused(NODE, ConnectRefusal.WRONG_HOST);
			advance(1, "it announces from another host", true);
		}
	}

	private void advance(int seconds, String reason, boolean announces) {
		for (int second = 0; second < seconds; second++) {
			this.now += Duration.ofSeconds(1).toNanos();
			this.announcedAt = announces ? this.now : this.announcedAt;
			this.nodes.review(this.names.stream()
				.map((name) -> new Member(name, NodeState.DISCOVERED, ADDRESS, 9, 0, null, this.announcedAt, reason,
						PublishedMetadata.NONE))
				.toList(), this.now);
		}
	}

}
