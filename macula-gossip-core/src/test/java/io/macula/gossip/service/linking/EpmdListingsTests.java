package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.epmd.EmbeddedEpmd;
import io.macula.gossip.distribution.epmd.EpmdSettings;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.spy;

/**
 * Tests for {@link EpmdListings}.
 */
class EpmdListingsTests {

	@Test
	void whenNoThreadCanStartShouldFetchTheListLater() throws Exception {
		InetAddress host = InetAddress.getByName("127.0.0.1");
		ThreadShortage shortage = new ThreadShortage();
		ListeningScope scope = ListeningScope.everywhere();
		int port = Loopback.freePort();
		GossipSettings settings = spy(TestSettings.of("230.1.1.251", null));
		given(settings.threads()).willReturn(new OwnedThreads(shortage));
		settings.links().setEpmdPort(port);
		AtomicBoolean fetched = new AtomicBoolean();
		EpmdListings listings = new EpmdListings(settings, () -> fetched.set(true));
		EmbeddedEpmd epmd = EmbeddedEpmd.start(port, List.of(host), scope, EpmdSettings.of(port, true, scope).limits());
		try (epmd) {
			shortage.begin();
			assertThatNoException().isThrownBy(() -> listings.of(host));
			shortage.end();
			listings.of(host);
			Awaitility.await().untilTrue(fetched);
		}
		finally {
			listings.close();
		}
	}

}
