package io.macula.gossip.service.linking;

import java.net.InetAddress;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.Cookie;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PreviouslyLinkedNodesTests {

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	private final PreviouslyLinkedNodes former = new PreviouslyLinkedNodes(2);

	@Test
	void whenThereAreTooManyTheOneThatLinkedTheLongestAgoIsForgotten() {
		link("a@h");
		link("b@h");
		link("a@h");
		link("c@h");
		assertThat(wasLinked("a@h")).isTrue();
		assertThat(wasLinked("b@h")).isFalse();
		assertThat(wasLinked("c@h")).isTrue();
		this.former.markSupportsChallenges(NodeName.of("d@h"));
		assertThat(wasLinked("a@h")).isFalse();
	}

	private void link(String name) {
		this.former
			.linked(new NodeLink(NodeName.of(name), 17, ADDRESS, true, false, false, Cookie.of("cookie"), null, false));
	}

	private boolean wasLinked(String name) {
		return this.former.wasLinked(NodeName.of(name), ADDRESS);
	}

}
