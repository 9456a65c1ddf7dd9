package io.macula.gossip.service.linking;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.Cookie;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PreviouslyLinkedNodes}.
 */
class PreviouslyLinkedNodesTests {

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private final PreviouslyLinkedNodes nodes = new PreviouslyLinkedNodes(2);

	@Test
	void whenFullShouldForgetTheLeastRecentlyLinkedNode() {
		link("a@h");
		link("b@h");
		link("a@h");
		link("c@h");
		assertThat(wasLinked("a@h")).isTrue();
		assertThat(wasLinked("b@h")).isFalse();
		assertThat(wasLinked("c@h")).isTrue();
		this.nodes.markSupportsChallenges(NodeName.of("d@h"));
		assertThat(wasLinked("a@h")).isFalse();
	}

	private void link(String name) {
		this.nodes
			.linked(new NodeLink(NodeName.of(name), 17, ADDRESS, true, false, false, Cookie.of("cookie"), null, false));
	}

	private boolean wasLinked(String name) {
		return this.nodes.wasLinked(NodeName.of(name), ADDRESS);
	}

}
