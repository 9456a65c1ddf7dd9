package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.net.IpLiteral;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class UnlinkableNodesTests {

	private static final NodeName NODE = NodeName.of("orders@10.0.0.2");

	private static final InetAddress ADDRESS = IpLiteral.parse("10.0.0.2");

	private static final ConnectFailure TIMEOUT = ConnectFailure.of("no link within 5000 ms");

	private final Log logger = mock();

	private final UnlinkableNodes nodes = new UnlinkableNodes("default", this.logger);

	private long now;

	@Test
	void whenANodeKeepsAnnouncingAndFailingShouldWarnOnceUntilItLinks() {
		fail(10, TIMEOUT, true);
		assertThat(this.nodes.warnings()).singleElement()
			.asString()
			.contains(NODE.value(), "TCP port 4711", "macula.gossip.distribution.port");
		then(this.logger).should().warn(any());
		this.nodes.linked(NODE);
		assertThat(this.nodes.warnings()).isEmpty();
	}

	@Test
	void whenANodeHasCrashedAndThenStartsAgainShouldNotWarn() {
		fail(10, TIMEOUT, false);
		fail(1, TIMEOUT, true);
		then(this.logger).shouldHaveNoInteractions();
	}

	@Test
	void whenANodeIsRefusedOnPurposeShouldNotWarn() {
		fail(10, new ConnectFailure(ConnectFailure.Kind.NOT_ALLOWED, "not allowed", null), true);
		then(this.logger).shouldHaveNoInteractions();
	}

	private void fail(int attempts, ConnectFailure failure, boolean announces) {
		for (int attempt = 0; attempt < attempts; attempt++) {
			this.now += Duration.ofSeconds(6).toNanos();
			this.nodes.dialled(NODE, Destination.at(ADDRESS, 4711, 1));
			this.nodes.failed(NODE, failure);
			this.nodes.review(List.of(new Member(NODE, NodeState.DISCOVERED, ADDRESS, 9, 0, null,
					announces ? this.now : 0, null, PublishedMetadata.NONE)), this.now);
		}
	}

}
