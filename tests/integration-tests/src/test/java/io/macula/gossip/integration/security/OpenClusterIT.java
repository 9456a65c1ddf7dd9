package io.macula.gossip.integration.security;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests for the effect that a node on another machine can have on an open cluster.
 */
@Requires(Lan.Possible.class)
@Tag("slow")
class OpenClusterIT {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void crashOfARemoteNodeShouldClearCachesOnlyIfThatNodeWasTrusted(boolean trusted) throws Exception {
		List<String> properties = List.of("macula.gossip.cache.names=prices",
				"macula.gossip.trust-open-cluster=" + trusted);
		try (Lan lan = new Lan(2);
				Instance here = new Instance(lan.command(1), properties);
				Instance there = new Instance(lan.command(2), properties)) {
			Awaitility.await().until(() -> here.ask("connected").equals("1") && there.ask("connected").equals("1"));
			String cached = here.ask("price ACME");
			there.kill();
			Awaitility.await().until(() -> !here.printed("down").isEmpty());
			Awaitility.await()
				.during(Duration.ofSeconds(1))
				.until(() -> here.ask("price ACME").equals(cached) != trusted);
		}
	}

}
